package io.tern.contract;

import java.util.List;

/** A resource that a test has created from a sample. */
record Instance(Sample sample, String name, String arn) {

  String id() {
    return arn.replaceFirst(".*[:/]", "");
  }

  String secret() {
    return "the-secret-token-of-" + name;
  }

  /** The ARN that policies name. */
  String checkedArn() {
    return sample.has("checked") ? sample.value("checked") : arn;
  }

  String call(String key) {
    return filled(sample.value(key));
  }

  List<String> calls(String key) {
    return sample.values(key).stream().map(this::filled).toList();
  }

  /** The call that creates it, with the tag {@code team} if the type has tags. */
  String creation(String team) {
    return call("create") + (sample.hasTags() ? " tags { key: 'team' value: '" + team + "' }" : "");
  }

  String team() {
    return "team-of-" + name;
  }

  private String filled(String line) {
    return line.replace("{name}", name)
        .replace("{arn}", arn)
        .replace("{id}", id())
        .replace("{secret}", secret());
  }
}
