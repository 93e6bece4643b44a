package io.tern.node;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.edge.ControlPages;
import io.tern.node.edge.HealthPages;
import io.tern.node.grpc.GrpcEndpoint;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.testmode.TestClock;
import io.tern.node.testmode.TestControl;
import io.tern.state.FeatureLevel;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wires the test mode into a {@link TernNode}. Without {@code --test-mode} it adds nothing. */
final class NodeTestMode {
  private final TernConfig config;
  private final WallClock real;
  private final @Nullable TestClock clock;
  private final PartitionRouter router;
  private final CatalogueMirror mirror;

  NodeTestMode(TernConfig config, WallClock real, PartitionRouter router, CatalogueMirror mirror) {
    this.config = config;
    this.real = real;
    this.clock = config.testMode() ? new TestClock(real) : null;
    this.router = router;
    this.mirror = mirror;
  }

  /** The clock of services and leaders. */
  WallClock clock() {
    return clock == null ? real : clock;
  }

  /**
   * In test mode, waits until no first request of a test can meet a node that is still starting.
   */
  void awaitReady(Supplier<HealthPages.Health> health) throws InterruptedException {
    if (clock == null) {
      return;
    }
    while (!health.get().ready() || mirror.cluster().logic() < FeatureLevel.newest()) {
      TimeUnit.MILLISECONDS.sleep(2);
    }
  }

  /** Makes the control calls, and puts the operations behind their gate; null without the mode. */
  @Nullable ControlPages control(Services services, GrpcEndpoint.Apis apis, Runnable definitions) {
    if (clock == null) {
      return null;
    }
    TestControl control =
        new TestControl(
            new TestControl.Parts(
                clock,
                router,
                mirror,
                services.all(),
                services.codec(),
                apis.sqs().peeking(),
                services.sns().captured(),
                definitions));
    apis.operations().behind(control.gate());
    return new ControlPages(config, apis.authenticator(), control);
  }
}
