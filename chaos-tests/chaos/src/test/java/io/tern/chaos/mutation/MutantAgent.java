package io.tern.chaos.mutation;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Runs inside a node before its main class: where the agent's jar has a class of the same name, it
 * takes the place of the product's. Uses nothing but the JDK.
 */
public final class MutantAgent implements ClassFileTransformer {
  /** Where in the jar the mutants are. */
  static final String FOLDER = "mutants/";

  private final Map<String, byte[]> mutants;

  private MutantAgent(Map<String, byte[]> mutants) {
    this.mutants = mutants;
  }

  public static void premain(@Nullable String unused, Instrumentation instrumentation)
      throws IOException, URISyntaxException {
    Path self =
        Path.of(MutantAgent.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Map<String, byte[]> mutants = new HashMap<>();
    try (JarFile jar = new JarFile(self.toFile())) {
      for (JarEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().startsWith(FOLDER) && entry.getName().endsWith(".class")) {
          String name = entry.getName().substring(FOLDER.length());
          try (InputStream bytes = jar.getInputStream(entry)) {
            mutants.put(name.substring(0, name.length() - ".class".length()), bytes.readAllBytes());
          }
        }
      }
    }
    instrumentation.addTransformer(new MutantAgent(mutants));
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] original) {
    byte[] mutant = name == null ? null : mutants.get(name);
    if (mutant != null) {
      System.err.println("MUTANT " + name);
    }
    return mutant;
  }
}
