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

class TransferMarksProperties {

  private static final RingId RING = new RingId("0123456789abcdef0123456789abcdef");
  private static final NodeId ANN = new NodeId("ann");

  @Property(tries = 300)
  void mergeIsCommutativeAndIdempotent(@ForAll long a, @ForAll long b, @ForAll long c) {
    TransferMarks one = some(a);
    TransferMarks two = some(b);
    TransferMarks three = some(c);
    assertThat(one.merge(two)).isEqualTo(two.merge(one));
    assertThat(one.merge(two).merge(three)).isEqualTo(one.merge(two.merge(three)));
    assertThat(one.merge(one)).isEqualTo(one);
    assertThat(one.merge(two).includes(one)).isTrue();
    assertThat(one.merge(two).digest()).isEqualTo(two.merge(one).digest());
  }

  @Property(tries = 300)
  void mergeIsUnionOfMarks(@ForAll long a, @ForAll long b) {
    TransferMarks one = some(a);
    TransferMarks two = some(b);
    TransferMarks both = one.merge(two);
    for (int p = 0; p < 4; p++) {
      for (TransferMark mark : TransferMark.values()) {
        for (int n = 0; n < 3; n++) {
          NodeId node = new NodeId("n" + n);
          assertThat(both.has(p, node, mark))
              .isEqualTo(one.has(p, node, mark) || two.has(p, node, mark));
        }
      }
    }
    assertThat(one.digest() == two.digest()).isEqualTo(one.equals(two));
  }

  @Property(tries = 300)
  void readsBackEqualMarksAndDetectsDamage(
      @ForAll long seed, @ForAll @IntRange(max = 200) int where, @ForAll byte what) {
    TransferMarks marks = some(seed);
    byte[] bytes = bytes(marks);
    assertThat(TransferMarks.readFrom(ByteReader.of(bytes))).isEqualTo(marks);
    byte[] cut = Arrays.copyOf(bytes, bytes.length - 1);
    assertThatExceptionOfType(MalformedBytesException.class)
        .isThrownBy(() -> TransferMarks.readFrom(ByteReader.of(cut)));
    int at = where % bytes.length;
    boolean changed = bytes[at] != what;
    bytes[at] = what;
    try {
      assertThat(TransferMarks.readFrom(ByteReader.of(bytes)).equals(marks)).isEqualTo(!changed);
    } catch (MalformedBytesException refused) {
      assertThat(changed).isTrue();
    }
  }

  @Example
  void ignoresMarksOfAnotherVersion() {
    TransferMarks other = TransferMarks.none(RingId.NONE).with(1, ANN, TransferMark.READY);
    TransferMarks mine = TransferMarks.none(RING);
    assertThat(mine.merge(other)).isSameAs(mine);
    assertThat(mine.includes(TransferMarks.none(RingId.NONE))).isFalse();
  }

  @Example
  void markNeverDecreases() {
    TransferMarks complete = TransferMarks.none(RING).with(1, ANN, TransferMark.COMPLETE);
    assertThat(complete.with(1, ANN, TransferMark.READY)).isSameAs(complete);
    assertThat(complete.has(1, ANN, TransferMark.READY)).isTrue();
    assertThat(complete.isEmpty()).isFalse();
    assertThat(
            TransferMarks.none(RING)
                .with(1, ANN, TransferMark.READY)
                .has(1, ANN, TransferMark.COMPLETE))
        .isFalse();
  }

  /** Nodes of different releases must read each other's marks. */
  @Example
  void bytesAreStableAcrossReleases() {
    TransferMarks marks =
        TransferMarks.none(RING)
            .with(2, new NodeId("b"), TransferMark.READY)
            .with(2, ANN, TransferMark.COMPLETE);
    assertThat(bytes(marks))
        .asHexString()
        .isEqualTo("010123456789ABCDEF0123456789ABCDEF01020203616E6E01016200");
  }

  private static TransferMarks some(long seed) {
    Random random = new Random(seed);
    TransferMarks marks = TransferMarks.none(RING);
    for (int i = random.nextInt(8); i > 0; i--) {
      NodeId node = new NodeId("n" + random.nextInt(3));
      marks = marks.with(random.nextInt(4), node, TransferMark.values()[random.nextInt(2)]);
    }
    return marks;
  }

  private static byte[] bytes(TransferMarks marks) {
    ByteWriter out = ByteWriter.growing(64);
    marks.writeTo(out);
    return out.toByteArray();
  }
}
