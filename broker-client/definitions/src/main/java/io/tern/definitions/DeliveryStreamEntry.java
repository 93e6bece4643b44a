package io.tern.definitions;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import io.tern.proto.firehose.HttpEndpointConfiguration;
import java.nio.file.Path;
import java.util.List;

/** Reads one entry of {@code deliveryStreams} in Tern's own format. */
final class DeliveryStreamEntry {
  /** The members of CreateDeliveryStream that the entry has under their own names. */
  private static final List<String> MEMBERS =
      CreateDeliveryStreamRequest.getDescriptor().getFields().stream()
          .map(FieldDescriptor::getJsonName)
          .filter(name -> name.matches(".*DestinationConfiguration|DirectPut.*|.*Encryption.*"))
          .toList();

  private DeliveryStreamEntry() {}

  static DeliveryStreamSetup read(String name, Element entry, Path folder) {
    String owner = "delivery stream \"" + name + "\"";
    entry.allowOnly(
        owner, MEMBERS, "stream", "streamRole", "tags", "accessKeyFile", "passwordFile");
    CreateDeliveryStreamRequest.Builder request =
        CreateDeliveryStreamRequest.newBuilder().setDeliveryStreamName(name);
    ApiMembers.setAll(request, entry, MEMBERS);
    entry
        .get("tags")
        .texts()
        .forEach((key, value) -> request.addTagsBuilder().setKey(key).setValue(value));
    if (entry.has("streamRole")) {
      var _ = entry.require("stream", owner + " has a streamRole, but");
      request
          .getKinesisStreamSourceConfigurationBuilder()
          .setRoleArn(entry.get("streamRole").text());
    }
    if (entry.has("accessKeyFile")) {
      var _ =
          entry.require(
              "HttpEndpointDestinationConfiguration", owner + " has an accessKeyFile, but");
      endpoint(request).setAccessKey(Secrets.read(entry.get("accessKeyFile"), folder));
    }
    if (entry.has("passwordFile")) {
      setPassword(request, entry.get("passwordFile"), folder);
    }
    return new DeliveryStreamSetup(request.build(), entry.get("stream").text());
  }

  private static void setPassword(
      CreateDeliveryStreamRequest.Builder request, Element file, Path folder) {
    if (request.hasHttpEndpointDestinationConfiguration()) {
      endpoint(request).setUrl(Secrets.withPassword(endpoint(request).getUrl(), file, folder));
      return;
    }
    var search =
        request.hasElasticsearchDestinationConfiguration()
            ? request.getElasticsearchDestinationConfigurationBuilder()
            : request.getAmazonopensearchserviceDestinationConfigurationBuilder();
    search.setClusterEndpoint(Secrets.withPassword(search.getClusterEndpoint(), file, folder));
  }

  private static HttpEndpointConfiguration.Builder endpoint(
      CreateDeliveryStreamRequest.Builder request) {
    return request
        .getHttpEndpointDestinationConfigurationBuilder()
        .getEndpointConfigurationBuilder();
  }
}
