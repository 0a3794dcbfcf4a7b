package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each node describes the whole cluster, also while members are unreachable. */
@Tag("outages")
class OverviewTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess last = JVMS.node(3);

  private Map<String, Object> overview() {
    return first.client().object("/admin/overview");
  }

  /** The problem of the last node with this kind. */
  private Optional<Map<?, ?>> problem(String kind) {
    for (Object each : (List<?>) overview().get("problems")) {
      Map<?, ?> problem = (Map<?, ?>) each;
      if (kind.equals(problem.get("kind")) && List.of(last.id()).equals(problem.get("members")))
        return Optional.of(problem);
    }
    return Optional.empty();
  }

  @Test
  void describesKilledMemberUntilItReturns() {
    first.client().putProperties("cache", "{\"n_val\":1}");
    String headline =
        "All 3 members are up. Every key has 3 replicas, except in bucket cache (n_val 1).";
    // Requests share one overview for a second.
    Waiting.that(headline).until(() -> overview().get("headline").equals(headline));
    last.kill();
    Waiting.that(last + " is a problem").until(() -> problem("member_unreachable").isPresent());
    Map<?, ?> problem = problem("member_unreachable").orElseThrow();
    assertThat(problem.get("text")).isEqualTo(last.id() + " is unreachable.");
    assertThat(problem.get("command")).isEqualTo("scripts/gramme start");
    assertThat(problem.get("effect").toString()).contains("bucket cache (n_val 1)");
    JVMS.startAll();
    Waiting.that("all members are up")
        .until(() -> overview().get("headline").toString().startsWith("All 3 members are up."));
    assertThat(problem("member_unreachable")).isEmpty();
  }

  @Test
  void respondsWithinOneSecondWhenMemberIsPaused() {
    List<Long> millis = new ArrayList<>();
    last.pause();
    Waiting.that(last + " is unreachable")
        .until(() -> {
          millis.add(((Number) overview().get("took_millis")).longValue());
          return problem("member_unreachable").isPresent();
        });
    last.resume();
    JVMS.awaitSettled();
    assertThat(millis).allMatch(each -> each < 1_000);
  }
}
