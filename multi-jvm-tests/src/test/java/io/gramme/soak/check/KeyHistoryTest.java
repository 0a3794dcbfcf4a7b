package io.gramme.soak.check;

import static io.gramme.soak.check.SmallHistory.delete;
import static io.gramme.soak.check.SmallHistory.of;
import static io.gramme.soak.check.SmallHistory.put;
import static io.gramme.soak.check.SmallHistory.values;
import static io.gramme.soak.check.Violation.Type.DIVERGED;
import static io.gramme.soak.check.Violation.Type.INVALID_RESPONSE;
import static io.gramme.soak.check.Violation.Type.LOST;
import static io.gramme.soak.check.Violation.Type.RETURNED;
import static io.gramme.soak.check.Violation.Type.UNREADABLE;
import static io.gramme.soak.history.Key.Kind.SIBLINGS;
import static io.gramme.soak.history.Key.Quorum.SLOPPY;
import static io.gramme.soak.history.Key.Quorum.STRICT;
import static io.gramme.soak.history.Outcome.FAILED;
import static io.gramme.soak.history.Outcome.INVALID;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyHistoryTest {

  @Test
  void acceptsStaleReadsWithSloppyQuorum() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"), put("new", "old"))
                .read(values("old"))
                .read(values())
                .audit(values("new"))
                .violations())
        .isEmpty();
  }

  @Test
  void findsStaleReadWithStrictQuorum() {
    assertThat(
            new SmallHistory(SIBLINGS, 3, STRICT)
                .acknowledged(put("old"), put("new", "old"))
                .read(values("old"))
                .audit(values("new"))
                .violations())
        .containsExactly(LOST, RETURNED);
  }

  @Test
  void acceptsStrictReadThatOverlapsTheWrite() {
    assertThat(
            new SmallHistory(SIBLINGS, 3, STRICT)
                .acknowledged(put("old"), put("new", "old"))
                .after(-1)
                .read(values("old"))
                .violations())
        .isEmpty();
  }

  @Test
  void acceptsStaleStrictReadAfterLostDisk() {
    assertThat(
            new SmallHistory(SIBLINGS, 3, STRICT)
                .acknowledged(put("old"), put("new", "old"))
                .lostDisk()
                .read(values("old"))
                .violations())
        .isEmpty();
  }

  @Test
  void findsLossAfterLostDiskWithThreeReplicas() {
    assertThat(of(SIBLINGS).acknowledged(put("a")).lostDisk().audit(values()).violations())
        .containsExactly(LOST);
  }

  @Test
  void acceptsLossAfterLostDiskWithOneReplica() {
    assertThat(
            new SmallHistory(SIBLINGS, 1, SLOPPY)
                .acknowledged(put("a"))
                .lostDisk()
                .audit(values())
                .violations())
        .isEmpty();
  }

  @Test
  void findsLossWithOneReplicaBeforeTheDiskIsLost() {
    assertThat(
            new SmallHistory(SIBLINGS, 1, SLOPPY)
                .acknowledged(put("a"))
                .audit(values())
                .lostDisk()
                .violations())
        .containsExactly(LOST);
  }

  @Test
  void findsLossWithOneReplicaOfWriteAfterLostDisk() {
    assertThat(
            new SmallHistory(SIBLINGS, 1, SLOPPY)
                .lostDisk()
                .acknowledged(put("a"))
                .audit(values())
                .violations())
        .containsExactly(LOST);
  }

  @Test
  void findsValueThatReturnsAfterTheFirstAudit() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("a"), delete("a"))
                .audit(values())
                .audit(values("a"))
                .violations())
        .containsExactly(RETURNED);
  }

  @Test
  void findsReplicasThatDiffer() {
    assertThat(of(SIBLINGS).audit(Map.of(1, "a1", 2, "b2"), Map.of()).violations())
        .containsExactly(DIVERGED);
  }

  @Test
  void findsNodesThatDiffer() {
    assertThat(
            of(SIBLINGS)
                .write(FAILED, put("a"))
                .audit(Map.of(1, "a1"), Map.of(1, values(), 2, values("a")))
                .violations())
        .containsExactly(DIVERGED);
  }

  @Test
  void findsKeyThatNoNodeReturns() {
    assertThat(of(SIBLINGS).audit(Map.of(1, "a1"), Map.of()).violations())
        .containsExactly(UNREADABLE);
  }

  @Test
  void findsInvalidResponse() {
    assertThat(of(SIBLINGS).write(INVALID, put("a")).violations())
        .containsExactly(INVALID_RESPONSE);
  }
}
