package io.tern.access;

import java.io.IOException;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

/**
 * Gives the classes of one run, which come one after the other, the same {@link ClosedNode}: a
 * start takes longer than their cases. Which classes share a JVM differs from run to run, so a test
 * must neither rely on what another class created nor assume that the node is otherwise idle.
 */
final class SharedNode extends TypeBasedParameterResolver<ClosedNode> {
  @Override
  public ClosedNode resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.GLOBAL)
        .computeIfAbsent(ClosedNode.class, _ -> start(), ClosedNode.class);
  }

  private static ClosedNode start() {
    try {
      return new ClosedNode("rights");
    } catch (IOException | GeneralSecurityException failure) {
      throw new AssertionError(failure);
    }
  }
}
