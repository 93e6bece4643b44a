package io.tern.node.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.content.TopicMessage;
import io.tern.state.limits.DeliveryLimits;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The age of a subscription's oldest delivery, against a sorted set. */
class OldestDeliveriesTest {
  private static final long NOW_MILLIS = 1_000;

  @Test
  void knowsTheOldestOfThoseThatFit() {
    OldestDeliveries oldest = new OldestDeliveries();
    TreeSet<Long> model = new TreeSet<>();
    Random random = new Random(1);
    for (int step = 0; step < 20_000; step++) {
      long number = random.nextInt(200);
      if (step / 2_000 % 2 == 0 && random.nextInt(4) > 0) {
        oldest.tried(number, TopicMessage.newBuilder().setPublishedMillis(number).build());
        model.add(number);
        if (model.size() > DeliveryLimits.AGED_DELIVERIES) {
          model.removeLast();
        }
      } else {
        oldest.gone(number);
        model.remove(number);
      }
      assertThat(oldest.ageMillis(NOW_MILLIS))
          .isEqualTo(model.isEmpty() ? 0 : NOW_MILLIS - model.first());
    }
  }
}
