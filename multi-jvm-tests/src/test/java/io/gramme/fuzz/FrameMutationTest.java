package io.gramme.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.pb.Frame;
import io.gramme.pb.frame.Code;
import java.util.IntSummaryStatistics;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class FrameMutationTest {

  @Test
  void corpusHasEveryRequest() {
    assertThat(FrameCorpus.REQUESTS).extracting(FrameCorpus.Request::code).contains(Code.values());
  }

  @Test
  void equalSeedsGiveEqualFrames() {
    assertThat(frames(7, 2_000).toList()).isEqualTo(frames(7, 2_000).toList());
  }

  @Test
  void returnsEveryCode() {
    assertThat(frames(1, 40_000).map(Frame::code).distinct().count()).isEqualTo(256);
  }

  @Test
  void returnsFramesFromEmptyToOversized() {
    IntSummaryStatistics sizes = frames(1, 40_000).mapToInt(Frame::size).summaryStatistics();
    assertThat(sizes.getMin()).isEqualTo(Frame.HEAD_BYTES);
    assertThat(sizes.getMax()).isLessThanOrEqualTo(1_300_000);
    // One of 12,000 frames is oversized.
    assertThat(frames(1, 400_000).anyMatch(frame -> frame.size() >= 1_200_000)).isTrue();
  }

  private static Stream<Frame> frames(long seed, int count) {
    return Stream.generate(new FrameMutation(new SplittableRandom(seed))::next).limit(count);
  }
}
