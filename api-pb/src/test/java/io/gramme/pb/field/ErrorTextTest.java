package io.gramme.pb.field;

import static io.gramme.api.metrics.RequestOutcome.CONFLICT;
import static io.gramme.api.metrics.RequestOutcome.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.quorum.Requirement;
import io.gramme.pb.exchange.Reply;
import io.gramme.request.coordination.Refusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorTextTest {

  @ParameterizedTest
  @CsvSource({"R,r", "PR,pr", "W,w", "DW,dw", "PW,pw", "NODE_CONFIRMS,node_confirms"})
  void namesRequiredReplicasFirst(Requirement requirement, String name) {
    assertThat(new ErrorText(new Refusal.Unsatisfied(requirement, 1, 2)).reply())
        .isEqualTo(Reply.error("{" + name + "_val_unsatisfied,2,1}", UNAVAILABLE));
  }

  @Test
  void returnsExactTextsOfRiak() {
    assertThat(new ErrorText(new Refusal.TimedOut()).text()).isEqualTo("timeout");
    assertThat(new ErrorText(new Refusal.Overloaded("queue")).reply()).isEqualTo(Reply.OVERLOAD);
    assertThat(new ErrorText(new Refusal.NotReady("starting")).reply()).isEqualTo(Reply.OVERLOAD);
  }

  @Test
  void returnsSentenceOfHttpForOtherRefusals() {
    ErrorText error = new ErrorText(new Refusal.TooManySiblings(100));
    assertThat(error.text()).startsWith("the key has 100 siblings").doesNotContain("\n");
    assertThat(error.reply().outcome()).isEqualTo(CONFLICT);
  }

  @Test
  void doesNotAdviseRetryOfIncrementThatMayBeApplied() {
    assertThat(new ErrorText(new Refusal.RingChanged()).replyToIncrement())
        .isEqualTo(
            Reply.error(
                "the increment may have been applied; read the value before you retry",
                UNAVAILABLE));
  }
}
