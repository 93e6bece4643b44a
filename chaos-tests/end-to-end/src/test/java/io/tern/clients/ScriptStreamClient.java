package io.tern.clients;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.StreamRecord;
import io.tern.setup.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Kinesis client in a script, which answers each line with "error" and a text, or as follows. A
 * dash stands for something absent.
 *
 * <pre>
 * create STREAM SHARDS          ok
 * put STREAM KEY:DATA...        ok SHARD:NUMBER...
 * iterator STREAM SHARD AFTER   ok ITERATOR
 * records ITERATOR              ok NEXT MILLIS_BEHIND CHILD:PARENT:PARENT,... NUMBER:KEY:DATA...
 * </pre>
 */
record ScriptStreamClient(ClientProcess script) implements StreamClient {
  private static final String ABSENT = "-";

  static StreamClient boto3(URI endpoint) {
    return start("boto3", endpoint, Programs.python(), "python/streams.py");
  }

  static StreamClient javaScript(URI endpoint) {
    return start("javascript", endpoint, "node", "javascript/streams.js");
  }

  static StreamClient commandLine(URI endpoint) {
    return start("cli", endpoint, "sh", "cli/streams.sh");
  }

  private static StreamClient start(String name, URI endpoint, String program, String script) {
    return new ScriptStreamClient(
        ClientProcess.start("streams-" + name, List.of(program, script, endpoint.toString())));
  }

  @Override
  public void create(String stream, int shards) {
    var _ = ask("create " + stream + " " + shards);
  }

  @Override
  public List<Optional<Answer.Written>> put(List<Call.PutRecord> records) {
    String entries =
        records.stream()
            .map(each -> each.key() + ":" + each.data())
            .collect(Collectors.joining(" "));
    return ask("put " + records.getFirst().target() + " " + entries).stream()
        .map(word ->
            present(word)
                .map(ScriptStreamClient::parts)
                .map(parts -> new Answer.Written(parts.get(0), parts.get(1))))
        .toList();
  }

  @Override
  public String iterator(Call.GetRecords position) {
    String after = Objects.requireNonNullElse(position.after(), ABSENT);
    return ask(String.join(" ", "iterator", position.target(), position.shard(), after)).getFirst();
  }

  @Override
  public Page records(String iterator) {
    List<String> words = ask("records " + iterator);
    Map<String, List<String>> children =
        present(words.get(2)).stream()
            .flatMap(all -> Stream.of(all.split(",")))
            .map(ScriptStreamClient::parts)
            .collect(Collectors.toMap(List::getFirst, ids -> ids.subList(1, ids.size())));
    List<StreamRecord> records =
        words.stream()
            .skip(3)
            .map(ScriptStreamClient::parts)
            .map(parts -> new StreamRecord(parts.get(0), parts.get(1), parts.get(2)))
            .toList();
    return new Page(
        new Answer.Records(records, words.get(1).equals("0"), children),
        present(words.get(0)).orElse(null));
  }

  private static Optional<String> present(String word) {
    return word.equals(ABSENT) ? Optional.empty() : Optional.of(word);
  }

  private static List<String> parts(String word) {
    return List.of(word.split(":"));
  }

  /** The words after "ok". */
  private List<String> ask(String line) {
    try {
      script.say(line);
      String answer = script.line();
      if (!answer.startsWith("ok")) {
        throw new IllegalStateException(answer);
      }
      return Stream.of(answer.split(" ")).skip(1).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    script.close();
  }
}
