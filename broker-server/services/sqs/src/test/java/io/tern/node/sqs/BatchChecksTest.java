package io.tern.node.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.sqs.BatchResultErrorEntry;
import io.tern.protocols.TernException;
import org.junit.jupiter.api.Test;

class BatchChecksTest {
  @Test
  void anEmptyBodyIsReportedAsByAws() {
    BatchResultErrorEntry entry =
        BatchChecks.failed("a", new TernException(BatchChecks.EMPTY_BODY));

    assertThat(entry.getCode()).isEqualTo("EmptyValue");
    assertThat(entry.getMessage()).isEqualTo("The request must contain the parameter MessageBody.");
    assertThat(entry.getSenderFault()).isTrue();
  }
}
