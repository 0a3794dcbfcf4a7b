package io.gramme.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/** The operations that read all partitions of a bucket, one page at a time. Thread-safe. */
record BucketListings(RequestExecutor requests, Limits limits, BucketName name, Options options) {

  private static final List<Header> AS_JSON =
      List.of(new BasicHeader("Accept", "application/json"));
  private static final List<String> QUERY_OPTIONS = List.of("r", "timeout");

  KeyPage keys(int max, String continuation) {
    // Encoded, because JSON cannot represent names that are not UTF-8.
    Response response = page("/keys?keys=true&encoded=true&max=" + max, continuation);
    if (response.status() != HttpStatus.SC_OK) throw response.problem();
    return KeyPage.parse(response.body());
  }

  MatchPage query(Query query, int max, String continuation) {
    StringBuilder target = new StringBuilder(query.target()).append("&max_results=").append(max);
    for (String option : QUERY_OPTIONS)
      if (options.reading().containsKey(option))
        target.append('&').append(option).append('=').append(options.reading().get(option));
    Response response = page(target.toString(), continuation);
    if (response.isNotFound()) throw new UnsupportedRequestException("the node has no indexes");
    if (response.status() != HttpStatus.SC_OK) throw response.problem();
    MatchPage page = MatchPage.parse(query, response.body());
    if (!page.isLast() && page.continuation().equals(continuation))
      throw new MalformedAnswerException("the query repeats its continuation");
    return page;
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
