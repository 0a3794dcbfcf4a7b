package io.gramme.redis.script;

import static io.gramme.redis.script.Value.Constant.NIL;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A compiled expression. */
interface Expression {

  Value value(Frame frame);

  /** All values. Only a call has more or fewer than one. */
  default List<Value> values(Frame frame) {
    return List.of(value(frame));
  }

  /** The values of a list of expressions: all of the last one, and one of each other. */
  static List<Value> valuesOf(List<Expression> list, Frame frame) {
    List<Value> values = new ArrayList<>();
    for (int i = 0; i < list.size() - 1; i++) values.add(list.get(i).value(frame));
    if (!list.isEmpty()) values.addAll(list.get(list.size() - 1).values(frame));
    frame.budget().create((long) values.size() * Budget.ELEMENT_BYTES);
    return values;
  }

  /** An expression that can receive a value. */
  interface Target extends Expression {

    /** Evaluates the place. An assignment does this for all places before it changes one. */
    Consumer<Value> place(Frame frame);
  }

  /** A local variable. */
  record Local(int distance, int line) implements Target {

    @Override
    public Value value(Frame frame) {
      frame.budget().step(line);
      return frame.local(distance).get();
    }

    @Override
    public Consumer<Value> place(Frame frame) {
      frame.budget().step(line);
      return frame.local(distance)::set;
    }
  }

  /** A field of a table. */
  record Field(Expression table, Expression key) implements Target {

    @Override
    public Value value(Frame frame) {
      Value owner = table.value(frame);
      Value name = frame.touched(key.value(frame));
      // Scripts test the field err of any reply, and Lua finds none in a string.
      return owner instanceof Value.Text ? NIL : frame.table(owner).get(name);
    }

    @Override
    public Consumer<Value> place(Frame frame) {
      Table owner = frame.table(table.value(frame));
      Value name = key.value(frame);
      return value -> frame.store(owner, name, value);
    }
  }

  /**
   * A call of a function.
   *
   * @param nesting the levels around it. They count while it runs, so that recursion and nested
   *     expressions together have a bounded stack
   */
  record Call(Expression function, List<Expression> arguments, int line, int nesting)
      implements Expression {

    @Override
    public Value value(Frame frame) {
      return Value.at(values(frame), 0);
    }

    @Override
    public List<Value> values(Frame frame) {
      Value callee = function.value(frame);
      List<Value> passed = valuesOf(arguments, frame);
      frame.budget().step(line);
      if (!(callee instanceof Value.Function called)) throw frame.misuse("call", callee);
      frame.budget().enter(nesting);
      List<Value> results = called.call(frame, passed);
      frame.budget().leave(nesting);
      return results;
    }
  }
}
