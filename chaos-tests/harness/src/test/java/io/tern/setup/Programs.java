package io.tern.setup;

import io.tern.chaos.container.Shell;
import java.io.File;
import java.nio.file.Path;

/** The programs that {@code clients/programs.sh} chooses from the PATH, once for each JVM. */
public final class Programs {
  private static final Path FOLDER =
      Path.of(Shell.run("clients/programs.sh").lines().toList().getLast());

  private Programs() {}

  /** A Python that has boto3, Celery and pytest. */
  public static String python() {
    return FOLDER.resolve("python3").toString();
  }

  /** Version 2 of the AWS CLI. */
  public static String aws() {
    return FOLDER.resolve("aws").toString();
  }

  public static String nginx() {
    return FOLDER.resolve("nginx").toString();
  }

  /** The PATH for a script that calls these programs by name. */
  public static String path() {
    return FOLDER + File.pathSeparator + System.getenv("PATH");
  }
}
