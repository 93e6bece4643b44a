package io.tern.node.users;

import io.tern.node.access.AccessNames;
import io.tern.protocols.JsonValue;
import io.tern.state.catalogue.ResourceKind;
import java.util.Map;

/** Keeps {@link AccessApi} from undoing what the IAM API has stored. */
final class IamObjects {

  private IamObjects() {}

  /** Whether no declaration can set this attribute, so that applying one has to keep it. */
  static boolean isUndeclarable(ResourceKind kind, String attribute) {
    boolean hasDeclaredPath = kind == ResourceKind.USER || kind == ResourceKind.ROLE;
    return attribute.startsWith(AccessNames.IAM_ONLY)
        || (attribute.startsWith(AccessNames.TAG) && kind != ResourceKind.USER)
        || (attribute.equals(AccessNames.PATH) && !hasDeclaredPath);
  }

  /**
   * Whether a declaration must leave this object as it is. Commands may change any access key, so
   * that an operator can always disable one.
   */
  static boolean isProtected(DeclaredObject declared, Map<String, String> stored, boolean isFile) {
    return AccessNames.IAM.equals(stored.get(AccessNames.OWNER))
        && (isFile || declared.key().kind() != ResourceKind.ACCESS_KEY);
  }

  /**
   * Accepts a declaration that repeats what is stored, as an exported file does.
   *
   * @throws TernException VALIDATION_ERROR if it differs
   */
  static void requireUnchanged(
      DeclaredObject declared, Map<String, String> stored, Map<String, String> wanted) {
    boolean isSame =
        stored.keySet().equals(wanted.keySet())
            && stored.entrySet().stream()
                .allMatch(each ->
                    meaning(each.getValue())
                        .equals(meaning(wanted.getOrDefault(each.getKey(), ""))));
    if (!isSame) {
      throw Declarations.wrong(
          "the "
              + AccessObjects.name(declared.object())
              + " was created through the IAM API; change it there, or delete it first");
    }
  }

  /** An export reformats policy documents. */
  private static JsonValue meaning(String value) {
    return JsonValue.parseObject(value)
        .map(JsonValue.class::cast)
        .orElseGet(() -> new JsonValue.Text(value));
  }
}
