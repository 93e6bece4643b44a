package io.tern.node.health;

/** Why the {@link Watchdog} ends the node. */
public final class NodeStuck extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NodeStuck(Problem problem) {
    super(
        "it is stuck: "
            + problem.text()
            + (problem.symptom().isOfDisk()
                ? ". Check the kernel log and the disk, then start the node again"
                : ". Start the node again, and report the threads above as a bug"));
  }
}
