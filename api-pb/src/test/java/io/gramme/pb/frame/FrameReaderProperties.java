package io.gramme.pb.frame;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class FrameReaderProperties {

  /** A frame that was read. The messages of odd codes are skipped, and so empty. */
  private record Read(int code, ByteString message) {

    static Read of(Frame frame) {
      return new Read(
          frame.code(), frame.code() % 2 == 1 ? ByteString.EMPTY : frame.message().toByteString());
    }
  }

  private final FrameReader reader = new FrameReader();

  @Provide
  Arbitrary<List<Frame>> frames() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 255),
            Arbitraries.bytes().array(byte[].class).ofMaxSize(300))
        .as((code, bytes) -> new Frame(code, BytesValue.of(ByteString.copyFrom(bytes))))
        .list()
        .ofMaxSize(8);
  }

  @Property(tries = 300)
  void anyDivisionOfBytesGivesTheSameFrames(
      @ForAll("frames") List<Frame> frames,
      @ForAll @Size(min = 1, max = 6) List<@IntRange(min = 1, max = 500) Integer> sizes) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    frames.forEach(frame -> all.writeBytes(frame.toBytes()));
    assertThat(read(all.toByteArray(), sizes)).isEqualTo(frames.stream().map(Read::of).toList());
  }

  private static List<Read> read(byte[] bytes, List<Integer> sizes) {
    FrameReader reader = new FrameReader();
    List<Read> frames = new ArrayList<>();
    Optional<FrameHead> head = Optional.empty();
    for (int from = 0, piece = 0; from < bytes.length; piece++) {
      int to = Math.min(bytes.length, from + sizes.get(piece % sizes.size()));
      reader.add(Arrays.copyOfRange(bytes, from, to));
      from = to;
      while ((head = head.or(reader::head)).isPresent()) {
        Optional<ByteString> message = message(reader, head.get());
        if (message.isEmpty()) break;
        frames.add(new Read(head.get().code(), message.get()));
        head = Optional.empty();
      }
    }
    assertThat(reader.isInFrame()).isFalse();
    return frames;
  }

  private static Optional<ByteString> message(FrameReader reader, FrameHead head) {
    if (head.code() % 2 == 0) return reader.message();
    return reader.skip() ? Optional.of(ByteString.EMPTY) : Optional.empty();
  }

  @Example
  void readsLengthAndCodeWithoutSign() {
    reader.add(new byte[] {-1, -1, -1, -1, -1});
    assertThat(reader.head()).contains(new FrameHead(0xffff_ffffL, 255));
  }

  @Example
  void needsNoCodeAfterLengthZero() {
    reader.add(new byte[4]);
    assertThat(reader.head()).contains(new FrameHead(0, 0));
  }
}
