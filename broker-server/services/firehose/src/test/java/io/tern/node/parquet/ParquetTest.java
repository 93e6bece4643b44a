package io.tern.node.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.jq.Json;
import io.tern.node.parquet.ParquetWriter.Codec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DuckDB reads from our Parquet files what the JSON said. */
class ParquetTest {
  private static final Deserializer OPENX = Deserializer.openX(true, false, Map.of());
  private static final String ROWS = "select cast(to_json(t) as varchar) from read_parquet(FILE) t";

  @TempDir private Path folder = Path.of("");

  @Test
  void everyPrimitiveType() throws Exception {
    Field table =
        table(
            "bo:boolean,ti:tinyint,sm:smallint,i:int,bi:bigint,f:float,d:double,s:string,"
                + "v:varchar(2),de:decimal(5,2),wide:decimal(38,0),da:date,ts:timestamp");
    String full =
        """
        {"bo":true,"ti":-128,"sm":32767,"i":-1,"bi":9223372036854775807,"f":1.5,"d":-0.1,"s":"é",\
        "v":"ab","de":-123.45,"wide":1000000,"da":"1969-12-31","ts":"2017-02-07 15:13:01.14"}\
        """;
    Path file = write(table, OPENX, Codec.SNAPPY, List.of(full, "{}", "{\"bo\":false}"));

    List<String> rows = DuckDb.query(ROWS, file);

    assertThat(rows.get(0).replace("1000000.0", "1000000")).isEqualTo(full);
    assertThat(rows.get(1)).matches("\\{(\"\\w+\":null,?){13}}");
    assertThat(rows.get(2)).startsWith("{\"bo\":false,");
    assertThat(DuckDb.query("select column_type from (describe from read_parquet(FILE))", file))
        .containsExactly(
            ("BOOLEAN TINYINT SMALLINT INTEGER BIGINT FLOAT DOUBLE VARCHAR VARCHAR DECIMAL(5,2)"
                    + " DECIMAL(38,0) DATE TIMESTAMP")
                .split(" ", -1));
  }

  @Test
  void statisticsHaveTheRangeInTheOrderOfEachType() throws Exception {
    Field table = table("i:int,f:float,d:double,de:decimal(9,1),s:string,long:string,none:int");
    String row = "{\"i\":%1$s,\"f\":%1$s,\"d\":%1$s,\"de\":%1$s,\"s\":\"%2$s\",\"long\":\"%3$s\"}";
    List<String> documents =
        List.of(
            row.formatted(-1, "z", "a"),
            row.formatted(300, "é", "b".repeat(65)),
            "{}",
            row.formatted(-200, "a", "a"));
    assertThat(
            DuckDb.query(
                "select concat_ws(' ', stats_min_value, stats_max_value, stats_null_count)"
                    + " from parquet_metadata(FILE) order by column_id",
                write(table, OPENX, Codec.SNAPPY, documents)))
        .containsExactly(
            "-200 300 1", "-200.0 300.0 1", "-200.0 300.0 1", "-200.0 300.0 1", "a é 1", "1", "4");
  }

  @ParameterizedTest
  @EnumSource
  void randomNestedValuesComeBack(Codec codec) throws Exception {
    Field table =
        table(
            "a:array<struct<x:int,y:array<array<boolean>>>>,m:map<string,array<string>>,"
                + "s:struct<t:struct<u:bigint,m:map<string,struct<z:int>>>>");
    Random random = new Random(codec.name().hashCode());
    List<String> documents = IntStream.range(0, 500).mapToObj(_ -> object(table, random)).toList();

    assertThat(DuckDb.query(ROWS, write(table, OPENX, codec, documents))).isEqualTo(documents);
  }

  @Test
  void aLargeFileHasSeveralRowGroups() throws Exception {
    List<String> documents =
        IntStream.range(0, 100)
            .mapToObj(n -> "{\"n\":%d,\"s\":\"%s\"}".formatted(n, "abcdefghij".repeat(10_000)))
            .toList();
    Path file = write(table("n:int,s:string"), OPENX, Codec.SNAPPY, documents);

    assertThat(DuckDb.query("select sum(n + length(s)) from read_parquet(FILE)", file))
        .containsExactly("10004950");
    assertThat(DuckDb.query("select num_row_groups from parquet_file_metadata(FILE)", file))
        .containsExactly("3");
    assertThat(Files.size(file)).isLessThan(1_000_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          int                 | "7"                         | 7
          int                 | 7.9                         | 7
          boolean             | "TRUE"                      | true
          string              | 12.50                       | "12.50"
          string              | {"a":[1]}                   | "{\\"a\\":[1]}"
          varchar(2)          | "abc"                       | "ab"
          decimal(4,1)        | "1.25"                      | 1.3
          array<int>          | 1                           | [1]
          struct<a:int,b:int> | [1,2,3]                     | {"a":1,"b":2}
          struct<a:int>       | {"A":1,"other":2}           | {"a":1}
          map<string,int>     | {"K":1}                     | {"k":1}
          timestamp           | 1518033528                  | "2018-02-07 19:58:48"
          timestamp           | 1518033528123               | "2018-02-07 19:58:48.123"
          timestamp           | 1518033528.123              | "2018-02-07 19:58:48.123"
          timestamp           | "2018-02-07T19:58:48.5Z"    | "2018-2-7 19:58:48.5"
          timestamp           | "2018-02-07T20:58:48+01:00" | "2018-02-07 19:58:48"
          """)
  void openXIsLenient(String type, String given, String exact) throws Exception {
    assertThat(rows(OPENX, type, given)).isEqualTo(rows(Deserializer.hive(List.of()), type, exact));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | int           | "seven"
          false | int           | 2147483648
          false | tinyint       | 128
          false | bigint        | 1e999999999
          false | decimal(3,1)  | 100
          false | boolean       | 1
          false | date          | "2023-02-30"
          false | timestamp     | "yesterday"
          false | timestamp     | 9999999999999999
          false | struct<a:int> | 1
          false | map<int,int>  | {"k":1}
          true  | int           | "7"
          true  | array<int>    | 1
          true  | string        | {"a":1}
          true  | timestamp     | 1518033528
          """)
  void aValueThatDoesNotFitIsNamed(boolean isHive, String type, String given) {
    assertThatThrownBy(() -> rows(isHive ? Deserializer.hive(List.of()) : OPENX, type, given))
        .isInstanceOf(Deserializer.Mismatch.class)
        .hasMessageMatching("The value of '(c|key)' is not a valid \\w+\\.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          yyyy-MM-dd hh:mm:ss       | 2021-06-07 08:09:10        | 2021-06-07T08:09:10Z
          MM/dd/yy hh:mm aa         | 6/7/99 8:09 pm             | 1999-06-07T20:09:00Z
          dd MMM yyyyZ              | 07 JUN 2021+02             | 2021-06-06T22:00:00Z
          yyyyMMdd HH:mm:ss.SSS     | 20210607 08:09:10.5        | 2021-06-07T08:09:10.5Z
          yyyyMMdd HH:mm:ss.SSSSSS  | 20210607 08:09:10.123456   | 2021-06-07T08:09:10.123456Z
          yyyy-MM-dd[ HH:mm]XXX     | 2021-06-07+02:00           | 2021-06-06T22:00:00Z
          yyyy-MM-dd hh:mmXXX       | 2021-06-07 08:09Z          | refused
          yyyy-MM-dd HH:mm:ss       | 2021-02-30 08:09:10        | refused
          """)
  void timestampFormatsAreThoseOfJodaTime(String pattern, String text, String expected) {
    Timestamps hive = new Timestamps(List.of(pattern));
    if (expected.equals("refused")) {
      assertThatThrownBy(() -> hive.micros(text)).hasMessageContaining("not a timestamp");
    } else {
      assertThat(hive.micros(text)).isEqualTo(new Timestamps().micros(expected));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.00000012", "1e5", "1.50", "-0.0", "{\"a\":[0.00000012,null,\"b\"]}"})
  void aNumberInAStringColumnKeepsItsText(String json) throws Exception {
    assertThat(rows(OPENX, "string", json))
        .isEqualTo(rows(OPENX, "string", '"' + json.replace("\"", "\\\"") + '"'));
  }

  @Test
  void theOptionsOfTheDeserializers() throws Exception {
    Field table = table("a_b:int,ts:int,up:int");
    Deserializer exact = Deserializer.openX(false, true, Map.of("ts", "Timestamp"));
    Deserializer joda = Deserializer.hive(List.of("millis", "dd.MM.YYYY'Z'HH:mmZZ"));

    assertThat(
            exact.rows(table, Json.readAll("{\"a.b\":1,\"Timestamp\":2,\"UP\":3}".getBytes(UTF_8))))
        .isEqualTo(OPENX.rows(table, Json.readAll("{\"a_b\":1,\"ts\":2}".getBytes(UTF_8))));
    assertThat(rows(joda, "timestamp", "\"01.01.1970Z01:01+01:00\""))
        .isEqualTo(rows(joda, "timestamp", "60000"))
        .isEqualTo(rows(OPENX, "timestamp", "60"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "binary",
        "array<int",
        "array",
        "map<array<int>,int>",
        "struct<a:int,a:int>",
        "decimal(39,0)",
        "int>"
      })
  void anInvalidTypeIsRefused(String type) {
    assertThatThrownBy(() -> Field.column("c", type)).isInstanceOf(IllegalArgumentException.class);
  }

  private static List<Value> rows(Deserializer deserializer, String type, String value)
      throws IOException, Deserializer.Mismatch {
    return deserializer.rows(
        table("c:" + type), Json.readAll(("{\"c\":" + value + "}").getBytes(UTF_8)));
  }

  private static Field table(String columns) {
    return Field.column("table", "struct<" + columns + ">");
  }

  private Path write(Field table, Deserializer deserializer, Codec codec, List<String> documents)
      throws IOException, Deserializer.Mismatch {
    Path file = folder.resolve("file.parquet");
    try (OutputStream out = Files.newOutputStream(file)) {
      ParquetWriter writer = new ParquetWriter(table, codec, out);
      for (String document : documents) {
        writer.add(deserializer.rows(table, Json.readAll(document.getBytes(UTF_8))).getFirst());
      }
      writer.finish();
    }
    return file;
  }

  private static String object(Field struct, Random random) {
    List<String> members = new ArrayList<>();
    struct.children().forEach(c -> members.add("\"" + c.name() + "\":" + value(c, random)));
    return "{" + String.join(",", members) + "}";
  }

  private static String value(Field field, Random random) {
    if (random.nextInt(5) == 0) {
      return "null";
    }
    return switch (field.type()) {
      case STRUCT -> object(field, random);
      case ARRAY, MAP -> {
        boolean isMap = field.type() == Field.Type.MAP;
        Field item = field.children().getFirst().children().getLast();
        List<String> items =
            IntStream.range(0, random.nextInt(4))
                .mapToObj(n -> (isMap ? "\"k" + n + "\":" : "") + value(item, random))
                .toList();
        yield (isMap ? "{%s}" : "[%s]").replace("%s", String.join(",", items));
      }
      case BOOLEAN -> Boolean.toString(random.nextBoolean());
      case STRING -> "\"" + "ab".repeat(random.nextInt(50)) + "\"";
      default -> Integer.toString(random.nextInt());
    };
  }
}
