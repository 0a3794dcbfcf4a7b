package io.gramme.soak.check;

import static io.gramme.soak.check.SmallHistory.delete;
import static io.gramme.soak.check.SmallHistory.of;
import static io.gramme.soak.check.SmallHistory.put;
import static io.gramme.soak.check.SmallHistory.values;
import static io.gramme.soak.check.Violation.Type.LOST;
import static io.gramme.soak.check.Violation.Type.NEVER_WRITTEN;
import static io.gramme.soak.check.Violation.Type.RETURNED;
import static io.gramme.soak.check.Violation.Type.TWICE;
import static io.gramme.soak.history.Change.add;
import static io.gramme.soak.history.Change.remove;
import static io.gramme.soak.history.Key.Kind.MAP;
import static io.gramme.soak.history.Key.Kind.SET;
import static io.gramme.soak.history.Key.Kind.SIBLINGS;
import static io.gramme.soak.history.Outcome.FAILED;
import static io.gramme.soak.history.Outcome.REJECTED;
import static io.gramme.soak.history.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ValueRulesTest {

  @Test
  void acceptsOverwriteAndConcurrentSibling() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"), put("new", "old"))
                .acknowledged(put("other"))
                .audit(values("new", "other"))
                .violations())
        .isEmpty();
  }

  @Test
  void findsLostSibling() {
    assertThat(of(SIBLINGS).acknowledged(put("milk"), put("tea")).audit(values("tea")).violations())
        .containsExactly(LOST);
  }

  @Test
  void findsLossWhenTheReplacingWriteIsMissingToo() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"))
                .write(FAILED, put("new", "old"))
                .audit(values())
                .violations())
        .containsExactly(LOST);
  }

  @Test
  void acceptsFailedWriteWithOrWithoutEffect() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"))
                .write(FAILED, put("new", "old"))
                .audit(values("old"))
                .violations())
        .isEmpty();
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"))
                .write(FAILED, put("new", "old"))
                .audit(values("new"))
                .violations())
        .isEmpty();
  }

  @Test
  void acceptsUnansweredDeleteWithOrWithoutEffect() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"))
                .write(UNKNOWN, delete("old"))
                .audit(values("old"))
                .violations())
        .isEmpty();
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"))
                .write(UNKNOWN, delete("old"))
                .audit(values())
                .violations())
        .isEmpty();
  }

  @Test
  void findsLossWhenTheDeleteWasNotSent() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"))
                .write(REJECTED, delete("old"))
                .audit(values())
                .violations())
        .containsExactly(LOST);
  }

  @Test
  void findsOverwrittenValueThatReturnsAsSibling() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"), put("new", "old"))
                .audit(values("old", "new"))
                .violations())
        .containsExactly(RETURNED);
  }

  @Test
  void findsValueBesideItsSuccessorEvenDuringFaults() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("old"))
                .write(UNKNOWN, put("new", "old"))
                .read(values("old", "new"))
                .violations())
        .containsExactly(RETURNED);
  }

  @Test
  void findsValueThatAFailedWriteReplacedIfThatWasRead() {
    assertThat(
            of(SIBLINGS)
                .acknowledged(put("a"))
                .write(FAILED, put("b", "a"))
                .acknowledged(put("c", "b"))
                .audit(values("a", "c"))
                .violations())
        .containsExactly(RETURNED);
  }

  @Test
  void findsDeletedValueThatReturns() {
    assertThat(
            of(SIBLINGS).acknowledged(put("old"), delete("old")).audit(values("old")).violations())
        .containsExactly(RETURNED);
  }

  @Test
  void findsRemovedElementThatReturns() {
    assertThat(of(SET).acknowledged(add("tea"), remove("tea")).audit(values("tea")).violations())
        .containsExactly(RETURNED);
  }

  @Test
  void findsLostElementOfMap() {
    assertThat(
            of(MAP)
                .acknowledged(add("tea"), add("milk"), remove("tea"))
                .audit(values())
                .violations())
        .containsExactly(LOST);
  }

  @Test
  void findsValueThatIsTwoSiblings() {
    assertThat(of(SIBLINGS).acknowledged(put("milk")).read(values("milk", "milk")).violations())
        .containsExactly(TWICE);
  }

  @Test
  void findsValueWithoutWrite() {
    assertThat(of(SIBLINGS).read(values("milk")).violations()).containsExactly(NEVER_WRITTEN);
  }

  @Test
  void findsValueBeforeItsWrite() {
    assertThat(of(SIBLINGS).read(values("milk")).acknowledged(put("milk")).violations())
        .containsExactly(NEVER_WRITTEN);
  }
}
