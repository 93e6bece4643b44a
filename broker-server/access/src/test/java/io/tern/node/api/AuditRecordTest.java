package io.tern.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.tern.node.access.AuditEvent;
import io.tern.proto.access.AccessProto;
import io.tern.proto.cluster.ClusterProto;
import io.tern.proto.console.ConsoleProto;
import io.tern.proto.links.LinksProto;
import io.tern.proto.messaging.MessagingProto;
import io.tern.proto.wire.WireProto;
import io.tern.protocols.TernException;
import io.tern.state.limits.ApiError;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The audit log records the calls of a service that it has never heard of. */
class AuditRecordTest {
  private static final String ARN = "arn:aws:kinesis:us-east-1:000000000000:stream/orders";
  private static final String FILE =
      """
      name: "test.proto" syntax: "proto3"
      message_type { name: "Create" field { name: "name" number: 1 type: TYPE_STRING } }
      message_type { name: "Put" field { name: "name" number: 1 type: TYPE_STRING } }
      message_type { name: "Other" field { name: "name" number: 1 type: TYPE_STRING } }
      service {
        name: "Streams"
        options { [tern.wire.service] { name: "kinesis" resource_prefix: "stream/" } }
        method {
          name: "CreateStream" input_type: "Create" output_type: "Other"
          options { [tern.wire.needs] { of: "name" } }
        }
        method {
          name: "PutRecord" input_type: "Put" output_type: "Other"
          options { [tern.wire.needs] { of: "name" } [tern.wire.operation] { data_event: true } }
        }
      }
      """;

  private record StreamError(String shape, int httpStatus, String text) implements ApiError {}

  private static Message request(String typeName, String name) throws Exception {
    ExtensionRegistry options = ExtensionRegistry.newInstance();
    WireProto.registerAllExtensions(options);
    FileDescriptorProto file = TextFormat.parse(FILE, options, FileDescriptorProto.class);
    Descriptor type =
        FileDescriptor.buildFrom(file, new FileDescriptor[0]).findMessageTypeByName(typeName);
    return DynamicMessage.newBuilder(type).setField(type.findFieldByName("name"), name).build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", ARN})
  void theEventHasSourceResourceAndErrorOfTheService(String name) throws Exception {
    Message request = request("Create", name);
    TernException error =
        new TernException(new StreamError("ResourceInUseException", 400, "In use."));

    assertThat(
            new AuditRecord(
                    AuditedCall.of(request),
                    TestCaller.signed(),
                    request,
                    null,
                    AuditEvent.Types.NONE,
                    null,
                    Map.of(),
                    "",
                    error)
                .members())
        .containsEntry("eventSource", "kinesis.amazonaws.com")
        .containsEntry("eventName", "CreateStream")
        .containsEntry("errorCode", "ResourceInUseException")
        .containsEntry("errorMessage", "In use.")
        .containsEntry("eventCategory", "Management")
        .containsEntry(
            "resources",
            List.of(
                Map.of(
                    "ARN", ARN, "accountId", TestCaller.ACCOUNT, "type", "AWS::Kinesis::Stream")));
  }

  @Test
  void theDescriptionSaysWhichCallsAreDataEvents() throws Exception {
    assertThat(AuditedCall.of(request("Put", "orders")).isChange()).isFalse();
    assertThat(AuditedCall.of(request("Create", "orders")).isChange()).isTrue();
  }

  @Test
  void aTypeThatNoOperationTakesIsNamed() {
    assertThatThrownBy(() -> AuditedCall.of(request("Other", "")))
        .hasMessageStartingWith("Other must be the request of exactly one operation");
  }

  @Test
  void eachOfTernsOwnOperationsIsFoundByItsRequest() {
    assertThat(
            Stream.of(
                    AccessProto.getDescriptor(),
                    ClusterProto.getDescriptor(),
                    ConsoleProto.getDescriptor(),
                    LinksProto.getDescriptor(),
                    MessagingProto.getDescriptor())
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream()))
        .isNotEmpty()
        .allSatisfy(method ->
            assertThat(
                    AuditedCall.of(DynamicMessage.getDefaultInstance(method.getInputType()))
                        .operation())
                .isEqualTo(method.getName()));
  }
}
