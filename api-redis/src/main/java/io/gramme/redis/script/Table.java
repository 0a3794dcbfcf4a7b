package io.gramme.redis.script;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A table of Lua: a list from the index 1, and other fields. Scripts cannot list these fields. */
final class Table implements Value {

  private final List<Value> list;
  private final Map<Value, Value> fields = new HashMap<>();

  Table(List<Value> elements) {
    list = new ArrayList<>(elements);
  }

  /** A table with one field, such as {@code err}. */
  static Table of(String field, String text) {
    Table table = new Table(List.of());
    table.set(new Text(field), new Text(text));
    return table;
  }

  Value get(Value key) {
    int position = position(key);
    return position >= 0 && position < list.size()
        ? list.get(position)
        : fields.getOrDefault(normal(key), Constant.NIL);
  }

  Value get(int index) {
    return get(new Real(index));
  }

  void set(Value key, Value value) {
    int position = position(key);
    if (position >= 0 && position < list.size()) list.set(position, value);
    else if (value == Constant.NIL) fields.remove(normal(key));
    else fields.put(normal(key), value);
    while (fields.containsKey(new Real(list.size() + 1)))
      list.add(fields.remove(new Real(list.size() + 1)));
  }

  /** The result of {@code #}: an index that has a value while the next one has none, or 0. */
  int length() {
    if (list.isEmpty() || list.get(list.size() - 1) != Constant.NIL) return list.size();
    int present = 0;
    int absent = list.size();
    while (absent - present > 1) {
      int middle = (present + absent) / 2;
      if (list.get(middle - 1) == Constant.NIL) absent = middle;
      else present = middle;
    }
    return present;
  }

  /** The result of {@code table.maxn}: the highest positive number with a value, or 0. */
  double highestIndex(Budget budget) {
    budget.touch((long) Budget.ELEMENT_BYTES * (list.size() + fields.size()));
    int last = list.size();
    while (last > 0 && list.get(last - 1) == Constant.NIL) last--;
    double highest = last;
    for (Value key : fields.keySet())
      if (key instanceof Real real) highest = Math.max(highest, real.number());
    return highest;
  }

  private static int position(Value key) {
    return key instanceof Real real && real.number() >= 1 && real.number() == (int) real.number()
        ? (int) real.number() - 1
        : -1;
  }

  /** The numbers 0 and -0 are one key. */
  private static Value normal(Value key) {
    return key instanceof Real real && real.number() == 0 ? new Real(0) : key;
  }
}
