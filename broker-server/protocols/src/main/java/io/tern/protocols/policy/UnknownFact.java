package io.tern.protocols.policy;

import java.util.AbstractList;
import java.util.List;

/** Stands for the values of a condition key that the request has, but that nobody can tell. */
public final class UnknownFact extends AbstractList<String> {
  /** Conditions on it hold in every Deny and in no Allow. */
  public static final List<String> UNSUPPORTED = new UnknownFact(false);

  /** It was checked in an earlier request. Conditions on it hold in every Allow and in no Deny. */
  public static final List<String> CHECKED_EARLIER = new UnknownFact(true);

  private final boolean isTrusted;

  private UnknownFact(boolean isTrusted) {
    this.isTrusted = isTrusted;
  }

  boolean isTrusted() {
    return isTrusted;
  }

  /** For Null and for policy variables it has one value, which no policy names. */
  @Override
  public String get(int index) {
    return List.of("\0").get(index);
  }

  @Override
  public int size() {
    return 1;
  }
}
