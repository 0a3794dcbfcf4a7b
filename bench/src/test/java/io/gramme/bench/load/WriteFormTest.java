package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.bench.load.Conversation.Progress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class WriteFormTest {

  private final Scenarios shipped = Scenarios.read(Path.of("scenarios.conf"));

  @Test
  void renewalsAndTheirReadsUseKeysThatWereStoredWithTheSameLifetime() {
    Scenario renewals = shipped.one("renew-consistent");
    String lifetime = "X-Gramme-Expires-In: 86400\r\n";
    assertThat(request(renewals)).startsWith("PATCH ").contains(lifetime).endsWith(": 0\r\n\r\n");
    assertThat(request(renewals.loading(1))).startsWith("PUT ").contains(lifetime);
    assertThat(shipped.one("get-session").bucketPath()).isEqualTo(renewals.bucketPath());
  }

  @Test
  void conditionalWritesReplaceKeysThatWereStoredWithoutCondition() {
    Scenario writes = shipped.one("put-conditional");
    assertThat(request(writes)).startsWith("PUT /buckets/").contains("If-Match: *\r\n");
    assertThat(request(writes.loading(1))).doesNotContain("If-Match");
    assertThat(writes.loading(1).bucketPath()).isEqualTo(writes.bucketPath());
  }

  @Test
  void updateReadsAndWritesUntilItsConditionHolds() {
    Scenario update = shipped.with(Map.of("value-bytes", "1")).one("light-update");
    var conversation = new HttpConversation(update, update.bodies(), Optional.empty());
    for (String status : List.of("412", "204")) {
      assertThat(head(conversation)).startsWith("GET ");
      String read = "HTTP/1.1 200 OK\r\nETag: \"aB" + status + "\"\r\nContent-Length: 1\r\n\r\nx";
      assertThat(conversation.read(US_ASCII.encode(read))).isEqualTo(Progress.AGAIN);
      assertThat(head(conversation))
          .startsWith("PUT ")
          .endsWith("If-Match: \"aB" + status + "\"\r\n\r\n");
      assertThat(conversation.read(US_ASCII.encode("HTTP/1.1 " + status + " X\r\n\r\n")))
          .isEqualTo(status.equals("412") ? Progress.AGAIN : Progress.WHOLE);
    }
    assertThat(conversation.error()).isEmpty();
  }

  private static String head(Conversation conversation) {
    return US_ASCII.decode(conversation.begin(new Request(Request.Kind.WRITE, 0))[0]).toString();
  }

  /** A patch that changes nothing would need no write. */
  @Test
  void mergePatchesDifferAndHaveTheLengthOfTheValue() {
    Bodies bodies = shipped.one("merge-patch").bodies();
    List<String> patches =
        Stream.generate(() -> US_ASCII.decode(bodies.next()).toString()).limit(100).toList();
    assertThat(patches).allMatch(it -> it.matches("\\{\"v\":\"[a-z]{1016}\"}"));
    assertThat(patches.stream().distinct()).hasSizeGreaterThan(50);
  }

  @Test
  void rejectsFormsThatTheOtherFieldsContradict() {
    for (var fields :
        List.of(Map.of("protocol", "pb"), Map.of("reads", "0.5"), Map.of("write", "decrement")))
      assertThatIllegalArgumentException()
          .isThrownBy(() -> shipped.with(fields).one("increment-one-key"));
  }

  private static String request(Scenario scenario) {
    ByteBuffer[] parts =
        new HttpConversation(scenario, scenario.bodies(), Optional.empty())
            .begin(new Request(Request.Kind.WRITE, 0));
    return US_ASCII.decode(parts[0]).toString() + US_ASCII.decode(parts[1]);
  }
}
