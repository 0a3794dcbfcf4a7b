package io.gramme.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class MutationTest {

  private static final int SOME = 20_000;

  @Test
  void equalSeedsGiveEqualRequests() {
    Mutation one = new Mutation(new SplittableRandom(7), RequestCorpus.REQUESTS);
    Mutation other = new Mutation(new SplittableRandom(7), RequestCorpus.REQUESTS);
    for (int i = 0; i < SOME; i++) assertThat(one.next()).isEqualTo(other.next());
  }

  @Test
  void returnsValidAndChangedRequests() {
    Mutation mutation = new Mutation(new SplittableRandom(1), RequestCorpus.REQUESTS);
    Set<String> requests = new HashSet<>();
    for (int i = 0; i < SOME; i++) {
      byte[] request = mutation.next();
      assertThat(request.length).isLessThanOrEqualTo(Mutation.MAX_BYTES);
      requests.add(text(request));
    }
    assertThat(requests).hasSizeGreaterThan(SOME / 2);
    for (byte[] valid : RequestCorpus.REQUESTS) assertThat(requests).contains(text(valid));
  }

  private static String text(byte[] request) {
    return new String(request, StandardCharsets.ISO_8859_1);
  }
}
