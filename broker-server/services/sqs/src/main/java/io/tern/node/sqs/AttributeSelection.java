package io.tern.node.sqs;

import io.tern.proto.sqs.ReceiveMessageRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which attributes of messages a receiver asked for. Unknown and illegal names are ignored, as AWS
 * does.
 */
final class AttributeSelection {
  private final boolean allSystem;
  private final Set<String> system;
  private final List<String> names;
  private final String region;

  private AttributeSelection(Set<String> system, List<String> names, String region) {
    this.allSystem = system.contains("All");
    this.system = system;
    this.names = names;
    this.region = region;
  }

  /**
   * What a request asks for.
   *
   * @param region of the receiver, which ARNs in attributes have
   */
  static AttributeSelection of(ReceiveMessageRequest request, String region) {
    if (request.getAttributeNamesCount() + request.getMessageSystemAttributeNamesCount() == 0) {
      return of(Set.of(), request.getMessageAttributeNamesList(), region);
    }
    Set<String> system = HashSet.newHashSet(4);
    system.addAll(request.getAttributeNamesList());
    system.addAll(request.getMessageSystemAttributeNamesList());
    return of(system, request.getMessageAttributeNamesList(), region);
  }

  static AttributeSelection of(Set<String> system, List<String> names, String region) {
    return new AttributeSelection(system, names, region);
  }

  String region() {
    return region;
  }

  boolean wantsSystemAttributes() {
    return !system.isEmpty();
  }

  boolean wantsSystemAttribute(String name) {
    return allSystem || system.contains(name);
  }

  boolean wantsMessageAttributes() {
    return !names.isEmpty();
  }

  boolean wantsMessageAttribute(String name) {
    if (name.equals(LinkedQueues.MARKS)) {
      return names.contains(name);
    }
    for (String wanted : names) {
      if (wanted.equals("All") || wanted.equals(".*") || wanted.equals("*")) {
        return true;
      }
      boolean prefix = wanted.endsWith(".*");
      if (prefix
          ? name.startsWith(wanted.substring(0, wanted.length() - 2))
          : name.equals(wanted)) {
        return true;
      }
    }
    return false;
  }
}
