package io.tern.state.limits;

/**
 * How long the texts are that callers define things with, and those that they are told, beside
 * {@link Limits}. Asked where requests come in: what is stored already may be longer.
 */
public final class TextLimits {

  /** Characters of a name, ARN, URL or value that has no limit of its own. */
  public static final int TEXT_CHARACTERS = 2_048;

  /** Characters of what names a device at its provider. */
  public static final int DEVICE_TOKEN_CHARACTERS = 4_096;

  /** Characters of a delivery policy, and of a certificate or key of a provider. */
  public static final int DOCUMENT_CHARACTERS = 30_720;

  /** Characters of a topic's access policy as it comes, with blanks that are not stored. */
  public static final int SPACED_POLICY_CHARACTERS = 61_440;

  /** Bytes of all attributes of one definition, which go through the log together. */
  public static final int DEFINITION_BYTES = 3 * 524_288;

  /** Bytes of a definition's request that an event loop reads; it has other callers as well. */
  public static final int QUICK_REQUEST_BYTES = 8_192;

  /** Characters of an error's text: of a longer one both ends are told. */
  public static final int ERROR_CHARACTERS = 2_048;

  private TextLimits() {}
}
