package io.gramme.client;

import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The values in the response to a read, not decoded yet.
 *
 * @param values without deleted and duplicate ones
 * @param context covers all of them
 * @param secondsLeft the time until the last value expires; 0 if one does not expire, or if there
 *     is none
 */
record EncodedValues(List<byte[]> values, Context context, long secondsLeft) {

  /** The header with the remaining lifetime of a value, in seconds. */
  static final String EXPIRES_IN = "x-gramme-expires-in";

  private static final String NOT_FOUND = "not found";

  /**
   * Parses a response.
   *
   * @throws GrammeException if it has no values and is not "not found"
   */
  static EncodedValues of(Response response) {
    if (response.status() == HttpStatus.SC_OK)
      return new EncodedValues(
          List.of(response.body()), response.context(), left(response.header(EXPIRES_IN)));
    // The status of an unknown bucket type is also 404. It does not mean that the key is absent.
    if (response.status() == HttpStatus.SC_NOT_FOUND && response.text().equals(NOT_FOUND))
      return new EncodedValues(List.of(), response.context(), 0);
    if (response.status() == HttpStatus.SC_MULTIPLE_CHOICES) {
      if (response.context().isNone())
        throw new MalformedAnswerException("siblings without a context");
      Multipart siblings =
          Multipart.parse(response.header("content-type").orElse(""), response.body());
      return new EncodedValues(distinct(siblings), response.context(), left(siblings));
    }
    throw response.problem();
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
  private static long left(Optional<String> seconds) {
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
