package io.tern.definitions;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.proto.wire.WireProto;
import java.util.List;

/** Reads a part of a definitions file that is written as the JSON of an API's request. */
final class ApiMembers {
  private ApiMembers() {}

  /**
   * Sets the members that the element has. A required RoleARN may be left out.
   *
   * @throws IllegalArgumentException with the line of an unknown key or of a wrong type
   */
  static Message read(Element given, Message.Builder shape) {
    List<FieldDescriptor> fields = shape.getDescriptorForType().getFields();
    if (fields.isEmpty() && !given.fields().isEmpty()) {
      throw given.mistake(given.name() + " is not supported");
    }
    given.allowOnly(
        given.name(), fields.stream().map(FieldDescriptor::getJsonName).toArray(String[]::new));
    for (FieldDescriptor field : fields) {
      Element value = given.get(field.getJsonName());
      if (value.isPresent()) {
        set(shape, field, value);
      } else if (field.getJsonName().equals("RoleARN")
          && field.getOptions().getExtension(WireProto.constraint).getRequired()) {
        shape.setField(field, DeliveryStreamSetup.ANY_ROLE);
      }
    }
    return shape.build();
  }

  static void set(Message.Builder shape, FieldDescriptor field, Element value) {
    if (field.isMapField()) {
      List<FieldDescriptor> parts = field.getMessageType().getFields();
      value
          .texts()
          .forEach((key, text) ->
              shape.addRepeatedField(
                  field,
                  shape
                      .newBuilderForField(field)
                      .setField(parts.getFirst(), key)
                      .setField(parts.getLast(), text)
                      .build()));
    } else if (field.isRepeated()) {
      value.items().forEach(each -> shape.addRepeatedField(field, single(shape, field, each)));
    } else {
      shape.setField(field, single(shape, field, value));
    }
  }

  private static Object single(Message.Builder shape, FieldDescriptor field, Element value) {
    return switch (field.getJavaType()) {
      case MESSAGE -> read(value, shape.newBuilderForField(field));
      case INT -> value.number();
      case BOOLEAN -> value.isTrue();
      default -> value.text();
    };
  }
}
