package io.tern.node.links;

/** One of a link's queues cannot be used at the moment. The message says why, for operators. */
final class LinkFailure extends Exception {
  private static final long serialVersionUID = 1;

  private final boolean isAboutContent;

  LinkFailure(String reason) {
    this(reason, false);
  }

  LinkFailure(String reason, boolean isAboutContent) {
    super(reason, null, false, false);
    this.isAboutContent = isAboutContent;
  }

  String reason() {
    return String.valueOf(getMessage());
  }

  /** Whether a send was refused for a message in it, so that other messages may be accepted. */
  boolean isAboutContent() {
    return isAboutContent;
  }
}
