package io.tern.example;

import io.tern.node.Main;
import io.tern.node.service.Service;
import io.tern.proto.example.CounterGrpc;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The shipped server with {@link CounterService} added. */
public final class ExampleNode {
  private ExampleNode() {}

  public static void main(String[] arguments) {
    Service.Factory service =
        Boolean.getBoolean("tern.plantedOmissions") ? PlantedOmissions::new : CounterService::new;
    Main.run(arguments, List.of(service));
  }

  /** Changes the command line of a node so that it starts here. */
  public static List<String> insteadOfTheJar(List<String> line) {
    List<String> changed = new ArrayList<>(line);
    int jar = line.indexOf("-jar");
    String classPath =
        String.join(
            File.pathSeparator,
            line.get(jar + 1),
            origin(ExampleNode.class),
            origin(CounterGrpc.class));
    changed.subList(jar, jar + 2).clear();
    changed.addAll(jar, List.of("-cp", classPath, ExampleNode.class.getName()));
    return changed;
  }

  private static String origin(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()))
        .toString();
  }
}
