package io.gramme.redis.script;

import static io.gramme.redis.script.Value.Constant.NIL;

import io.gramme.redis.command.Numerals;
import io.gramme.redis.script.Value.Real;
import io.gramme.redis.script.Value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** The state of a running script or of one call of its functions, with the conversions of Lua. */
final class Frame {

  /** The variables that each script begins with. */
  static final List<String> PREDEFINED = List.of("KEYS", "ARGV");

  /** To read a digit takes far longer than to compare a byte. */
  private static final int BYTES_PER_DIGIT = 32;

  /** A step, because one call can write the numbers of a whole list. */
  private static final int BYTES_PER_NUMERAL = 1024;

  /** A local, which functions share with the block that defines them. */
  static final class Variable {
    private Value value;

    Value get() {
      return value;
    }

    void set(Value next) {
      value = next;
    }
  }

  private final Budget budget;
  private final Calls calls;
  private final List<Variable> locals = new ArrayList<>();
  private List<Value> results = List.of();

  Frame(Budget budget, Calls calls) {
    this.budget = budget;
    this.calls = calls;
  }

  /** A frame that shares the present locals. */
  Frame copy() {
    Frame copy = new Frame(budget, calls);
    copy.locals.addAll(locals);
    return copy;
  }

  Budget budget() {
    return budget;
  }

  Calls calls() {
    return calls;
  }

  /** Adds locals. Those beyond the values are nil. */
  void declare(int count, List<Value> values) {
    for (int i = 0; i < count; i++) {
      locals.add(new Variable());
      local(0).set(Value.at(values, i));
    }
    budget.create((long) count * Budget.ELEMENT_BYTES);
  }

  /** A local, by its {@link Source#distance}. */
  Variable local(int distance) {
    return locals.get(locals.size() - 1 - distance);
  }

  int localCount() {
    return locals.size();
  }

  void keepLocals(int count) {
    locals.subList(count, locals.size()).clear();
  }

  List<Value> results() {
    return results;
  }

  void setResults(List<Value> values) {
    results = values;
  }

  /** The number that a value is, or that its text spells. */
  OptionalDouble toNumber(Value value) {
    if (value instanceof Real real) return OptionalDouble.of(real.number());
    if (!(value instanceof Text text)) return OptionalDouble.empty();
    budget.touch((long) text.text().length() * BYTES_PER_DIGIT);
    return Numerals.parse(text.text());
  }

  double number(Value value) {
    return toNumber(value).orElseThrow(() -> misuse("perform arithmetic on", value));
  }

  String text(Value value) {
    if (value instanceof Real real) return format(real, Numerals.LUA_DIGITS);
    if (value instanceof Text text) return text.text();
    throw misuse("concatenate", value);
  }

  String format(Real real, int digits) {
    budget.touch(BYTES_PER_NUMERAL);
    return Numerals.format(real.number(), digits);
  }

  Table table(Value value) {
    if (value instanceof Table table) return table;
    throw misuse("index", value);
  }

  /** Returns a value after counting the bytes that a comparison with it can read. */
  Value touched(Value value) {
    if (value instanceof Text text) budget.touch(text.text().length());
    return value;
  }

  void store(Table table, Value key, Value value) {
    if (key == NIL || (key instanceof Real real && Double.isNaN(real.number())))
      throw budget.failure("table index is nil or NaN");
    table.set(touched(key), value);
  }

  ScriptException misuse(String action, Value value) {
    return budget.failure("attempt to " + action + " a " + value.type() + " value");
  }
}
