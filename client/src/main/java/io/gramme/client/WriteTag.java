package io.gramme.client;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.hc.core5.http.HttpStatus;

/**
 * A random id of one conditional write, stored as metadata of its value. With it, the client checks
 * whether a write without a response succeeded.
 *
 * @param text 16 hexadecimal digits
 */
record WriteTag(String text) {

  /** The header for the id. */
  static final String HEADER = "x-riak-meta-gramme-write";

  static WriteTag random() {
    return new WriteTag(HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));
  }

  /**
   * Whether this write created one of the values in a response. Other clients can copy the metadata
   * to their own value, whose revision is not that of this write.
   */
  boolean isOn(Response read, EncodedWrite write) {
    if (read.isConsistent() && !Arrays.equals(read.body(), write.body())) return false;
    if (read.status() == HttpStatus.SC_MULTIPLE_CHOICES)
      return Multipart.parse(read.header("content-type").orElse(""), read.body()).parts().stream()
          .anyMatch(part -> text.equals(part.headers().get(HEADER)));
    return read.status() == HttpStatus.SC_OK
        && read.header(HEADER).filter(text::equals).isPresent();
  }
}
