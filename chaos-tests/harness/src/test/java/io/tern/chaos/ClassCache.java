package io.tern.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The classes that a cluster loads under a short load, kept as in the image that is shipped, so
 * that no node of a test loads them again. Made once for each build; for {@link ServerCommand}.
 */
final class ClassCache {
  private static final long MADE_WITHIN_SECONDS = 300;
  private static final int PORTS = 5;

  private ClassCache() {}

  /** The cache's file. A server that cannot be trained would not start in a test either. */
  static synchronized Path of(ServerCommand command) {
    Path cache = command.jar().resolveSibling("tern-tests.aot");
    // Tests of another process may want it at the same time.
    try (Turn _ = Turn.await(cache.resolveSibling("tern.aot.lock"))) {
      if (!Files.exists(cache) || isOlder(cache, command.jar())) {
        make(command, cache);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
    return cache;
  }

  private static boolean isOlder(Path cache, Path jar) throws IOException {
    try (Stream<Path> libraries = Files.list(jar.resolveSibling("lib"))) {
      return Stream.concat(Stream.of(jar), libraries)
          .anyMatch(each -> each.toFile().lastModified() > cache.toFile().lastModified());
    }
  }

  private static void make(ServerCommand command, Path cache)
      throws IOException, InterruptedException {
    Path data = Files.createTempDirectory("tern-training");
    Path made = data.resolve("tern.aot");
    List<Integer> ports = FreePorts.find(PORTS);
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(command.jvmFlags());
    // The nodes of tests have no use for profiles.
    line.addAll(List.of("-XX:-AOTRecordTraining", "-XX:TieredStopAtLevel=1", "-Xmx1g"));
    line.addAll(List.of("-XX:AOTCacheOutput=" + made, "-jar", command.jar().toString(), "serve"));
    line.addAll(List.of("--data", data.resolve("data").toString(), "--stop-when-ready"));
    line.addAll(
        List.of("--port", ports.get(0).toString(), "--admin-port", ports.get(1).toString()));
    line.addAll(
        List.of("--peer-port", ports.get(2).toString(), "--raft-port", ports.get(3).toString()));
    line.addAll(List.of("--grpc-port", ports.get(4).toString()));
    line.add("--training-seconds=1");
    Process process =
        new ProcessBuilder(line)
            .redirectErrorStream(true)
            .redirectOutput(data.resolve("training.log").toFile())
            .start();
    if (!process.waitFor(MADE_WITHIN_SECONDS, TimeUnit.SECONDS)) {
      Files.write(data.resolve("threads.txt"), ServerMemory.jcmd(process.pid(), "Thread.print"));
      process.destroyForcibly();
    }
    if (!Files.exists(made)) {
      throw new IllegalStateException("no class cache; see the files in " + data);
    }
    Path whole = cache.resolveSibling("tern.aot." + ProcessHandle.current().pid());
    Files.copy(made, whole, StandardCopyOption.REPLACE_EXISTING);
    Files.move(whole, cache, StandardCopyOption.ATOMIC_MOVE);
    FileTrees.delete(data);
  }
}
