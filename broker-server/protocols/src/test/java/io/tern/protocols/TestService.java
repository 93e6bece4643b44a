package io.tern.protocols;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.TextFormat;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import io.tern.proto.wire.WireProto;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** A service that the node does not have. Its operation Put takes and returns the same type. */
public final class TestService {
  private static final String FILE =
      """
      name: "test.proto" syntax: "proto3"
      message_type {
        name: "Value"
        field { name: "s" json_name: "S" number: 1 type: TYPE_STRING }
        field { name: "time" json_name: "Time" number: 2 type: TYPE_DOUBLE }
        field { name: "next" json_name: "Next" number: 3 type_name: "Value" }
        field { name: "l" json_name: "L" number: 4 type_name: "Values" }
        field { name: "m" json_name: "M" number: 5 type_name: "Item" }
        field { name: "items" json_name: "Items" number: 6 label: LABEL_REPEATED type_name: "Item" }
      }
      message_type {
        name: "Values" options { [tern.wire.unwrapped]: true }
        field { name: "values" number: 1 label: LABEL_REPEATED type_name: "Value" }
      }
      message_type {
        name: "Item" options { [tern.wire.unwrapped]: true }
        field { name: "values" number: 1 label: LABEL_REPEATED type_name: "ValuesEntry" }
        nested_type {
          name: "ValuesEntry" options { map_entry: true }
          field { name: "key" number: 1 type: TYPE_STRING }
          field { name: "value" number: 2 type_name: "Value" }
        }
      }
      service {
        name: "Test"
        options {
          [tern.wire.service] { name: "NAME" target_prefix: "PREFIX" version: "2030-01-01" }
        }
        method { name: "Put" input_type: "Value" output_type: "Value" }
      }
      """;

  private record Schema(Descriptors.MethodDescriptor getMethodDescriptor)
      implements ProtoMethodDescriptorSupplier {
    @Override
    public Descriptors.ServiceDescriptor getServiceDescriptor() {
      return getMethodDescriptor.getService();
    }

    @Override
    public FileDescriptor getFileDescriptor() {
      return getMethodDescriptor.getFile();
    }
  }

  private TestService() {}

  static OperationTable table(String name, String targetPrefix) {
    Descriptors.MethodDescriptor put =
        file(FILE.replace("NAME", name).replace("PREFIX", targetPrefix))
            .getServices()
            .getFirst()
            .getMethods()
            .getFirst();
    var marshaller = ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(put.getInputType()));
    return OperationTable.of(
        new ServiceDescriptor(
            "Test",
            MethodDescriptor.newBuilder(marshaller, marshaller)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("Test/Put")
                .setSchemaDescriptor(new Schema(put))
                .build()));
  }

  private static FileDescriptor file(String text) {
    ExtensionRegistry options = ExtensionRegistry.newInstance();
    WireProto.registerAllExtensions(options);
    try {
      return FileDescriptor.buildFrom(
          TextFormat.parse(text, options, FileDescriptorProto.class), new FileDescriptor[0]);
    } catch (TextFormat.ParseException | Descriptors.DescriptorValidationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** A request in AWS JSON; an empty scope leaves it unsigned. */
  static WireRequest json(String target, String scope, String document) {
    Map<String, String> headers = new HashMap<>();
    headers.put("content-type", "application/x-amz-json-1.1");
    headers.put("x-amz-target", target);
    if (!scope.isEmpty()) {
      headers.put("authorization", credential(scope));
    }
    return new WireRequest(
        "POST", "/1/q", "", headers::get, document.getBytes(StandardCharsets.UTF_8));
  }

  public static String credential(String scope) {
    return "AWS4-HMAC-SHA256 Credential=AKID/20300101/us-east-1/" + scope + "/aws4_request";
  }
}
