package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.pb.PbConnection;
import io.gramme.pb.PbKeys;
import io.gramme.pb.RunningPbServer;
import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Both ports tell a write to a consistent type that changed nothing from an unknown outcome. */
class ConsistentRefusalsTest {

  private static final Key KEY = new Key(new Bucket("names", Blob.utf8("b")), Blob.utf8("k"));
  private static final String TARGET = " /types/names/buckets/b/keys/k HTTP/1.1";

  @AutoClose private static final RunningPbServer SERVER = RunningPbServer.with("");

  @BeforeAll
  static void createType() {
    String head = "POST /types/names HTTP/1.1\nContent-Type: application/json\n\n";
    assertThat(SERVER.http.send(head + "{\"props\":{\"gramme_consistent\":true}}").status())
        .isEqualTo(204);
  }

  @Test
  void asksForRetryWhenNothingChanged() {
    for (Refusal why :
        List.of(
            new Refusal.NoMajority("bob does not vote"),
            new Refusal.NotReady("starting"),
            new Refusal.Overloaded("the key's queue is full"),
            new Refusal.DiskError(Refusal.DiskError.Kind.FULL)))
      assertRefused(why, Optional.of("1"), "overload");
  }

  @Test
  void asksForNoRetryWhenOutcomeIsUnknown() {
    for (Refusal why :
        List.of(new Refusal.OutcomeUnknown(), new Refusal.TimedOut(), new Refusal.RingChanged()))
      assertRefused(why, Optional.empty(), "timeout");
  }

  private static void assertRefused(Refusal why, Optional<String> retryAfter, String error) {
    SERVER.http.store.refuse(KEY, why);
    for (String request : List.of("PUT" + TARGET + "\nContent-Type: a/b\n\nx", "DELETE" + TARGET)) {
      RawResponse response = SERVER.http.send(request);
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.find("Retry-After")).as("%s", why).isEqualTo(retryAfter);
      assertThat(response.header("X-Gramme-Consistent")).isEqualTo("true");
    }
    try (PbConnection pb = SERVER.connect()) {
      PbKeys keys = new PbKeys(pb, "names", "b");
      assertThat(keys.error(keys.toPut("k", "x"))).as("%s", why).isEqualTo(error);
      assertThat(keys.error(keys.toDelete("k"))).as("%s", why).isEqualTo(error);
    }
  }
}
