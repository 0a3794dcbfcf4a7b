package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/** The operations that read all partitions of a bucket, one page at a time. Thread-safe. */
record BucketListings(RequestExecutor requests, Limits limits, BucketName name, Options options) {

  private static final List<Header> AS_JSON =
      List.of(new BasicHeader("Accept", "application/json"));
  private static final List<String> QUERY_OPTIONS = List.of("r", "quorum", "timeout");

  KeyPage keys(int max, String continuation) {
    // Encoded, because JSON cannot represent names that are not UTF-8.
    Response response = page("/keys?keys=true&quorum=true&encoded=true&max=" + max, continuation);
    if (response.status() != HttpStatus.SC_OK) throw response.problem();
    return KeyPage.parse(response.body());
  }

  MatchPage query(Query query, int max, String continuation) {
    MatchPage page = MatchPage.parse(query, results(query, "", max, continuation));
    advanced(continuation, page.continuation());
    return page;
  }

  <T> MatchSequence.Page<ValueMatch<T>> values(
      BucketOperations<T> bucket, Query query, int max, String continuation) {
    JsonNode page =
        new KeysDocument(
                results(query, "&values=true", Math.min(max, Batches.MAX_KEYS), continuation))
            .results();
    if (!page.path("results").isArray()) throw malformed();
    List<ValueMatch<T>> matches = new ArrayList<>();
    for (JsonNode each : page.path("results")) {
      if (!each.path("status").isInt()) throw malformed();
      matches.add(
          new ValueMatch<>(
              Term.ofBytes(FormEncoding.decode(each.path("term").asText())),
              Name.decode(each.path("key").asText()),
              KeysDocument.found(each, bucket)));
    }
    return new MatchSequence.Page<>(
        matches, advanced(continuation, page.path("continuation").asText("")));
  }

  /** Counts page by page, so that each request ends within the timeout of an attempt. */
  long count(Query query) {
    long count = 0;
    String continuation = "";
    do {
      JsonNode page =
          new KeysDocument(results(query, "&count=true", MatchPage.MAX_MATCHES, continuation))
              .results();
      if (!page.has("count")) throw malformed();
      count += page.path("count").asLong();
      continuation = advanced(continuation, page.path("continuation").asText(""));
    } while (!continuation.isEmpty());
    return count;
  }

  private static MalformedAnswerException malformed() {
    return new MalformedAnswerException("the response is no page of results");
  }

  private byte[] results(Query query, String form, int max, String continuation) {
    StringBuilder target =
        new StringBuilder(query.target() + form).append("&max_results=").append(max);
    Map<String, String> reading = options.ofQuery();
    for (String option : QUERY_OPTIONS)
      if (reading.containsKey(option))
        target.append('&').append(option).append('=').append(reading.get(option));
    Response response = page(target.toString(), continuation);
    if (response.status() != HttpStatus.SC_OK) throw response.problem();
    return response.body();
  }

  private static String advanced(String before, String next) {
    if (!next.isEmpty() && next.equals(before))
      throw new MalformedAnswerException("the query repeats its continuation");
    return next;
  }

  private Response page(String target, String continuation) {
    String from =
        continuation.isEmpty()
            ? ""
            : "&continuation=" + URLEncoder.encode(continuation, StandardCharsets.UTF_8);
    return requests.sendAnywhere(
        PreparedRequest.get(name.path() + target + from, AS_JSON, limits.answerBytes()));
  }
}
