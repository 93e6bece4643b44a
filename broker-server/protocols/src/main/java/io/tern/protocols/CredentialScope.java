package io.tern.protocols;

import org.jspecify.annotations.Nullable;

/**
 * What a SigV4 request says of its credentials: whose they are and for which region and service it
 * was signed. Read by {@link ServiceChoice} and by the edge; nothing is verified here.
 *
 * @param accessKey empty when there is none that could be one; the scope counts all the same
 * @param region empty when the scope names none, as in SigV4A
 * @param service empty when there is no whole scope
 */
public record CredentialScope(String accessKey, String region, String service) {
  private static final String HEADER = "Credential=";
  private static final String PRESIGNED = "X-Amz-Credential=";
  private static final String TERMINATOR = "/aws4_request";
  private static final int ACCESS_KEY_CHARACTERS = 128;
  private static final int CREDENTIAL_CHARACTERS = 512;
  private static final int REGION_CHARACTERS = 64;

  /** Reads the Authorization header, or without a credential there the presigned URL. */
  public static @Nullable CredentialScope of(WireRequest request) {
    CredentialScope scope = read(request.header("authorization"), HEADER);
    return scope != null ? scope : read(request.rawQuery(), PRESIGNED);
  }

  private static @Nullable CredentialScope read(String text, String before) {
    int found = text.indexOf(before);
    if (found < 0) {
      return null;
    }
    int start = found + before.length();
    int end = start;
    while (end < text.length()
        && end - start < CREDENTIAL_CHARACTERS
        && isPartOfCredential(text.charAt(end))) {
      end++;
    }
    if (text.indexOf('%', start, end) < 0) {
      return parse(text, start, end);
    }
    String credential = text.substring(start, end).replace("%2F", "/").replace("%2f", "/");
    return parse(credential, 0, credential.length());
  }

  /** Reads key/date/region/service/aws4_request from its end; the region may be missing. */
  private static @Nullable CredentialScope parse(String text, int start, int end) {
    String accessKey = accessKey(text, start, end);
    int afterService = end - TERMINATOR.length();
    int beforeService = text.lastIndexOf('/', afterService - 1);
    int beforeRegion = text.lastIndexOf('/', beforeService - 1);
    if (beforeRegion < start || !text.startsWith(TERMINATOR, afterService)) {
      return accessKey.isEmpty() ? null : new CredentialScope(accessKey, "", "");
    }
    boolean hasRegion = text.indexOf('/', start) < beforeRegion;
    String region = hasRegion ? text.substring(beforeRegion + 1, beforeService) : "";
    return new CredentialScope(
        accessKey, isRegion(region) ? region : "", text.substring(beforeService + 1, afterService));
  }

  private static boolean isPartOfCredential(char c) {
    return c != ',' && c != '&' && c > ' ';
  }

  private static String accessKey(String text, int start, int limit) {
    int end = start;
    while (end < limit
        && end - start < ACCESS_KEY_CHARACTERS
        && (Character.isLetterOrDigit(text.charAt(end)) || text.charAt(end) == '_')) {
      end++;
    }
    return text.substring(start, end);
  }

  /** Whether the text can be a region's name, which becomes a part of ARNs. */
  public static boolean isRegion(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-') {
        return false;
      }
    }
    return text.length() <= REGION_CHARACTERS;
  }
}
