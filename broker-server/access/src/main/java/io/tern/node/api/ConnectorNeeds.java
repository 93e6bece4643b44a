package io.tern.node.api;

import io.tern.proto.connectors.ConnectorGrant;
import io.tern.state.Arn;
import java.util.List;
import java.util.stream.Stream;

/**
 * A delivery stream, mapping or link as {@link ConnectorAccess} sees it.
 *
 * @param arn its own; its service is the one that assumes roles
 * @param grant as it is stored with the connector
 * @param roles the ARNs of all roles that its configuration names
 */
public record ConnectorNeeds(
    Arn arn, ConnectorGrant grant, List<String> roles, List<Permission> permissions) {
  public ConnectorNeeds(
      String arn, ConnectorGrant grant, List<String> roles, List<Permission> permissions) {
    this(Arn.split(arn).orElseThrow(), grant, roles, permissions);
  }

  /** The same connector with further permissions. */
  public ConnectorNeeds and(List<Permission> more) {
    return new ConnectorNeeds(
        arn, grant, roles, Stream.concat(permissions.stream(), more.stream()).toList());
  }

  /** The same connector for a caller who needs no Allow; see {@link Permission#isImplied}. */
  public ConnectorNeeds implied() {
    return new ConnectorNeeds(
        arn, grant, roles, permissions.stream().map(Permission::implied).toList());
  }
}
