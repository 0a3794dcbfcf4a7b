package io.gramme.cli.copy.lines;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.Content;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import java.util.Base64;
import java.util.Map;
import java.util.function.BiConsumer;

/** Creates the lines of an export, without their line ends. */
public final class ExportLines {

  static final int VERSION = 1;
  static final String FORMAT = "gramme_export";

  /** Exports up to 0.6.0 lack this field of the first line. Their default was {@code os}. */
  static final String DEFAULT_DURABILITY = "default_durability";

  static final String END = "end";
  static final String KEYS = "keys";
  static final String ENCODED = "encoded";
  static final String TYPE = "type";
  static final String BUCKET = "bucket";
  static final String KEY = "key";
  static final String PROPS = "props";
  static final String SIBLINGS = "siblings";
  static final String DATA_TYPE = "datatype";
  static final String VALUE = "value";
  static final String STATE = "state";

  /** The beginning of the first line, in the exports of all versions. */
  public static final String START = "{\"" + FORMAT + "\":" + VERSION;

  private ExportLines() {}

  public static String first() {
    return JsonObjects.MAPPER
        .createObjectNode()
        .put(FORMAT, VERSION)
        .put(DEFAULT_DURABILITY, "sync")
        .toString();
  }

  /** The line that shows that a file is whole. */
  public static String last(long keys) {
    return JsonObjects.MAPPER.createObjectNode().put(END, true).put(KEYS, keys).toString();
  }

  /** The properties of a type or bucket. */
  public static String of(Scope scope, Map<String, Object> properties) {
    return line(scope, (line, code) -> line.set(PROPS, JsonObjects.MAPPER.valueToTree(properties)));
  }

  /** A key that is not absent. */
  public static String of(Key key, Content content) {
    return line(
        Scope.of(key.bucket()),
        (line, code) -> write(content, line.put(KEY, code.text(key.name())), code));
  }

  /** A line is percent-encoded only if it would lose bytes otherwise. */
  private static String line(Scope scope, BiConsumer<ObjectNode, TextCode> fields) {
    TextCode plain = new TextCode(false);
    ObjectNode line = line(scope, fields, plain);
    if (plain.isLossless()) return line.toString();
    return line(scope, fields, new TextCode(true)).put(ENCODED, true).toString();
  }

  private static ObjectNode line(
      Scope scope, BiConsumer<ObjectNode, TextCode> fields, TextCode code) {
    ObjectNode line = JsonObjects.MAPPER.createObjectNode().put(TYPE, scope.type());
    if (!scope.isType()) line.put(BUCKET, code.text(scope.bucket()));
    fields.accept(line, code);
    return line;
  }

  private static void write(Content content, ObjectNode line, TextCode code) {
    if (content instanceof Content.Values values) {
      ArrayNode siblings = line.putArray(SIBLINGS);
      for (Content.Sibling each : values.siblings())
        SiblingFields.write(each, siblings.addObject(), code);
    } else if (content instanceof Content.Typed typed) {
      line.put(DATA_TYPE, typed.type().text())
          .set(VALUE, DataValueFields.write(typed.value(), code));
    } else if (content instanceof Content.Sketch hll) {
      line.put(DATA_TYPE, DataType.HLL.text())
          .put(STATE, Base64.getEncoder().encodeToString(hll.sketch().registers().bytes()));
    } else if (content instanceof Content.Mixed mixed) {
      write(mixed.counter(), line, code);
      write(mixed.values(), line, code);
    } else {
      throw new IllegalArgumentException("an export has no line for " + content);
    }
    SiblingFields.writeExpiry(content.stateExpiry(), line);
  }
}
