package io.gramme.core.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import java.util.Arrays;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class RingProgressProperties {

  private static final RingId RING = new RingId("0123456789abcdef0123456789abcdef");
  private static final NodeId ANN = new NodeId("ann");

  @Property(tries = 300)
  void mergeIsCommutativeAndIdempotent(@ForAll long a, @ForAll long b, @ForAll long c) {
    RingProgress one = some(a);
    RingProgress two = some(b);
    RingProgress three = some(c);
    assertThat(one.merge(two)).isEqualTo(two.merge(one));
    assertThat(one.merge(two).merge(three)).isEqualTo(one.merge(two.merge(three)));
    assertThat(one.merge(one)).isEqualTo(one);
    assertThat(one.merge(two).includes(one)).isTrue();
    assertThat(one.merge(two).digest()).isEqualTo(two.merge(one).digest());
  }

  @Property(tries = 300)
  void mergeIsUnionOfProgress(@ForAll long a, @ForAll long b) {
    RingProgress one = some(a);
    RingProgress two = some(b);
    RingProgress both = one.merge(two);
    for (int p = 0; p < 4; p++) {
      for (TransferProgress reached : TransferProgress.values()) {
        for (int n = 0; n < 3; n++) {
          NodeId node = new NodeId("n" + n);
          assertThat(both.has(p, node, reached))
              .isEqualTo(one.has(p, node, reached) || two.has(p, node, reached));
        }
      }
    }
    assertThat(one.digest() == two.digest()).isEqualTo(one.equals(two));
  }

  @Property(tries = 300)
  void readsBackEqualProgressAndDetectsDamage(
      @ForAll long seed, @ForAll @IntRange(max = 200) int where, @ForAll byte what) {
    RingProgress progress = some(seed);
    byte[] bytes = bytes(progress);
    assertThat(RingProgress.readFrom(ByteReader.of(bytes))).isEqualTo(progress);
    byte[] cut = Arrays.copyOf(bytes, bytes.length - 1);
    assertThatExceptionOfType(MalformedBytesException.class)
        .isThrownBy(() -> RingProgress.readFrom(ByteReader.of(cut)));
    int at = where % bytes.length;
    boolean changed = bytes[at] != what;
    bytes[at] = what;
    try {
      assertThat(RingProgress.readFrom(ByteReader.of(bytes)).equals(progress)).isEqualTo(!changed);
    } catch (MalformedBytesException refused) {
      assertThat(changed).isTrue();
    }
  }

  @Example
  void ignoresProgressOfAnotherVersion() {
    RingProgress other = RingProgress.none(RingId.NONE).with(1, ANN, TransferProgress.READY);
    RingProgress mine = RingProgress.none(RING);
    assertThat(mine.merge(other)).isSameAs(mine);
    assertThat(mine.includes(RingProgress.none(RingId.NONE))).isFalse();
  }

  @Example
  void progressNeverDecreases() {
    RingProgress complete = RingProgress.none(RING).with(1, ANN, TransferProgress.COMPLETE);
    assertThat(complete.with(1, ANN, TransferProgress.READY)).isSameAs(complete);
    assertThat(complete.has(1, ANN, TransferProgress.READY)).isTrue();
    assertThat(complete.isEmpty()).isFalse();
    assertThat(
            RingProgress.none(RING)
                .with(1, ANN, TransferProgress.READY)
                .has(1, ANN, TransferProgress.COMPLETE))
        .isFalse();
  }

  /** Nodes of different releases must read each other's progress. */
  @Example
  void bytesAreStableAcrossReleases() {
    RingProgress progress =
        RingProgress.none(RING)
            .with(2, new NodeId("b"), TransferProgress.READY)
            .with(2, ANN, TransferProgress.COMPLETE);
    assertThat(bytes(progress))
        .asHexString()
        .isEqualTo("010123456789ABCDEF0123456789ABCDEF01020203616E6E01016200");
  }

  private static RingProgress some(long seed) {
    Random random = new Random(seed);
    RingProgress progress = RingProgress.none(RING);
    for (int i = random.nextInt(8); i > 0; i--) {
      NodeId node = new NodeId("n" + random.nextInt(3));
      progress =
          progress.with(random.nextInt(4), node, TransferProgress.values()[random.nextInt(2)]);
    }
    return progress;
  }

  private static byte[] bytes(RingProgress progress) {
    ByteWriter out = ByteWriter.growing(64);
    progress.writeTo(out);
    return out.toByteArray();
  }
}
