package io.gramme.core.index;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import java.util.Base64;
import java.util.Optional;

/**
 * The position at which a client continues a query. It is valid on every node, at any time.
 *
 * @param after the last entry of the page before
 */
public record Continuation(TermEntry after, TermOrder order) {

  private static final int ASCENDING = 1;
  private static final int DESCENDING = 2;

  /** A position in ascending order. */
  public Continuation(TermEntry after) {
    this(after, TermOrder.ASCENDING);
  }

  /** Parses the result of {@link #text}; empty for any other text. */
  public static Optional<Continuation> parse(String text) {
    try {
      ByteReader in = ByteReader.of(Base64.getUrlDecoder().decode(text));
      int format = in.readByte();
      if (format != ASCENDING && format != DESCENDING) return Optional.empty();
      TermEntry after = TermEntry.readFrom(in);
      in.expectEnd();
      return Optional.of(
              new Continuation(
                  after, format == ASCENDING ? TermOrder.ASCENDING : TermOrder.DESCENDING))
          .filter(it -> after.term().bytes().size() <= Query.MAX_TERM_BYTES);
    } catch (IllegalArgumentException | MalformedBytesException e) {
      return Optional.empty();
    }
  }

  /** The position as a text of letters, digits, {@code -} and {@code _}. */
  public String text() {
    ByteWriter out =
        ByteWriter.growing(16 + after.size())
            .writeByte(order == TermOrder.ASCENDING ? ASCENDING : DESCENDING);
    after.writeTo(out);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
  }
}
