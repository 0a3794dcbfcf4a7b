package io.gramme.core.causality;

import io.gramme.core.causality.VersionVector.Entry;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The versions of one key that a client has written or read, and that its next read must reflect
 * (session guarantees, Terry et al. 1994). Unlike a {@link Context}, it supersedes nothing.
 *
 * @param dots dots of the versions with their times, without their past; the newest {@link
 *     #MAX_WRITERS} writer ids
 * @param sources nodes that may have had a version only as a hint; the first {@link #MAX_SOURCES}
 */
public record Token(VersionVector dots, List<NodeId> sources) {

  /** The token that every result satisfies. */
  public static final Token NONE = new Token(VersionVector.EMPTY, List.of());

  static final int MAX_WRITERS = 64;
  static final int MAX_SOURCES = 8;

  /** No token within the limits has a longer text. */
  static final int MAX_CHARACTERS = 3_000;

  /** Differs from the first byte of a context, so that neither passes as the other. */
  private static final int FORMAT = 'T';

  private static final int CHECKSUM_BYTES = 4;

  public Token {
    dots = dots.withoutRequests().pruned(MAX_WRITERS);
    sources = dots.isEmpty() ? List.of() : sources.stream().distinct().limit(MAX_SOURCES).toList();
  }

  /**
   * The token of a result.
   *
   * @param shown versions that the client receives
   * @param context context of these versions. It stands for them if one of them is the merged state
   *     of an old counter, whose dot no replica stores
   */
  public static Token of(Siblings shown, Context context, List<NodeId> sources) {
    VersionVector dots = VersionVector.EMPTY;
    for (Version version : shown.versions()) dots = dots.with(version.dot(), version.time());
    boolean areStored = shown.hasExpiringState() || context.seen().covers(dots);
    return new Token(areStored ? ranksOf(shown) : context.seen(), sources);
  }

  /** A version with a lineage is named by its rank. A later proposal need not cover its heads. */
  private static VersionVector ranksOf(Siblings shown) {
    VersionVector dots = VersionVector.EMPTY;
    for (Version version : shown.versions()) {
      Rank rank = version.rank();
      Dot dot =
          version.lineage().isNone() ? version.dot() : new Dot(Proposals.WRITER_ID, rank.order());
      dots = dots.with(dot, rank.time()).join(version.lineage().heads());
    }
    return dots;
  }

  /** The token that requires the versions of both. */
  public Token and(Token other) {
    return new Token(
        dots.join(other.dots), Stream.concat(sources.stream(), other.sources.stream()).toList());
  }

  /**
   * The part of this token that a result does not satisfy. A version is satisfied by itself, by one
   * that supersedes it and, with last-write-wins, by one that wins over it.
   */
  public Token beyond(Siblings result, Reconciliation reconciliation) {
    if (isEmpty()) return this;
    boolean hasWinner =
        reconciliation == Reconciliation.LAST_WRITE_WINS && result.dataType().isEmpty();
    VersionVector seen = result.seen();
    List<Entry> missing =
        dots.entries().stream()
            .filter(entry -> !(hasWinner && losesTo(entry, result)))
            .filter(entry ->
                seen.counterOf(entry.writerId()) < entry.counter()
                    || hasWinner && entry.writerId() == Proposals.WRITER_ID)
            .toList();
    return new Token(new VersionVector(missing), sources);
  }

  /** The order of {@link Siblings#newest}. The copies of one request have equal times. */
  private static boolean losesTo(Entry entry, Siblings result) {
    if (entry.writerId() == Proposals.WRITER_ID)
      return result.rank().compareTo(new Rank(entry.time(), entry.counter())) >= 0;
    Dot dot = new Dot(entry.writerId(), entry.counter());
    for (Version version : result.versions()) {
      int byRank = version.rank().compareTo(new Rank(entry.time(), 0));
      if (byRank > 0 || byRank == 0 && version.dot().compareTo(dot) > 0) return true;
    }
    return false;
  }

  public boolean isEmpty() {
    return dots.isEmpty();
  }

  /** Whether each version is earlier than a time, in milliseconds since 1970. */
  public boolean isBefore(long millis) {
    return dots.latestTime().millis() < millis;
  }

  /** Whether some version is earlier than a time, in milliseconds since 1970. */
  public boolean beginsBefore(long millis) {
    return dots.entries().stream().anyMatch(entry -> entry.time().millis() < millis);
  }

  /** The token as text of letters, digits, {@code -} and {@code _}. It is valid for one key. */
  public String encoded(Key key) {
    ByteWriter out = ByteWriter.growing(64).writeByte(FORMAT).writeInt(checksum(key));
    dots.writeTo(out);
    out.writeList(sources, out::writeNode);
    return text(out.writeInt(checksum(out.toByteArray())).toByteArray());
  }

  /**
   * Parses the text of {@link #encoded}.
   *
   * @throws MalformedBytesException if the text is damaged, no token, or that of another key
   */
  public static Token decode(String text, Key key) {
    ByteReader in = ByteReader.of(checkedBody(text));
    if (in.readByte() != FORMAT) throw new MalformedBytesException("it is no token");
    if (in.readInt() != checksum(key))
      throw new MalformedBytesException("the token belongs to another key");
    Token token = new Token(VersionVector.readFrom(in), in.readList(ByteReader::readNode));
    in.expectEnd();
    return token;
  }

  private static byte[] checkedBody(String text) {
    if (text.length() > MAX_CHARACTERS) throw new MalformedBytesException("it is too long");
    byte[] all;
    try {
      all = Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("it is no token");
    }
    // The decoder accepts padding and surplus bits in the last letter.
    if (all.length <= CHECKSUM_BYTES || !text(all).equals(text))
      throw new MalformedBytesException("it is no token");
    byte[] body = Arrays.copyOf(all, all.length - CHECKSUM_BYTES);
    if (ByteReader.of(Arrays.copyOfRange(all, body.length, all.length)).readInt() != checksum(body))
      throw new MalformedBytesException("its checksum is wrong");
    return body;
  }

  private static String text(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static int checksum(Key key) {
    return checksum(ByteWriter.growing(64).writeKey(key).toByteArray());
  }

  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
