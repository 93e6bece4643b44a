package io.tern.definitions;

import io.tern.definitions.setup.Named;
import io.tern.definitions.setup.NestedName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One resource of an export, other than a queue or topic. For {@link ClusterExport}. */
final class ExportedEntry {
  private final String title;
  private final String name;
  private final Map<String, Object> fields = new LinkedHashMap<>();
  private final List<String> needs = new ArrayList<>();
  private final List<String> parts = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  ExportedEntry(String kind, String name) {
    this.title = title(kind, name);
    this.name = name;
  }

  static String title(String kind, String name) {
    return kind + " \"" + name + "\"";
  }

  String title() {
    return title;
  }

  String name() {
    return name;
  }

  Map<String, Object> fields() {
    return fields;
  }

  /** The titles of the resources without which it could not be imported. */
  List<String> needs() {
    return needs;
  }

  /** The titles of the resources that are written inside it. */
  List<String> parts() {
    return parts;
  }

  List<String> notes() {
    return notes;
  }

  /** Leaves out what is empty, and sorts a map by its keys. */
  void put(String key, Object value) {
    switch (value) {
      case Map<?, ?> map -> putIf(!map.isEmpty(), key, new TreeMap<Object, Object>(map));
      case List<?> list -> putIf(!list.isEmpty(), key, new ArrayList<Object>(list));
      default -> putIf(!value.equals(""), key, value);
    }
  }

  void putIf(boolean isSet, String key, Object value) {
    if (isSet) {
      fields.put(key, value);
    }
  }

  /** Notes that it needs the resource with that ARN, and returns the keys that name it. */
  Map<String, Object> refer(String arn) {
    Named other = Named.ofArn(arn).orElseThrow();
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put(other.kind().word(), other.withoutConsumer().name());
    if (other.kind() != Named.Kind.BUCKET
        && !other.equals(new Named(Named.Kind.BUS, NestedName.DEFAULT))) {
      needs.add(title(other.kind().word(), other.withoutConsumer().name()));
    }
    if (!other.consumer().isEmpty()) {
      keys.put("consumer", other.consumer());
      needs.add(title("consumer", other.withoutConsumer().name() + "/" + other.consumer()));
    }
    return keys;
  }

  /** Names a file in place of a secret. */
  void secret(String key, String what, String file) {
    String path = "secrets/" + file;
    fields.put(key, path);
    notes.add(
        "the %s of %s is left out: before an import, write it to %s beside the file"
            .formatted(what, title, path));
  }
}
