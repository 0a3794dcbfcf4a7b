package io.gramme.redis.resp;

import com.google.common.collect.Lists;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The versions of RESP. A connection begins with the second, and {@code HELLO} selects one. */
public enum Version {
  RESP2,
  RESP3;

  /** The bytes of a reply. */
  public byte[] encode(Reply reply) {
    return ByteWriter.bytesOf(out -> write(reply, out));
  }

  /** The number of bytes of a reply. */
  public long sizeOf(Reply reply) {
    return ByteWriter.sizeOf(out -> write(reply, out));
  }

  private void write(Reply reply, ByteWriter out) {
    boolean isNew = this == RESP3;
    if (reply instanceof Reply.Bulk it) bulk('$', "", it.bytes(), out);
    else if (reply instanceof Reply.Status it) line("+" + oneLine(it.text()), out);
    else if (reply instanceof Reply.Failure it) line("-" + oneLine(it.text()), out);
    else if (reply instanceof Reply.Int it) line(":" + it.value(), out);
    else if (reply instanceof Reply.Array it) list('*', 1, it.elements(), out);
    else if (reply instanceof Reply.Members it) list(isNew ? '~' : '*', 1, it.elements(), out);
    else if (reply instanceof Reply.Pairs it)
      list(isNew ? '%' : '*', isNew ? 2 : 1, it.elements(), out);
    else if (reply instanceof Reply.Verbatim it)
      bulk(isNew ? '=' : '$', isNew ? "txt:" : "", it.bytes(), out);
    else if (reply instanceof Reply.Real it && isNew) line("," + it.bytes().text(), out);
    else if (reply instanceof Reply.Real it) bulk('$', "", it.bytes(), out);
    else if (reply instanceof Reply.Scored it)
      list(
          '*',
          1,
          isNew
              ? Lists.transform(Lists.partition(it.elements(), 2), Reply.Array::new)
              : it.elements(),
          out);
    else line(isNew ? "_" : "$-1", out);
  }

  private void list(char type, int perEntry, List<Reply> elements, ByteWriter out) {
    line(type + Integer.toString(elements.size() / perEntry), out);
    for (Reply element : elements) write(element, out);
  }

  private static void bulk(char type, String format, Blob bytes, ByteWriter out) {
    String head = type + Integer.toString(format.length() + bytes.size()) + "\r\n" + format;
    out.writeRaw(head.getBytes(StandardCharsets.ISO_8859_1)).writeRaw(bytes.bytes());
    line("", out);
  }

  private static void line(String text, ByteWriter out) {
    out.writeRaw((text + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
  }

  /** An error repeats bytes of its client, which must not become a further reply. */
  private static String oneLine(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }
}
