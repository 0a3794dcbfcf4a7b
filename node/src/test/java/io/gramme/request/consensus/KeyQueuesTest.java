package io.gramme.request.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.patch.PatchKind;
import io.gramme.request.consensus.KeyQueues.Place;
import io.gramme.request.coordination.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyQueuesTest {

  private static final Key CART = Key.of("carts", "ann");
  private static final Key LOCK = Key.of("locks", "ann");
  private static final Duration ANY = Duration.ofSeconds(1);
  private static final long END = Duration.ofSeconds(10).toNanos();

  /** Two requests wait for a key, three for all keys, with 100 bytes. */
  private final KeyQueues queues = new KeyQueues(new ConsensusLimits(ANY, ANY, ANY, 1, 2, 3, 100));

  private final KeyQueues roomy = new KeyQueues(ConsensusLimits.DEFAULT);
  private final List<String> turns = new ArrayList<>();

  @Test
  void givesKeyToOneRequestAfterTheOther() {
    Place first = enter(CART, "first", 0);
    Place second = enter(CART, "second", 0);
    Place third = enter(CART, "third", 0);
    assertThat(List.of(first, second, third)).filteredOn(queues::hasTurn).containsExactly(first);
    queues.leave(first);
    queues.leave(first);
    assertThat(turns).containsExactly("second");
    queues.leave(second);
    queues.leave(third);
    assertThat(turns).containsExactly("second", "third");
    assertThat(queues.hasTurn(enter(CART, "fourth", 0))).isTrue();
  }

  @Test
  void skipsRequestThatLeftWhileItWaited() {
    Place first = enter(CART, "first", 0);
    queues.leave(enter(CART, "second", 100));
    enter(CART, "third", 100);
    queues.leave(first);
    assertThat(turns).containsExactly("third");
  }

  @Test
  void holdsWinnerOnlyIfRivalWaits() {
    Place first = rival("first");
    assertThat(roomy.hold(first)).isFalse();
    roomy.enter(place(CART, "change", 1));
    assertThat(roomy.hold(first)).isFalse();
    rival("second");

    assertThat(roomy.hold(first)).isTrue();
    assertThat(roomy.isHeld(first)).isTrue();
    assertThat(turns).containsExactly("change");
  }

  @Test
  void releasesOneWinnerForEachRequestThatLeavesNoRival() {
    List<Place> all = Stream.of("a", "b", "c", "d", "e").map(this::rival).toList();
    all.subList(0, 3).forEach(roomy::hold);
    roomy.leave(all.get(3));
    assertThat(all).filteredOn(roomy::isHeld).isEqualTo(all.subList(0, 3));

    roomy.leave(all.get(4));
    Place next = rival("f");
    roomy.leave(all.get(0));
    roomy.leave(all.get(1));
    assertThat(all).filteredOn(roomy::isHeld).containsExactly(all.get(2));

    roomy.leave(next);
    assertThat(turns).containsExactly("b", "c", "d", "e", "a", "c");
  }

  @Test
  void limitsRequestsForOneKeyAndForAll() {
    for (int i = 0; i < 3; i++) enter(CART, "", 0);
    assertThat(queues.enter(place(CART, "", 0)))
        .contains(new Refusal.Overloaded("2 requests wait for this key"));
    for (int i = 0; i < 2; i++) enter(LOCK, "", 0);
    assertThat(queues.enter(place(LOCK, "", 0)))
        .contains(new Refusal.Overloaded("3 requests wait for the consensus rounds of their keys"));
    assertThat(queues.hasTurn(enter(Key.of("locks", "bob"), "", 500))).isTrue();
  }

  @Test
  void countsBytesOnlyWhileRequestWaits() {
    Place first = enter(CART, "", 500);
    enter(CART, "", 100);
    assertThat(queues.enter(place(CART, "", 1))).containsInstanceOf(Refusal.Overloaded.class);
    queues.leave(first);
    assertThat(queues.enter(place(CART, "", 100))).isEmpty();
  }

  @Test
  void takesOnlyConfirmedChangesThatMayShare() {
    Place first = confirmed(change(1), END);
    Place unconfirmed = place(CART, "unconfirmed", 1);
    roomy.enter(unconfirmed);
    confirmed(new KeyOperation.Write(Condition.NONE, Value.text("milk")), END);
    confirmed(new KeyOperation.Change(PatchKind.NAME, Blob.EMPTY, Condition.HAS_VALUE, false), END);
    Place last = confirmed(change(1), END);
    assertThat(roomy.takeChanges(first, 0)).containsExactly(last);
    assertThat(List.of(first, unconfirmed, last)).filteredOn(Place::isTaken).containsExactly(last);
    roomy.leave(first);
    assertThat(turns).containsExactly("unconfirmed");
  }

  @Test
  void limitsBatchInChangesAndBytes() {
    Place first = confirmed(change(0), END);
    for (int i = 0; i < 64; i++) confirmed(change(0), END);
    for (int i = 0; i < 3; i++) confirmed(change(400 << 10), END);
    assertThat(roomy.takeChanges(first, 0)).hasSize(63);
    assertThat(roomy.takeChanges(first, 0)).hasSize(3);
  }

  @Test
  void leavesChangeWithMuchMoreTimeToLaterRound() {
    Place hurried = confirmed(change(0), 1_000);
    confirmed(change(0), END);
    Place alike = confirmed(change(0), 2_000);
    assertThat(roomy.takeChanges(hurried, 0)).containsExactly(alike);
  }

  private Place enter(Key key, String name, long bytes) {
    Place place = place(key, name, bytes);
    assertThat(queues.enter(place)).isEmpty();
    return place;
  }

  private Place rival(String name) {
    var write = new KeyOperation.Write(Condition.revisionIn(List.of(7L)), Value.text("milk"));
    Place place = new Place(CART, write, END, () -> turns.add(name));
    assertThat(roomy.enter(place)).isEmpty();
    return place;
  }

  private Place place(Key key, String name, long bytes) {
    return new Place(key, change(bytes), END, () -> turns.add(name));
  }

  private static KeyOperation.Change change(long bytes) {
    return KeyOperation.Change.shared(PatchKind.NAME, Blob.wrap(new byte[(int) bytes]));
  }

  private Place confirmed(KeyOperation operation, long endNanos) {
    Place place = new Place(CART, operation, endNanos, () -> {});
    place.confirm();
    assertThat(roomy.enter(place)).isEmpty();
    return place;
  }
}
