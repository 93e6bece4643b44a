package io.tern.support;

/** Which Tern this is, for the command's --version and for clients that ask. */
public final class Version {
  public static final String NUMBER = "0.2.0";

  private Version() {}
}
