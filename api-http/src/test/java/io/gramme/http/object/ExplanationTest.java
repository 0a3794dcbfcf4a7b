package io.gramme.http.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Response;
import io.gramme.request.coordination.Trace;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExplanationTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final Response ANSWER = Response.text(404, "not found\n");

  private final Trace trace = Trace.begin();

  @Test
  void limitsHeaderTo6KibAndCountsOmittedEvents() {
    int events = Trace.MAX_EVENTS + 5;
    for (int i = 0; i < events; i++) trace.note("asked", ANN, "x".repeat(i));
    String text = header(new Explanation(trace).addTo(ANSWER));
    assertThat(text.length()).isBetween(4_000, Explanation.MAX_HEADER_BYTES);
    Map<String, Object> document = Json.object(Blob.utf8(text)).orElseThrow();
    int shown = ((List<?>) document.get("events")).size();
    assertThat(document).containsEntry("cut", events - shown);
  }

  @Test
  void returnsAllEventsThatFit() {
    trace.note("asked", ANN, "a primary");
    trace.note("answered", ANN, "");
    assertThat(header(new Explanation(trace).addTo(ANSWER)))
        .matches(
            "\\{\"events\":\\[\\{\"ms\":[0-9.E-]+,\"type\":\"asked\",\"node\":\"ann\",\"detail\":\"a"
                + " primary\"},\\{\"ms\":[0-9.E-]+,\"type\":\"answered\","
                + "\"node\":\"ann\"}]}");
  }

  @Test
  void returnsResponseUnchangedWithoutTrace() {
    assertThat(new Explanation(Trace.NONE).addTo(ANSWER)).isSameAs(ANSWER);
  }

  private static String header(Response response) {
    return response.headers().stream()
        .filter(header -> header.isNamed(Explanation.HEADER))
        .map(Header::text)
        .findFirst()
        .orElseThrow();
  }
}
