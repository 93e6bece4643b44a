package io.tern.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.limits.ErrorCode;
import java.net.URLDecoder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Finds the account in which a command or the console asks to act. */
public final class AccountChoice {
  /** Its value is an account's ID or name, encoded as in a URL's query. */
  public static final String HEADER = "tern-account";

  private final AccessDirectory directory;
  private final Authorizer authorizer;
  private final CredentialLookups lookups;

  AccountChoice(AccessDirectory directory, Authorizer authorizer, CredentialLookups lookups) {
    this.authorizer = authorizer;
    this.directory = directory;
    this.lookups = lookups;
  }

  /** Like {@link #of}, but also finds an account that another node has just declared. */
  public CompletableFuture<Identity> whenCurrent(Identity caller, String header, Executor home) {
    return mayChoose(caller) && directory.accounts(decoded(header)).isEmpty()
        ? lookups.upToDate().thenApplyAsync(_ -> of(caller, header), home)
        : CompletableFuture.completedFuture(of(caller, header));
  }

  /**
   * The caller in the account that the header names. Its permissions are checked later.
   *
   * @throws TernException if the header names no single account
   */
  public Identity of(Identity caller, String header) {
    String wanted = decoded(header);
    List<String> found = directory.accounts(wanted);
    // An operator whose own account shares its name with a team's must say which one it means.
    if (caller.isAuthenticated()
        && found.contains(caller.homeAccount())
        && (found.size() == 1 || !seesAllAccounts(caller))) {
      return caller;
    }
    if (!mayChoose(caller)) {
      // The answer is the same for every name, so that nobody learns which accounts exist.
      throw new TernException(
          ErrorCode.ACCESS_DENIED,
          "Only users and roles of the cluster's own account can act in another account.");
    }
    if (!seesAllAccounts(caller) && (found.size() != 1 || !mayActIn(caller, found.getFirst()))) {
      throw new TernException(
          ErrorCode.ACCESS_DENIED,
          "You lack the permission %s for the account '%s', or no single account has that ID or name."
              .formatted(Authorizer.ACT_IN_ACCOUNT, wanted));
    }
    if (found.size() != 1) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE,
          found.isEmpty()
              ? "No account has the ID or name '" + wanted + "'. 'tern account list' shows all."
              : "Several accounts have the name '" + wanted + "'. Use one of these IDs: " + found);
    }
    return caller.actingIn(found.getFirst());
  }

  private boolean mayChoose(Identity caller) {
    return directory.mode() != AccessMode.CLOSED
        || (caller.isAuthenticated() && caller.homeAccount().equals(directory.ownAccount()));
  }

  private boolean seesAllAccounts(Identity caller) {
    return directory.mode() != AccessMode.CLOSED
        || authorizer.wouldAllow(
            caller, AccessRequest.of("tern:DescribeCluster", Arn.CLUSTER, directory.ownAccount()));
  }

  /** A refusal is logged, but its text would give the account's ID away. */
  private boolean mayActIn(Identity caller, String account) {
    try {
      authorizer.checkGuest(caller.actingIn(account));
      return true;
    } catch (TernException _) {
      return false;
    }
  }

  private static String decoded(String header) {
    try {
      return URLDecoder.decode(header, UTF_8);
    } catch (IllegalArgumentException _) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE, "The header " + HEADER + " is not URL-encoded.");
    }
  }
}
