package io.tern.example;

import io.tern.node.api.ConnectorNeeds;
import io.tern.node.api.Permission;
import io.tern.node.secrets.EncryptedDefinitions;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.example.ScheduleDescription;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * The definition of a schedule.
 *
 * @param token decrypts the secret when it is used, so that a missing key fails nothing else
 */
record Schedule(
    long id, ScheduleDescription description, ConnectorGrant grant, Supplier<String> token)
    implements Definition {

  static Schedule parse(ResourceDefinition stored, Keyring keyring) {
    return new Schedule(
        Long.parseLong(stored.attributes().getOrDefault("id", "")),
        Definition.parse(ScheduleDescription.parser(), stored),
        Definition.decode(ConnectorGrant.parser(), stored.attributes().getOrDefault("grant", "")),
        () -> keyring.definitions().decryptSecret(stored));
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    SortedMap<String, String> attributes = Definition.attributesOf(description, id);
    attributes.put("id", Long.toString(id));
    attributes.put("grant", Definition.encode(grant));
    attributes.put(
        EncryptedDefinitions.SERVICE_SECRET,
        keyring
            .definitions()
            .encryptSecret(ScheduleName.ofArn(arn()).orElseThrow().key(), token.get()));
    return attributes;
  }

  @Override
  public String arn() {
    return description.getArn();
  }

  @Override
  public Map<String, String> tags() {
    return description.getTagsMap();
  }

  /** Checked when the schedule is created, and before each of its runs. */
  static ConnectorNeeds needs(ScheduleDescription schedule, ConnectorGrant grant) {
    return new ConnectorNeeds(
        schedule.getArn(),
        grant,
        List.of(),
        List.of(Permission.of("counter:Add", schedule.getCounterArn())));
  }
}
