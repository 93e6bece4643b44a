package io.tern.node.raft.workarounds;

import java.lang.reflect.Field;

/** Reads the private fields for which Ratis and its copy of gRPC have no API. */
final class RatisInternals {
  private RatisInternals() {}

  static Object field(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("This version of Ratis has no field " + name, changed);
    }
  }
}
