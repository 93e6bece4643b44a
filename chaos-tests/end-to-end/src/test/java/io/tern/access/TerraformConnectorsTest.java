package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * OpenTofu creates, changes and destroys delivery streams and the mappings of a queue and a stream,
 * in three nodes that require authentication. After each step, its plan is empty.
 */
@Tag("clients")
class TerraformConnectorsTest {
  private static final String CHANGED = "-var=changed=true";

  @Test
  void deliveryStreamsAndMappingsDoNotDrift() throws Exception {
    OpenTofu.install();
    try (ClosedNode node = new ClosedNode("terraform-connectors", 3)) {
      List<String> actions =
          List.of("iam:*", "sqs:*", "sns:*", "kinesis:*", "firehose:*", "lambda:*");
      OpenTofu stack = new OpenTofu("connectors", node.user(A, "deployer", "*", actions));
      node.owner.call("sqs CreateQueue", "QueueName=connectors-jobs").done();

      stack.apply();
      assertThat(node.tern("firehose", "list")).contains("readings", "failures", "logs");
      assertThat(node.tern("mapping", "list"))
          .contains("connectors-jobs", "readings")
          .doesNotContainIgnoringCase("disabled");

      stack.apply(CHANGED);
      assertThat(node.tern("mapping", "list")).containsIgnoringCase("disabled");

      stack.destroy(CHANGED);
      assertThat(node.tern("firehose", "list") + node.tern("mapping", "list"))
          .doesNotContain("readings", "failures", "logs", "connectors-jobs");
    }
  }
}
