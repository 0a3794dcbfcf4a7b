package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.address;
import static io.gramme.cluster.ringstate.Nodes.addresses;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.AddressBook.Accepted;
import io.gramme.cluster.ringstate.AddressBook.Moved;
import io.gramme.cluster.ringstate.AddressBook.Stale;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class AddressBookTest {

  private static final AddressBook KNOWN = AddressBook.EMPTY.with(BOB, address(BOB, 17));

  @Test
  void acceptsLaterStartAtSameAddressAndUnknownNode() {
    assertThat(KNOWN.checkIdentity(descriptor(BOB, 17))).isEqualTo(new Accepted());
    assertThat(KNOWN.checkIdentity(descriptor(BOB, 18))).isEqualTo(new Accepted());
    assertThat(KNOWN.checkIdentity(descriptor(CAT, 1))).isEqualTo(new Accepted());
  }

  @Test
  void laterStartWithOtherAddressOrDiskHasMoved() {
    Moved moved = new Moved(address(BOB, 17));
    assertThat(KNOWN.checkIdentity(bob("elsewhere:1", "disk-of-bob", 18))).isEqualTo(moved);
    assertThat(KNOWN.checkIdentity(bob("bob:8098", "a new disk", 18))).isEqualTo(moved);
  }

  @Test
  void earlierStartIsStaleAndSameStartElsewhereToo() {
    assertThat(KNOWN.checkIdentity(descriptor(BOB, 16))).isInstanceOf(Stale.class);
    assertThat(KNOWN.checkIdentity(bob("elsewhere:1", "disk-of-bob", 17)))
        .isInstanceOf(Stale.class);
  }

  /** A node whose disk was wiped answers at the address of its earlier start. */
  @Test
  void onlyKnownStartPreventsNewNode() {
    Moved moved = new Moved(address(BOB, 17));
    NodeDescriptor newcomer = bob("bob:8098", "a new disk", 18);
    assertThat(moved.isStillRunning(newcomer, answer("disk-of-bob", 17))).isTrue();
    assertThat(moved.isStillRunning(newcomer, answer("a new disk", 18))).isFalse();
  }

  @Property(tries = 200)
  void mergeIsCommutativeAndEqualBooksHaveEqualDigests(@ForAll long seed) {
    Random random = new Random(seed);
    AddressBook one = any(random);
    AddressBook other = any(random);
    AddressBook third = any(random);
    assertThat(one.merge(other)).isEqualTo(other.merge(one));
    assertThat(one.merge(other).merge(third)).isEqualTo(one.merge(other.merge(third)));
    assertThat(one.merge(one)).isEqualTo(one);
    assertThat(one.digest() == other.digest()).isEqualTo(one.equals(other));
  }

  private static AddressBook any(Random random) {
    AddressBook book = addresses(ANN);
    for (int i = random.nextInt(4); i > 0; i--) {
      NodeDescriptor each =
          bob("place" + random.nextInt(2) + ":1", "disk" + random.nextInt(2), random.nextInt(3));
      book = book.with(random.nextBoolean() ? BOB : CAT, each.address());
    }
    return book;
  }

  private static NodeDescriptor bob(String http, String directory, long startCount) {
    return new NodeDescriptor(BOB, 100, "", http, directory, startCount);
  }

  private static ProbeAnswer answer(String directory, long startCount) {
    return new ProbeAnswer(
        BOB,
        startCount,
        "",
        "",
        0,
        "bob:8098",
        directory,
        1,
        RingIdentity.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }
}
