package io.tern.node.iam;

/**
 * AWS's quotas for IAM. Those for an account are the highest that AWS grants on request; the others
 * are its defaults. Sizes of policies do not count white space.
 */
final class IamLimits {
  static final int USERS = 5_000;
  static final int GROUPS = 500;
  static final int ROLES = 5_000;
  static final int POLICIES = 5_000;

  static final int KEYS_PER_USER = 2;
  static final int GROUPS_PER_USER = 10;
  static final int ATTACHED_POLICIES = 10;
  static final int POLICY_VERSIONS = 5;
  static final int CLIENT_IDS = 100;
  static final int THUMBPRINTS = 5;

  static final int MANAGED_POLICY_CHARACTERS = 6_144;
  static final int TRUST_POLICY_CHARACTERS = 2_048;

  /** All inline policies of one entity together. */
  static final int USER_POLICY_CHARACTERS = 2_048;

  static final int GROUP_POLICY_CHARACTERS = 5_120;
  static final int ROLE_POLICY_CHARACTERS = 10_240;

  /** Items of a list when the request has no MaxItems. */
  static final int PAGE_ITEMS = 100;

  private IamLimits() {}

  /** Refuses an amount above a quota, which has this name at AWS. */
  static void check(String quota, long amount, int limit) {
    if (amount > limit) {
      throw IamError.LIMIT_EXCEEDED.with("Cannot exceed quota for " + quota + ": " + limit);
    }
  }
}
