package io.tern.node.users;

import static io.tern.node.access.AccessNames.list;
import static io.tern.node.access.AccessNames.number;

import io.tern.node.access.AccessNames;
import io.tern.node.access.DeclaredAccount;
import io.tern.node.access.KeyUsageTracker;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.ResourceMirror;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.Group;
import io.tern.proto.access.IdentityProvider;
import io.tern.proto.access.Policy;
import io.tern.proto.access.Role;
import io.tern.proto.access.User;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.Map;

/** What the catalogue says of access, as it could be declared; secrets stay where they are. */
final class AccessExport {
  private final String ownAccount;
  private final ResourceMirror resources;
  private final Declaration.Builder all = Declaration.newBuilder();

  private AccessExport(ResourceMirror resources, String ownAccount) {
    this.resources = resources;
    this.ownAccount = ownAccount;
  }

  static Declaration all(CatalogueMirror mirror, String ownAccount) {
    AccessExport described = new AccessExport(mirror.resources(), ownAccount);
    mirror.resources().ofAccess().forEach(described::add);
    return described.all.build();
  }

  private void add(ResourceDefinition definition) {
    Map<String, String> said = definition.attributes();
    String name = definition.key().name();
    String account = shown(definition.key().account());
    switch (definition.key().kind()) {
      case ACCOUNT -> all.addAccounts(DeclaredAccount.of(definition).asDeclared());
      case ACCESS_POLICY ->
          all.addPolicies(
              Policy.newBuilder()
                  .setAccount(account)
                  .setName(name)
                  .setDocument(text(said, AccessNames.DOCUMENT)));
      case GROUP ->
          all.addGroups(
              Group.newBuilder()
                  .setAccount(account)
                  .setName(name)
                  .addAllPolicies(list(text(said, AccessNames.POLICIES)))
                  .putAllInlinePolicies(AccessNames.inlinePolicies(said)));
      case USER -> all.addUsers(user(account, name, said));
      case ROLE -> all.addRoles(role(account, name, said));
      case IDENTITY_PROVIDER ->
          all.addProviders(
              IdentityProvider.newBuilder()
                  .setName(name)
                  .setIssuer(text(said, AccessNames.ISSUER))
                  .addAllAudiences(list(text(said, AccessNames.AUDIENCES)))
                  .setKeys(text(said, AccessNames.KEYS))
                  .setCa(text(said, AccessNames.CA))
                  .setKeysFromKubernetes(said.containsKey(AccessNames.KEYS_FROM_KUBERNETES)));
      case ACCESS_KEY -> all.addKeys(key(name, said));
      case ACCESS_SETTINGS,
          CLUSTER_KEY,
          SERVICE_DEFINITION,
          BACKUP_RECORD,
          LOG_READER,
          BUSY_PARTITIONS -> {}
      case PLATFORM_APPLICATION,
          PLATFORM_ENDPOINT,
          SMS_ATTRIBUTES,
          OPTED_OUT_NUMBER,
          SANDBOX_NUMBER,
          ENDPOINT_EVENT -> {}
    }
  }

  private AccessKey.Builder key(String name, Map<String, String> said) {
    return AccessKey.newBuilder()
        .setId(name)
        .setAccount(shown(text(said, AccessNames.ACCOUNT)))
        .setUser(text(said, AccessNames.USER))
        .setDisabled(said.containsKey(AccessNames.DISABLED))
        .setCallsPerSecond((int) number(said, AccessNames.CALLS))
        .setBytesPerSecond(number(said, AccessNames.BYTES))
        .setLastUsed(KeyUsageTracker.lastSeconds(resources, name))
        .setMade(number(said, AccessNames.MADE));
  }

  private static User.Builder user(String account, String name, Map<String, String> said) {
    User.Builder user =
        User.newBuilder()
            .setAccount(account)
            .setName(name)
            .setPath(text(said, AccessNames.PATH))
            .addAllGroups(list(text(said, AccessNames.GROUPS)))
            .addAllPolicies(list(text(said, AccessNames.POLICIES)))
            .setBoundary(text(said, AccessNames.BOUNDARY))
            .putAllInlinePolicies(AccessNames.inlinePolicies(said))
            .setService(text(said, AccessNames.SERVICE))
            .setCallsPerSecond((int) number(said, AccessNames.CALLS))
            .setBytesPerSecond(number(said, AccessNames.BYTES))
            .setId(text(said, AccessNames.ID));
    said.forEach((key, value) -> {
      if (key.startsWith(AccessNames.TAG)) {
        user.putTags(key.substring(AccessNames.TAG.length()), value);
      }
    });
    return user;
  }

  private static Role.Builder role(String account, String name, Map<String, String> said) {
    return Role.newBuilder()
        .setAccount(account)
        .setName(name)
        .setPath(text(said, AccessNames.PATH))
        .setTrust(text(said, AccessNames.TRUST))
        .addAllPolicies(list(text(said, AccessNames.POLICIES)))
        .setBoundary(text(said, AccessNames.BOUNDARY))
        .putAllInlinePolicies(AccessNames.inlinePolicies(said))
        .setLongestSeconds((int) number(said, AccessNames.LONGEST))
        .setCallsPerSecond((int) number(said, AccessNames.CALLS))
        .setBytesPerSecond(number(said, AccessNames.BYTES))
        .setRevokedBefore(number(said, AccessNames.REVOKED))
        .setId(text(said, AccessNames.ID));
  }

  private String shown(String account) {
    return account.equals(ownAccount) ? "" : account;
  }

  private static String text(Map<String, String> said, String name) {
    return said.getOrDefault(name, "");
  }
}
