package io.tern.support.rpc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Converts between the requests and answers of an API that describe the same resource. */
public final class SameFields {
  private record Types(Descriptor from, Descriptor to) {}

  private record Pair(FieldDescriptor from, FieldDescriptor to) {}

  private static final Map<Types, List<Pair>> PAIRS = new ConcurrentHashMap<>();

  private SameFields() {}

  /** Sets the members that have the same name and type in both messages. */
  public static <B extends Message.Builder> B copy(Message from, B to) {
    Types types = new Types(from.getDescriptorForType(), to.getDescriptorForType());
    for (Pair pair : PAIRS.computeIfAbsent(types, SameFields::pairs)) {
      FieldDescriptor field = pair.from();
      if (field.isRepeated() ? from.getRepeatedFieldCount(field) > 0 : from.hasField(field)) {
        to.setField(pair.to(), from.getField(field));
      }
    }
    return to;
  }

  private static List<Pair> pairs(Types types) {
    List<Pair> pairs = new ArrayList<>();
    for (FieldDescriptor field : types.from().getFields()) {
      FieldDescriptor same = types.to().findFieldByName(field.getName());
      if (same != null
          && same.getJavaType() == field.getJavaType()
          && (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
              || field.getMessageType().equals(same.getMessageType()))) {
        pairs.add(new Pair(field, same));
      }
    }
    return List.copyOf(pairs);
  }
}
