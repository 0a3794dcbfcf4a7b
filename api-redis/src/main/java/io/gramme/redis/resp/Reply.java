package io.gramme.redis.resp;

import io.gramme.core.model.Blob;
import io.gramme.platform.stats.RefusedCommands.Reason;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The result of a command. Texts have one character for each byte (ISO 8859-1), because an error
 * can repeat the bytes of a client.
 */
public sealed interface Reply {

  /** A line, such as {@code OK}. */
  record Status(String text) implements Reply {
    // As a constant of the interface, it could deadlock two threads that initialize these classes.
    public static final Reply OK = new Status("OK");
  }

  /**
   * An error. Its text begins with a code, such as {@code ERR} or {@code WRONGTYPE}.
   *
   * @param refusal present if Redis would have run the command, until that is counted
   */
  record Failure(String text, Optional<Reason> refusal) implements Reply {
    public Failure(String text) {
      this(text, Optional.empty());
    }
  }

  /** A floating-point number as text. RESP2 and scripts receive it as bytes. */
  record Real(Blob bytes) implements Reply {}

  /** Members and their scores in turn. RESP3 receives a list of pairs. */
  record Scored(List<Reply> elements) implements Reply {}

  /** A signed number of 64 bits. */
  record Int(long value) implements Reply {}

  /** Any bytes. */
  record Bulk(Blob bytes) implements Reply {}

  /** No value. */
  record Nil() implements Reply {
    public static final Reply NIL = new Nil();
  }

  /** A list. */
  record Array(List<Reply> elements) implements Reply {}

  /** A map, as its names and values in turn. RESP2 and scripts receive these as a list. */
  record Pairs(List<Reply> elements) implements Reply {}

  /** A set. RESP2 and scripts receive it as a list. */
  record Members(List<Reply> elements) implements Reply {}

  /** A text for people. RESP2 receives it as bytes. */
  record Verbatim(Blob bytes) implements Reply {}

  /** The size of the bytes and the objects, which is more than that of any encoding. */
  default long memoryBytes() {
    long bytes = Command.BYTES_PER_WORD;
    if (this instanceof Bulk it) return bytes + it.bytes().size();
    if (this instanceof Real it) return bytes + it.bytes().size();
    if (this instanceof Verbatim it) return bytes + it.bytes().size();
    if (this instanceof Status it) return bytes + it.text().length();
    if (this instanceof Failure it) return bytes + it.text().length();
    for (Reply element : elements()) bytes += element.memoryBytes();
    return bytes;
  }

  /** The elements of a list, a map or a set; none for other replies. */
  default List<Reply> elements() {
    return List.of();
  }

  /** An error with the code {@code ERR}. */
  static Failure error(String sentence) {
    return new Failure("ERR " + sentence);
  }

  /** The same for a command that Redis would run. */
  static Failure refused(Reason reason, String sentence) {
    return new Failure("ERR " + sentence, Optional.of(reason));
  }

  /** Empty unless this is the error for a command that Redis would run. */
  default Optional<Reason> refusal() {
    return Optional.empty();
  }

  /** A number. */
  static Reply of(long value) {
    return new Int(value);
  }

  /** 1 or 0. */
  static Reply of(boolean isTrue) {
    return new Int(isTrue ? 1 : 0);
  }

  /** Bytes, or {@link Nil}. */
  static Reply of(Optional<Blob> bytes) {
    return bytes.<Reply>map(Bulk::new).orElse(Nil.NIL);
  }

  /** The bytes of a text in UTF-8. */
  static Reply text(String text) {
    return new Bulk(Blob.utf8(text));
  }

  /** Each of some bytes as a reply. */
  static List<Reply> bulks(Collection<Blob> all) {
    return all.stream().<Reply>map(Bulk::new).toList();
  }

  /** The reply of {@code TIME}: seconds since 1970, and microseconds. */
  static Reply time(long micros) {
    return new Array(
        List.of(text(Long.toString(micros / 1_000_000)), text(Long.toString(micros % 1_000_000))));
  }
}
