package io.tern.node.api;

import io.tern.node.access.AccessRequest;
import io.tern.node.outbound.FunctionArn;
import io.tern.state.Arn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds the function that a call will reach. {@code --lambda-url} may leave account, region or
 * qualifier out of its URL, and ARNs that differ only in those name the same function.
 *
 * @param url that option; empty if the node has none
 */
record FunctionResources(String url, String ownAccount, Predicate<String> isAccount) {
  /**
   * The function, followed by its other names, for which only a Deny counts. Empty if the text
   * names no function.
   *
   * @param account the caller's, to which a function that is named by its URL belongs
   */
  List<AccessRequest> of(String function, String account) {
    return Arn.begins(function)
        ? FunctionArn.parse(function).map(this::of).orElse(List.of())
        : List.of(AccessRequest.of(Permission.INVOKE, function, account));
  }

  private List<AccessRequest> of(FunctionArn given) {
    boolean hasRegion = url.contains("{region}");
    String account = url.isEmpty() || url.contains("{account}") ? given.account() : ownAccount;
    String owner = isAccount.test(account) ? account : ownAccount;
    FunctionArn called =
        new FunctionArn(
            given.partition(), given.region(), account, given.name(), given.qualifier());
    List<FunctionArn> names = new ArrayList<>(List.of(called, given));
    boolean hasQualifier =
        !url.contains("{function}") || url.contains("{qualifier}") || url.endsWith("/invocations");
    boolean isLatest = !hasQualifier || given.qualifier().equals(FunctionArn.LATEST);
    String partition = Arn.partitionOf(given.region());
    FunctionArn usual =
        new FunctionArn(partition, given.region(), account, given.name(), given.qualifier());
    names.add(usual);
    if (isLatest) {
      names.add(usual.withQualifier(""));
    }
    return names.stream()
        .distinct()
        .map(name ->
            new AccessRequest(
                Permission.INVOKE, name.text(), owner, null, Map.of(), Map.of(), !hasRegion))
        .toList();
  }
}
