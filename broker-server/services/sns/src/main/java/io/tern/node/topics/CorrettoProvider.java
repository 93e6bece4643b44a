package io.tern.node.topics;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Amazon Corretto Crypto Provider, whose native RSA is faster than the JDK's. Its jars for
 * different processors contain files of the same names, so they are resources, and the right one
 * gets a class loader of its own. It is not registered, so nothing else uses it.
 */
final class CorrettoProvider {
  private static final Logger LOG = LoggerFactory.getLogger(CorrettoProvider.class);
  private static final String CLASS =
      "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";

  /** A process can load a native library only once. */
  private static final Supplier<Optional<Provider>> LOADED =
      Suppliers.memoize(CorrettoProvider::load)::get;

  private CorrettoProvider() {}

  /** Empty where it cannot run. The first call unpacks and tests it, and so it blocks. */
  static Optional<Provider> get() {
    return LOADED.get();
  }

  private static Optional<Provider> load() {
    String platform = System.getProperty("os.name") + "-" + System.getProperty("os.arch");
    URL jar = CorrettoProvider.class.getResource("/corretto/" + platform + ".jar");
    if (jar == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(open(jar));
    } catch (IOException | ReflectiveOperationException | LinkageError e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      LOG.warn("notifications are signed by the JDK, which is slower cause={}", cause.toString());
      return Optional.empty();
    }
  }

  /** The class loader keeps the copy open for the life of the process. */
  private static Provider open(URL jar) throws IOException, ReflectiveOperationException {
    Path copy = Files.createTempFile("tern-corretto", ".jar");
    try {
      try (InputStream in = jar.openStream();
          OutputStream out = Files.newOutputStream(copy)) {
        in.transferTo(out);
      }
      ClassLoader loader =
          new URLClassLoader(
              new URL[] {copy.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
      Class<?> type = Class.forName(CLASS, true, loader);
      Provider provider = (Provider) type.getField("INSTANCE").get(null);
      type.getMethod("assertHealthy").invoke(provider);
      return provider;
    } finally {
      Files.delete(copy);
    }
  }
}
