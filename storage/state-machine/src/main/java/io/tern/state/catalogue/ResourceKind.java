package io.tern.state.catalogue;

/**
 * What a resource is: of mobile push and text messages, of access to the cluster, of a service, or
 * about backups.
 */
public enum ResourceKind {
  PLATFORM_APPLICATION,
  PLATFORM_ENDPOINT,
  SMS_ATTRIBUTES,
  OPTED_OUT_NUMBER,
  SANDBOX_NUMBER,
  ACCESS_SETTINGS,
  USER,
  ACCESS_KEY,
  GROUP,
  ROLE,
  ACCESS_POLICY,
  IDENTITY_PROVIDER,
  ACCOUNT,
  CLUSTER_KEY,
  /** See {@link ServiceDefinitions}. */
  SERVICE_DEFINITION,
  /** The newest backup, the cluster's identity, or a mark that a restore has left. */
  BACKUP_RECORD,
  /** Somebody who follows the logs from outside, and how far they have come. */
  LOG_READER,
  /** See {@link BusyPartitions}. */
  BUSY_PARTITIONS,
  /** See {@link EndpointEvent}. */
  ENDPOINT_EVENT;

  /** Whether it says who may do what, or keeps a secret. */
  public boolean isOfAccess() {
    return switch (this) {
      case ACCESS_SETTINGS,
          USER,
          ACCESS_KEY,
          GROUP,
          ROLE,
          ACCESS_POLICY,
          IDENTITY_PROVIDER,
          ACCOUNT,
          CLUSTER_KEY ->
          true;
      case PLATFORM_APPLICATION,
          PLATFORM_ENDPOINT,
          SMS_ATTRIBUTES,
          OPTED_OUT_NUMBER,
          SANDBOX_NUMBER,
          SERVICE_DEFINITION,
          BACKUP_RECORD,
          LOG_READER,
          BUSY_PARTITIONS,
          ENDPOINT_EVENT ->
          false;
    };
  }
}
