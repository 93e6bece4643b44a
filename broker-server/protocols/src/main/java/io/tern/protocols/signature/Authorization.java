package io.tern.protocols.signature;

/**
 * The parts of an Authorization header, in any order; empty where one is missing. Every request has
 * one, so no more is copied than needed.
 */
record Authorization(String credential, String signedHeaders, String signature) {
  private static final String CREDENTIAL = "Credential";
  private static final String SIGNED_HEADERS = "SignedHeaders";
  private static final String SIGNATURE = "Signature";

  /**
   * Reads a header.
   *
   * @param from where the name of the algorithm ends
   */
  static Authorization of(String header, int from) {
    String credential = "";
    String signedHeaders = "";
    String signature = "";
    int start = from;
    while (start < header.length()) {
      int comma = header.indexOf(',', start);
      int end = comma < 0 ? header.length() : comma;
      int name = start;
      while (name < end && header.charAt(name) <= ' ') {
        name++;
      }
      if (header.startsWith(CREDENTIAL, name)) {
        credential = value(header, name + CREDENTIAL.length(), end, credential);
      } else if (header.startsWith(SIGNED_HEADERS, name)) {
        signedHeaders = value(header, name + SIGNED_HEADERS.length(), end, signedHeaders);
      } else if (header.startsWith(SIGNATURE, name)) {
        signature = value(header, name + SIGNATURE.length(), end, signature);
      }
      start = end + 1;
    }
    return new Authorization(credential, signedHeaders, signature);
  }

  private static String value(String header, int equals, int end, String before) {
    if (!before.isEmpty()) {
      throw Refusals.incomplete("The Authorization header has the same parameter twice.");
    }
    return equals < end && header.charAt(equals) == '='
        ? header.substring(equals + 1, end).strip()
        : "";
  }

  /** Tells all that is missing at once. */
  void requireParts(boolean hasDate) {
    if (credential.isEmpty() || signature.isEmpty() || signedHeaders.isEmpty() || !hasDate) {
      throw Refusals.incomplete(
          (missing(credential, CREDENTIAL)
                  + missing(signature, SIGNATURE)
                  + missing(signedHeaders, SIGNED_HEADERS)
                  + (hasDate
                      ? ""
                      : "Authorization header requires existence of either a 'X-Amz-Date' or a"
                          + " 'Date' header."))
              .strip());
    }
  }

  private static String missing(String part, String name) {
    return part.isEmpty() ? "Authorization header requires '" + name + "' parameter. " : "";
  }
}
