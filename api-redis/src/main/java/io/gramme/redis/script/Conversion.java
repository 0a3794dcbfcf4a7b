package io.gramme.redis.script;

import static io.gramme.redis.script.Value.Constant.NIL;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.script.Value.Real;
import io.gramme.redis.script.Value.Text;
import java.util.ArrayList;
import java.util.List;

/** Converts between replies and the values of Lua, as Redis does for a script that uses RESP2. */
record Conversion(Budget budget) {

  static final String ERROR_FIELD = "err";
  static final String STATUS_FIELD = "ok";

  static Blob bytes(String text) {
    return Blob.wrap(text.getBytes(ISO_8859_1));
  }

  static String text(Blob bytes) {
    return new String(bytes.bytes(), ISO_8859_1);
  }

  Value toLua(Reply reply) {
    budget.create(Budget.ELEMENT_BYTES);
    if (reply instanceof Reply.Int number) return new Real((double) number.value());
    if (reply instanceof Reply.Status status) return Table.of(STATUS_FIELD, status.text());
    if (reply instanceof Reply.Failure failure) return Table.of(ERROR_FIELD, failure.text());
    if (reply instanceof Reply.Bulk bulk) return toLua(bulk.bytes());
    if (reply instanceof Reply.Verbatim verbatim) return toLua(verbatim.bytes());
    if (reply instanceof Reply.Array array) return toLua(array.elements());
    if (reply instanceof Reply.Pairs pairs) return toLua(pairs.elements());
    if (reply instanceof Reply.Members members) return toLua(members.elements());
    if (reply instanceof Reply.Real real) return toLua(real.bytes());
    if (reply instanceof Reply.Scored scored) return toLua(scored.elements());
    return Value.of(false);
  }

  private Value toLua(Blob bytes) {
    budget.create(bytes.size());
    return new Text(text(bytes));
  }

  private Value toLua(List<Reply> elements) {
    return new Table(elements.stream().map(this::toLua).toList());
  }

  /** The limits also end a table that contains itself, or another one many times. */
  Reply toReply(Value value) {
    budget.create(Budget.ELEMENT_BYTES);
    if (value instanceof Real real) return Reply.of(truncated(real.number()));
    if (value instanceof Text text) return new Reply.Bulk(bytes(counted(text)));
    if (value instanceof Table table) return ofTable(table);
    return value == Value.of(true) ? Reply.of(1) : Reply.Nil.NIL;
  }

  private Reply ofTable(Table table) {
    if (table.get(new Text(ERROR_FIELD)) instanceof Text text) return new Reply.Failure(line(text));
    if (table.get(new Text(STATUS_FIELD)) instanceof Text text) return new Reply.Status(line(text));
    budget.enter(1);
    List<Reply> elements = new ArrayList<>();
    for (int i = 1; table.get(i) != NIL; i++) elements.add(toReply(table.get(i)));
    budget.leave(1);
    return new Reply.Array(elements);
  }

  private String line(Text text) {
    return counted(text).replace('\r', ' ').replace('\n', ' ');
  }

  private String counted(Text text) {
    budget.create(text.text().length());
    return text.text();
  }

  /** A number beyond 64 bits is the least one, as in Redis on x86-64. */
  private static long truncated(double number) {
    return Math.abs(number) < 0x1p63 ? (long) number : Long.MIN_VALUE;
  }
}
