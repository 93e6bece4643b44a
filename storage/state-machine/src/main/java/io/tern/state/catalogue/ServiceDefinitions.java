package io.tern.state.catalogue;

import io.tern.state.PartitionId;
import io.tern.state.crossing.ServiceCrossing;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How a service keeps definitions in the catalogue: as resources of one kind, whose names begin
 * with the service's number. A definition may be placed on a data partition, where the service's
 * machine then learns of every change to it.
 */
public final class ServiceDefinitions {
  /** The attribute that holds the number of the partition. The catalogue sets its value. */
  static final String PARTITION = "tern:partition";

  /** The attribute that tells definitions of one name apart. */
  static final String ID = "tern:id";

  /** The attribute of a put that removes the definition. */
  static final String REMOVE = "tern:remove";

  private static final int NUMBER_DIGITS = 9;

  private ServiceDefinitions() {}

  public static ResourceKey key(int service, String region, String account, String name) {
    return new ResourceKey(
        ResourceKind.SERVICE_DEFINITION, region, account, prefix(service) + name);
  }

  /** The key that a crossing names. */
  public static ResourceKey key(ServiceCrossing.Name name) {
    return new ResourceKey(
        ResourceKind.SERVICE_DEFINITION, name.region(), name.account(), name.name());
  }

  /** What the names of all definitions of the service begin with. */
  public static String prefix(int service) {
    return service + "/";
  }

  /** The name that the service gave to the definition. */
  public static String name(ResourceKey key) {
    return key.name().substring(key.name().indexOf('/') + 1);
  }

  /** The number of the service that a definition belongs to; 0 if its name begins with none. */
  public static int service(ResourceKey key) {
    String digits = key.name().substring(0, Math.max(0, key.name().indexOf('/')));
    boolean isNumber =
        !digits.isEmpty()
            && digits.length() <= NUMBER_DIGITS
            && digits.charAt(0) != '0'
            && digits.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    return isNumber ? Integer.parseInt(digits) : 0;
  }

  /**
   * The attributes, with a request for a partition. The request counts when the definition is
   * created: it then stays where it is, or without a partition, until it is removed.
   */
  public static SortedMap<String, String> placed(SortedMap<String, String> attributes) {
    SortedMap<String, String> placed = new TreeMap<>(attributes);
    placed.put(PARTITION, "");
    return placed;
  }

  /**
   * The attributes with an id. A put then replaces only a definition with the same id: revisions
   * begin again when a name is used again, so a late command could otherwise hit the successor.
   */
  public static SortedMap<String, String> identified(
      SortedMap<String, String> attributes, long id) {
    SortedMap<String, String> identified = new TreeMap<>(attributes);
    identified.put(ID, Long.toString(id));
    return identified;
  }

  /** The attributes of a put that removes the definition, if it has that id and the revision. */
  public static SortedMap<String, String> removal(long id) {
    SortedMap<String, String> removal = identified(new TreeMap<>(), id);
    removal.put(REMOVE, "");
    return removal;
  }

  /** Where the catalogue placed the definition; empty if it is not placed. */
  public static Optional<PartitionId> partition(ResourceDefinition definition) {
    return definition.key().kind() == ResourceKind.SERVICE_DEFINITION
        ? Optional.ofNullable(definition.attributes().get(PARTITION))
            .map(number -> new PartitionId(Integer.parseInt(number)))
        : Optional.empty();
  }
}
