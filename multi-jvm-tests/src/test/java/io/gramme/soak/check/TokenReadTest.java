package io.gramme.soak.check;

import static io.gramme.soak.check.SmallHistory.delete;
import static io.gramme.soak.check.SmallHistory.put;
import static io.gramme.soak.check.SmallHistory.values;
import static io.gramme.soak.check.Violation.Type.LOST;
import static io.gramme.soak.check.Violation.Type.NEVER_WRITTEN;
import static io.gramme.soak.check.Violation.Type.OLDER_THAN_TOKEN;
import static io.gramme.soak.history.Key.Kind.LAST_WRITE_WINS;
import static io.gramme.soak.history.Key.Kind.SIBLINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import org.junit.jupiter.api.Test;

class TokenReadTest {

  private final SmallHistory siblings = new SmallHistory(SIBLINGS, 3, Key.Quorum.ONE);
  private final SmallHistory lastWrite = new SmallHistory(LAST_WRITE_WINS, 3, Key.Quorum.ONE);

  @Test
  void acceptsReadThatMissesOnlyOtherWrites() {
    siblings.acknowledged(put("a"), put("b")).keepToken().acknowledged(put("c", "b"));
    assertThat(siblings.readAfter(values("b")).violations()).isEmpty();
  }

  @Test
  void acceptsWriteThatReplacesThatOfTheToken() {
    siblings.acknowledged(put("a")).keepToken().write(Outcome.FAILED, put("b", "a"));
    assertThat(siblings.readAfter(values("b")).violations()).isEmpty();
  }

  @Test
  void findsSiblingInPlaceOfTheWrite() {
    siblings.acknowledged(put("a")).keepToken().acknowledged(put("b"));
    assertThat(siblings.readAfter(values("b")).violations()).containsExactly(OLDER_THAN_TOKEN);
  }

  @Test
  void findsValueAfterItsDelete() {
    siblings.acknowledged(put("a"), delete("a")).keepToken();
    assertThat(siblings.readAfter(values("a")).violations()).containsExactly(OLDER_THAN_TOKEN);
  }

  @Test
  void findsAbsenceEvenAfterLostDisk() {
    lastWrite.acknowledged(put("a")).keepToken().lostDisk();
    assertThat(lastWrite.readAfter(values()).violations()).containsExactly(OLDER_THAN_TOKEN);
  }

  @Test
  void acceptsLaterWinnerAndFindsEarlierOne() {
    lastWrite.acknowledged(put("a")).after(100).acknowledged(put("b")).keepToken();
    assertThat(lastWrite.acknowledged(put("c")).readAfter(values("c")).violations()).isEmpty();
    assertThat(lastWrite.readAfter(values("a")).violations()).containsExactly(OLDER_THAN_TOKEN);
  }

  @Test
  void findsReadThatGoesBackBehindTheTokenOfARead() {
    siblings.acknowledged(put("a")).keepToken().acknowledged(put("b", "a"));
    siblings.readAfter(values("b")).keepToken();
    assertThat(siblings.readAfter(values("a")).violations()).containsExactly(OLDER_THAN_TOKEN);
  }

  @Test
  void appliesTheRulesOfAllReads() {
    siblings.acknowledged(put("a")).keepToken();
    assertThat(siblings.readAfter(values("a", "b")).violations()).containsExactly(NEVER_WRITTEN);
  }

  @Test
  void excusesLossOfWriteToOneReplicaOnlyByLostDisk() {
    assertThat(siblings.acknowledged(put("a")).lostDisk().audit(values()).violations()).isEmpty();
    assertThat(lastWrite.acknowledged(put("a")).audit(values()).violations()).containsExactly(LOST);
  }
}
