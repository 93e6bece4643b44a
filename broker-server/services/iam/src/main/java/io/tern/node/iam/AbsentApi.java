package io.tern.node.iam;

import com.google.protobuf.Message;
import io.tern.proto.iam.ListAccountAliasesResult;
import io.tern.proto.iam.ListInstanceProfilesResult;
import io.tern.proto.iam.ListMFADevicesResult;
import io.tern.proto.iam.ListSAMLProvidersResult;
import io.tern.proto.iam.ListSSHPublicKeysResult;
import io.tern.proto.iam.ListServerCertificatesResult;
import io.tern.proto.iam.ListServiceSpecificCredentialsResult;
import io.tern.proto.iam.ListSigningCertificatesResult;
import io.tern.proto.iam.ListVirtualMFADevicesResult;
import java.util.List;
import java.util.Map;

/**
 * Answers questions about what Tern never has. Tools ask them before they change or delete a user
 * or a role.
 */
final class AbsentApi {
  private AbsentApi() {}

  static void addTo(IamHandlers handlers) {
    addEmptyLists(handlers);
    missing(
        handlers,
        "Instance Profile",
        "instance_profile_name",
        "GetInstanceProfile",
        "ListInstanceProfileTags");
    missing(
        handlers,
        "Server Certificate",
        "server_certificate_name",
        "GetServerCertificate",
        "ListServerCertificateTags");
    missing(
        handlers, "SAML Provider", "saml_provider_arn", "GetSAMLProvider", "ListSAMLProviderTags");
    missing(handlers, "MFA Device", "serial_number", "GetMFADevice", "ListMFADeviceTags");
    missing(handlers, "Public Key", "ssh_public_key_id", "GetSSHPublicKey");
    handlers.read(
        "GetAccountPasswordPolicy",
        (account, _) -> notFound("The Password Policy with domain name " + account.id()));
    for (String operation : List.of("GetLoginProfile", "DeleteLoginProfile")) {
      handlers.read(
          operation,
          (account, request) ->
              notFound(
                  "Login Profile for User "
                      + account.userOrCaller(request).map(Entity::name).orElse("root")));
    }
  }

  private static void addEmptyLists(IamHandlers handlers) {
    Map.<String, Message>of(
            "ListSSHPublicKeys", ListSSHPublicKeysResult.getDefaultInstance(),
            "ListSigningCertificates", ListSigningCertificatesResult.getDefaultInstance(),
            "ListServiceSpecificCredentials",
                ListServiceSpecificCredentialsResult.getDefaultInstance(),
            "ListMFADevices", ListMFADevicesResult.getDefaultInstance())
        .forEach((operation, none) ->
            handlers.read(
                operation,
                (account, request) -> {
                  var _ = account.userOrCaller(request);
                  return none;
                }));
    handlers.read(
        "ListVirtualMFADevices", (_, _) -> ListVirtualMFADevicesResult.getDefaultInstance());
    handlers.read("ListAccountAliases", (_, _) -> ListAccountAliasesResult.getDefaultInstance());
    handlers.read(
        "ListInstanceProfiles", (_, _) -> ListInstanceProfilesResult.getDefaultInstance());
    handlers.read(
        "ListServerCertificates", (_, _) -> ListServerCertificatesResult.getDefaultInstance());
    handlers.read("ListSAMLProviders", (_, _) -> ListSAMLProvidersResult.getDefaultInstance());
  }

  private static void missing(
      IamHandlers handlers, String kind, String field, String... operations) {
    for (String operation : operations) {
      handlers.read(operation, (_, request) -> notFound(kind + " " + request.text(field)));
    }
  }

  private static Message notFound(String what) {
    throw IamError.NO_SUCH_ENTITY.with(what + " cannot be found.");
  }
}
