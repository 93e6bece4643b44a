package io.tern.support.rpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;

/** Converts between the requests and answers of an API that describe the same resource. */
public final class SameFields {
  private SameFields() {}

  /** Sets the members that have the same name and type in both messages. */
  public static <B extends Message.Builder> B copy(Message from, B to) {
    from.getAllFields()
        .forEach((field, value) -> {
          FieldDescriptor same = to.getDescriptorForType().findFieldByName(field.getName());
          if (same != null
              && (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                  || field.getMessageType().equals(same.getMessageType()))) {
            to.setField(same, value);
          }
        });
    return to;
  }
}
