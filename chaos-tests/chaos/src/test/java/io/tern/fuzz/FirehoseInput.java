package io.tern.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.node.destinations.PrefixInput;
import io.tern.node.jq.JqError;
import io.tern.node.jq.JqQuery;
import io.tern.node.jq.Json;
import io.tern.node.parquet.Deserializer;
import io.tern.node.parquet.Field;
import io.tern.node.parquet.ParquetWriter;
import io.tern.node.parquet.Value;
import io.tern.node.processing.ProcessingInput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** What Firehose reads of callers, their records and their functions. For {@link Fuzz}. */
final class FirehoseInput {
  private static final JsonNode DOCUMENT =
      Json.readOrMissing(
          """
          {"id": 42, "time": 1565382027.5, "at": "2019-08-09T20:20:27Z", "path": "/a/é/x",
           "type": {"device": "Mobile", "none": null}, "tags": ["b", "a", [1e400, true]]}
          """
              .getBytes(UTF_8));
  private static final Field TABLE =
      Field.column(
          "table",
          "struct<i:int,d:decimal(4,1),f:float,t:timestamp,day:date,m:map<tinyint,double>,"
              + "a:array<struct<s:varchar(3),b:boolean>>>");
  private static final List<Deserializer> DESERIALIZERS =
      List.of(
          Deserializer.openX(true, true, Map.of()), Deserializer.hive(List.of("millis", "YYYY")));

  private FirehoseInput() {}

  static void query(byte[] input) {
    JqQuery query;
    try {
      query = new JqQuery(new String(input, UTF_8));
    } catch (IllegalArgumentException refused) {
      return;
    }
    try {
      var _ = query.keys(DOCUMENT, 0, 0);
    } catch (JqError failed) {
      // That is how a run fails.
    }
  }

  /** As a prefix, as the type of a column, as a record, and as a function's response. */
  static void read(byte[] input) {
    String text = new String(input, UTF_8);
    PrefixInput.read(text);
    try {
      var _ = Field.column("c", text);
    } catch (IllegalArgumentException refused) {
      // That is its way to refuse.
    }
    try {
      ProcessingInput.read(input);
      ParquetWriter writer =
          new ParquetWriter(TABLE, ParquetWriter.Codec.SNAPPY, OutputStream.nullOutputStream());
      for (Deserializer deserializer : DESERIALIZERS) {
        for (Value row : rows(deserializer, input)) {
          writer.add(row);
        }
      }
      writer.finish();
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  private static List<Value> rows(Deserializer deserializer, byte[] record) {
    try {
      return deserializer.rows(TABLE, Json.readAll(record));
    } catch (IOException | Deserializer.Mismatch refused) {
      return List.of();
    }
  }
}
