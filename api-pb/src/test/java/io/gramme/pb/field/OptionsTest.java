package io.gramme.pb.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.WriteOptions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Options options = new Options(BucketProperties.DEFAULT_TYPE, TIMEOUT);

  @ParameterizedTest
  @CsvSource({"4294967294,one", "4294967293,quorum", "4294967292,all", "4294967291,default", "2,2"})
  void convertsQuorumsInBothDirections(long number, String word) {
    Quorum quorum = Quorum.parse(word).orElseThrow();
    assertThat(QuorumNumber.toQuorum((int) number)).isEqualTo(quorum);
    assertThat(QuorumNumber.of(quorum)).isEqualTo((int) number);
  }

  @Test
  void leavesAbsentFieldsToBucket() throws Exception {
    options.r(false, 0).w(false, 0).notfoundOk(false, false).sloppyQuorum(false, false);
    assertThat(options.reading()).isEqualTo(ReadOptions.defaults(TIMEOUT));
    assertThat(options.writing()).isEqualTo(WriteOptions.defaults(TIMEOUT));
  }

  @Test
  void usesRwForAbsentReadAndWriteQuorums() throws Exception {
    options.rw(true, 3).r(true, 1);
    assertThat(options.reading().r()).isEqualTo(Quorum.of(1));
    assertThat(options.writing().w()).isEqualTo(Quorum.of(3));
  }

  @Test
  void requiresPrimariesWithoutSloppyQuorum() throws Exception {
    options.sloppyQuorum(true, false).w(true, 3);
    assertThat(options.reading().pr()).isEqualTo(Quorum.QUORUM);
    assertThat(options.writing().pw()).isEqualTo(Quorum.of(3));
  }

  @Test
  void keepsHigherQuorumOfPrimariesWithoutSloppyQuorum() throws Exception {
    Options strict =
        new Options(BucketProperties.DEFAULT_TYPE.with(Map.of("pw", 3)), TIMEOUT)
            .sloppyQuorum(true, false)
            .pr(true, 3);
    assertThat(strict.reading().pr()).isEqualTo(Quorum.of(3));
    assertThat(strict.writing().pw()).isEqualTo(Quorum.DEFAULT);
  }
}
