package io.tern.node.access;

import io.tern.node.catalogue.ResourceMirror;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How users, keys, roles and policies are called in the catalogue, and what is said of them. */
public final class AccessNames {
  public static final String MODE = "mode";
  public static final String ID = "id";
  public static final String PATH = "path";
  public static final String POLICIES = "policies";
  public static final String GROUPS = "groups";
  public static final String BOUNDARY = "boundary";
  public static final String SERVICE = "service";
  public static final String CALLS = "callsPerSecond";
  public static final String BYTES = "bytesPerSecond";
  public static final String MAX_BYTES = "maxBytes";
  public static final String MAX_STREAM_BYTES = "maxStreamBytes";
  public static final String ACCOUNT = "account";
  public static final String USER = "user";
  public static final String SECRET = "secret";
  public static final String DISABLED = "disabled";
  public static final String MADE = "made";
  public static final String USED = "used";
  public static final String DOCUMENT = "document";
  public static final String TRUST = "trust";
  public static final String LONGEST = "longestSeconds";
  public static final String REVOKED = "revokedBefore";
  public static final String ISSUER = "issuer";
  public static final String AUDIENCES = "audiences";
  public static final String KEYS = "keys";
  public static final String CA = "ca";
  public static final String KEYS_FROM_KUBERNETES = "keysFromKubernetes";
  public static final String NAME = "name";

  /** Begins the name of a tag. */
  public static final String TAG = "tag:";

  /** Begins the name of an inline policy. */
  public static final String INLINE = "inline:";

  /** Begins the attributes that only the IAM API sets and shows. */
  public static final String IAM_ONLY = "iam:";

  /**
   * Who created it: {@link #FILE}, with its name if it has one, {@link #IAM}, or nothing for a
   * command.
   */
  public static final String OWNER = "owner";

  public static final String FILE = "file";
  public static final String IAM = "iam";

  /** The whole cluster's settings are one resource. */
  public static final ResourceKey SETTINGS = global(ResourceKind.ACCESS_SETTINGS, "");

  private static final String BETWEEN = ",";

  private AccessNames() {}

  /** A thing of one account. */
  public static ResourceKey of(ResourceKind kind, String account, String name) {
    return new ResourceKey(kind, "", account, name);
  }

  /** A thing of the whole cluster: names of keys, accounts and providers are good for one only. */
  public static ResourceKey global(ResourceKind kind, String name) {
    return new ResourceKey(kind, "", "", name);
  }

  /**
   * Where the last use of an access key is kept: beside it, so that noting it disturbs nobody who
   * changes the key.
   */
  public static ResourceKey useOf(String accessKey) {
    return global(ResourceKind.ACCESS_SETTINGS, ResourceMirror.KEY_USE + accessKey);
  }

  /** The documents of an identity's inline policies, by their names. */
  public static SortedMap<String, String> inlinePolicies(Map<String, String> attributes) {
    return under(INLINE, attributes);
  }

  /** The attributes that begin with the prefix, by the rest of their names. */
  public static SortedMap<String, String> under(String prefix, Map<String, String> attributes) {
    SortedMap<String, String> found = new TreeMap<>();
    attributes.forEach((name, value) -> {
      if (name.startsWith(prefix)) {
        found.put(name.substring(prefix.length()), value);
      }
    });
    return found;
  }

  /** The value of a numeric attribute; 0 if it is absent. */
  public static long number(Map<String, String> attributes, String name) {
    return Long.parseLong(attributes.getOrDefault(name, "0"));
  }

  /** The names in an attribute. */
  public static List<String> list(String text) {
    return Arrays.stream(text.split(BETWEEN, -1)).filter(name -> !name.isEmpty()).toList();
  }

  /** The attribute of some names. */
  public static String text(List<String> names) {
    return String.join(BETWEEN, names);
  }
}
