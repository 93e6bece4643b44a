package io.tern.disk;

import static io.tern.disk.Samples.text;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tern.state.Bytes;
import io.tern.state.FeatureLevel;
import io.tern.state.Listing;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import io.tern.state.service.ServiceUpdate;
import java.util.List;
import java.util.TreeMap;

/** A small service for tests. It keeps named texts in memory and in rows; commands are words. */
final class Notes implements ServiceMachine<String, Notes.Edit, String, Notes.Edit> {

  /** Its changes, which also serve as the parts of its image. */
  sealed interface Edit {}

  record Written(String name, String text) implements Edit {}

  record Erased(String name) implements Edit {}

  record RangeErased(String from, String to) implements Edit {}

  private final TreeMap<String, String> texts = new TreeMap<>();

  static ServiceStorage<String, Edit, String, Edit> storage(int number) {
    return new ServiceStorage<>(number, FeatureLevel.SERVICES, _ -> new Notes(), new Codec());
  }

  @Override
  public ServiceDecision<String, Edit, String> decide(String command, ServiceContext context) {
    String[] words = command.split(" ", 3);
    return switch (words[0]) {
      case "get" -> ServiceDecision.of(texts.getOrDefault(words[1], ""));
      case "put" -> done(new Written(words[1], words[2]));
      case "append" -> done(new Written(words[1], texts.getOrDefault(words[1], "") + words[2]));
      case "erase" -> done(new Erased(words[1]));
      case "erase-range" -> done(new RangeErased(words[1], words[2]));
      case "send" ->
          ServiceDecision.<String, Edit, String>of("sent")
              .andSend(new PartitionId(Integer.parseInt(words[1])), words[2]);
      default -> throw new IllegalArgumentException("No such command: " + command);
    };
  }

  private static ServiceDecision<String, Edit, String> done(Edit edit) {
    return ServiceDecision.of("done", List.of(edit));
  }

  @Override
  public void evolve(Edit change) {
    switch (change) {
      case Written c -> texts.put(c.name(), c.text());
      case Erased c -> texts.remove(c.name());
      case RangeErased c ->
          texts
              .keySet()
              .removeIf(name ->
                  name.compareTo(c.from()) >= 0
                      && (c.to().isEmpty() || name.compareTo(c.to()) < 0));
    }
  }

  @Override
  public long hash(Edit change) {
    return change.toString().hashCode();
  }

  @Override
  public long heldBytes() {
    return 100L * texts.size();
  }

  @Override
  public List<Edit> image() {
    return Listing.of(texts.entrySet(), note -> new Written(note.getKey(), note.getValue()));
  }

  @Override
  public void load(Edit part) {
    evolve(part);
  }

  /** The note "alarm" holds the time at which it is erased. */
  @Override
  public long nextWakeUpMillis() {
    return number("alarm", Long.MAX_VALUE);
  }

  @Override
  public ServiceUpdate<String, Edit> tick(ServiceContext context) {
    if (texts.containsKey("broken")) {
      throw new IllegalStateException("broken");
    }
    return ServiceUpdate.of(List.of(new Erased("alarm")));
  }

  @Override
  public long highestNumber() {
    return number("next", 0);
  }

  private long number(String name, long otherwise) {
    String text = texts.get(name);
    return text == null ? otherwise : Long.parseLong(text);
  }

  @Override
  public List<Edit> restored(long firstNumber) {
    return List.of(new Written("next", Long.toString(firstNumber)));
  }

  @Override
  public ServiceUpdate<String, Edit> defined(
      ResourceDefinition definition, ServiceContext context) {
    return ServiceUpdate.of(
        List.of(
            new Written(
                ServiceDefinitions.name(definition.key()),
                definition.revision() + ":" + definition.attributes().get("text"))));
  }

  @Override
  public ServiceUpdate<String, Edit> removed(ResourceKey key, ServiceContext context) {
    return ServiceUpdate.of(List.of(new Erased(ServiceDefinitions.name(key))));
  }

  private static final class Codec implements ServiceCodec<String, Edit, String, Edit> {
    @Override
    public Bytes encodeCommand(String command) {
      return Bytes.of(command.getBytes(ISO_8859_1));
    }

    @Override
    public String decodeCommand(Bytes bytes) {
      if (bytes.size() == 0) {
        throw new UnreadableBytes("An empty command.");
      }
      return decodeReply(bytes);
    }

    @Override
    public Bytes encodeReply(String reply) {
      return encodeCommand(reply);
    }

    @Override
    public String decodeReply(Bytes bytes) {
      return new String(bytes.array(), ISO_8859_1);
    }

    @Override
    public Bytes encodeImage(Edit part) {
      Written note = (Written) part;
      return encodeCommand(note.name() + " " + note.text());
    }

    @Override
    public Edit decodeImage(Bytes bytes) {
      String[] words = decodeReply(bytes).split(" ", 2);
      return new Written(words[0], words[1]);
    }

    @Override
    public void writeRows(Edit change, ServiceRows.Writer rows) {
      switch (change) {
        case Written c -> rows.put(text(c.name()), encodeCommand(c.text()));
        case Erased c -> rows.delete(text(c.name()));
        case RangeErased c -> rows.deleteRange(text(c.from()), text(c.to()));
      }
    }
  }
}
