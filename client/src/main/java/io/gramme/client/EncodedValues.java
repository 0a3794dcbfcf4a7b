package io.gramme.client;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The values in the response to a read, not decoded yet.
 *
 * @param values without deleted and duplicate ones
 * @param context covers all of them, and has their index entries
 * @param secondsLeft the time until the last value expires; 0 if one does not expire, or if there
 *     is none
 */
record EncodedValues(List<byte[]> values, Context context, long secondsLeft) {

  /** The header with the remaining lifetime of a value, in seconds. */
  static final String EXPIRES_IN = "x-gramme-expires-in";

  /**
   * Parses a response.
   *
   * @throws GrammeException if it has no values and is not "not found"
   */
  static EncodedValues of(Response response) {
    if (response.status() == HttpStatus.SC_OK)
      return new EncodedValues(
          List.of(response.body()),
          context(response, entries(response)),
          left(response.header(EXPIRES_IN)));
    if (response.isNotFound()) return new EncodedValues(List.of(), response.context(), 0);
    if (response.status() == HttpStatus.SC_MULTIPLE_CHOICES) {
      if (response.context().isNone())
        throw new MalformedAnswerException("siblings without a context");
      Multipart siblings =
          Multipart.parse(response.header("content-type").orElse(""), response.body());
      return new EncodedValues(
          distinct(siblings), context(response, entries(siblings)), left(siblings));
    }
    throw response.problem();
  }

  private static Context context(Response response, List<IndexEntry> entries) {
    if (entries.isEmpty()) return response.context();
    return new Context(response.context().encoded(), entries.stream().distinct().toList());
  }

  private static List<IndexEntry> entries(Response response) {
    List<IndexEntry> entries = new ArrayList<>();
    for (Header header : response.head().getHeaders())
      if (IndexHeaders.isIndex(header.getName()))
        entries.addAll(IndexHeaders.entries(header.getName(), header.getValue()));
    return entries;
  }

  private static List<IndexEntry> entries(Multipart siblings) {
    List<IndexEntry> entries = new ArrayList<>();
    for (Multipart.Part part : siblings.parts())
      for (Map.Entry<String, String> header : part.headers().entrySet())
        if (!part.isDeleted() && IndexHeaders.isIndex(header.getKey()))
          entries.addAll(IndexHeaders.entries(header.getKey(), header.getValue()));
    return entries;
  }

  /** The longest remaining lifetime of all siblings. */
  private static long left(Multipart siblings) {
    long max = 0;
    for (Multipart.Part part : siblings.parts()) {
      if (part.isDeleted()) continue;
      long left = left(Optional.ofNullable(part.headers().get(EXPIRES_IN)));
      if (left == 0) return 0;
      max = Math.max(max, left);
    }
    return max;
  }

  /** The remaining lifetime. An invalid header is ignored, so that the value stays readable. */
  static long left(Optional<String> seconds) {
    if (seconds.isEmpty() || !seconds.get().matches("[0-9]{1,10}")) return 0;
    return Long.parseLong(seconds.get());
  }

  private static List<byte[]> distinct(Multipart siblings) {
    Set<ByteBuffer> values = new LinkedHashSet<>();
    for (Multipart.Part part : siblings.parts())
      if (!part.isDeleted()) values.add(ByteBuffer.wrap(part.value()));
    return values.stream().map(ByteBuffer::array).toList();
  }
}
