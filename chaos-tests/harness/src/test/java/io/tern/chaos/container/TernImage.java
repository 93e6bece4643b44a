package io.tern.chaos.container;

import io.tern.setup.Checkout;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The image of a node, built from the Dockerfile that is shipped; once in each JVM. */
public final class TernImage {
  private static final Duration BUILT_WITHIN = Duration.ofMinutes(10);

  /** Another for each checkout, so that none runs what another one built. */
  private static final String NAME =
      "tern-chaos:" + Integer.toHexString(Checkout.ROOT.toString().hashCode());

  /** Tests do not wait for a training under load, unless their environment asks for one. */
  private static final String TRAINING = "TRAINING_SECONDS";

  private TernImage() {}

  /**
   * Its name. The first call builds it of the jar that the build made, unless the property {@code
   * chaos.image} names one that exists.
   */
  public static String name() {
    String given = System.getProperty("chaos.image", "");
    return given.isBlank() ? Built.IMAGE : given;
  }

  /** Loaded, and so built, when the name is first asked for. */
  private static final class Built {
    static final String IMAGE = build();

    private static String build() {
      Shell.run(
          BUILT_WITHIN,
          Map.of(
              "JAVA_HOME",
              System.getProperty("java.home"),
              TRAINING,
              System.getenv().getOrDefault(TRAINING, "0")),
          List.of(Checkout.ROOT.resolve("deploy/image/build.sh").toString(), NAME));
      return NAME;
    }
  }
}
