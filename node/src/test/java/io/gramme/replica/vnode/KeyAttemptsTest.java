package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.FailingKeys;
import io.gramme.platform.stats.FailingKeys.Failure;
import io.gramme.platform.stats.FailingKeys.Series;
import io.gramme.platform.stats.FailingKeys.Work;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyAttemptsTest {

  private static final NodeId BOB = new NodeId("bob");
  private static final Key CART = Key.of("carts", "ann");

  private final KeyAttempts attempts = new KeyAttempts();
  private final FailingKeys failing = new FailingKeys();
  private long passes;

  @Test
  void namesKeyFromThirdPassWithoutTimelyResponseUntilItIsStored() {
    pass();
    pass(new Refused(1, BOB, Reason.DEADLINE_PASSED));
    assertThat(failing.repeated()).isEmpty();
    pass();
    assertThat(failing.repeated())
        .containsExactly(new Series(Work.HINTS, new Failure(CART, BOB, false), 3, 1));
    pass(new Stored(1, BOB));
    assertThat(failing.repeated()).isEmpty();
  }

  @Test
  void namesKeyForDamagedRecordButNotForFullDisk() {
    for (int i = 0; i < 3; i++) pass(new Refused(1, BOB, Reason.DISK_FULL));
    assertThat(failing.repeated()).isEmpty();
    for (int i = 0; i < 3; i++) pass(new Refused(1, BOB, Reason.RECORD_DAMAGED));
    assertThat(failing.repeated())
        .extracting(Series::failure)
        .containsExactly(new Failure(CART, BOB, true));
  }

  /** The first refusal ends a pass, before the responses for its other keys arrive. */
  @Test
  void namesNoOpenKeyOfPassThatHasMetFaultOfNode() {
    for (int i = 0; i < 3; i++) pass(new Refused(2, BOB, Reason.DISK_FULL));
    assertThat(failing.repeated()).isEmpty();
    for (int i = 0; i < 3; i++) pass();
    assertThat(failing.repeated()).hasSize(1);
  }

  private void pass(Reply... replies) {
    attempts.onSent(1, CART, BOB);
    List.of(replies).forEach(attempts::onReply);
    failing.onPass(Work.HINTS, BOB, attempts.end(), ++passes);
  }
}
