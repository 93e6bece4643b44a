package io.tern.node.processing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.jq.JqQuery;
import io.tern.state.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Bytes as a record for each processor, and as a function's response. For the fuzzer. */
public final class ProcessingInput implements RecordOutput {
  private static final JqQuery QUERY = new JqQuery("{k, all: tojson}");
  private static final List<Processors> PROCESSORS =
      List.of(
          new Processors(true, true, Bytes.EMPTY, null, QUERY, false),
          new Processors(false, false, Bytes.EMPTY, null, QUERY, false),
          new Processors(false, false, Bytes.of(",,".getBytes(UTF_8)), null, null, false));

  private ProcessingInput() {}

  public static void read(byte[] input) throws IOException {
    ProcessingInput output = new ProcessingInput();
    var _ = new FunctionResponse("f", 1, output).apply(input, List.of(record(input)));
    try {
      var _ = Aggregates.ofKpl(record(aggregate(input)));
      for (Processors processors : PROCESSORS) {
        new Pipeline(processors, null, output).add(record(input));
      }
      new Pipeline(PROCESSORS.getFirst(), null, output).add(record(gzip(input)));
    } catch (InterruptedException | NoSuchAlgorithmException fault) {
      throw new IllegalStateException(fault);
    }
  }

  private static DataRecord record(byte[] data) {
    return new DataRecord("r", 0, 0, data, new DataRecord.Origin("", "", "", 0));
  }

  /** A fuzzer would never find the checksum. */
  private static byte[] aggregate(byte[] message) throws NoSuchAlgorithmException {
    ByteArrayOutputStream aggregate = new ByteArrayOutputStream();
    aggregate.writeBytes(HexFormat.of().parseHex("f3899ac2"));
    aggregate.writeBytes(message);
    aggregate.writeBytes(MessageDigest.getInstance("MD5").digest(message));
    return aggregate.toByteArray();
  }

  private static byte[] gzip(byte[] data) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(data);
    }
    return compressed.toByteArray();
  }

  @Override
  public void accept(DataRecord record) {}

  @Override
  public void fail(DataRecord record, RecordFailure failure) {}

  @Override
  public void backOff(String problem, int failures, long longestMillis) {}
}
