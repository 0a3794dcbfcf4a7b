package io.gramme.redis.script;

import java.util.List;

/** A value of Lua. Tables and functions are equal only to themselves. */
sealed interface Value permits Value.Constant, Value.Real, Value.Text, Value.Function, Table {

  /** The values without content. */
  enum Constant implements Value {
    NIL,
    FALSE,
    TRUE
  }

  /** A number. */
  record Real(double number) implements Value {}

  /** A string, with one character from 0 to 255 for each byte. */
  record Text(String text) implements Value {}

  /** A function of the script or of the {@link Library}. */
  non-sealed interface Function extends Value {
    List<Value> call(Frame caller, List<Value> arguments);
  }

  static Value of(boolean truth) {
    return truth ? Constant.TRUE : Constant.FALSE;
  }

  /** An element of a list of arguments or results, from 0; nil beyond its end. */
  static Value at(List<Value> values, int index) {
    return index < values.size() ? values.get(index) : Constant.NIL;
  }

  default boolean isTrue() {
    return this != Constant.NIL && this != Constant.FALSE;
  }

  /** The result of Lua's {@code type}. */
  default String type() {
    if (this instanceof Real) return "number";
    if (this instanceof Text) return "string";
    if (this instanceof Table) return "table";
    if (this instanceof Function) return "function";
    return this == Constant.NIL ? "nil" : "boolean";
  }
}
