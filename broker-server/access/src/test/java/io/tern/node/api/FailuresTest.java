package io.tern.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.RaftFailure;
import org.junit.jupiter.api.Test;

class FailuresTest {
  @Test
  void anOutdatedNodeSendsItsCallersElsewhere() {
    assertThat(Failures.told(RaftFailure.outdated()))
        .hasMessage(
            "This node's copy of the catalogue is out of date. Please try again, or use another node.");
  }

  @Test
  void otherCausesOfUnavailabilityAreNotTold() {
    assertThat(Failures.told(RaftFailure.unavailable("Too many calls to that node")))
        .hasMessage("The partition is overloaded at the moment. Please try again.");
  }
}
