package io.gramme.redis.script;

import io.gramme.redis.script.Value.Real;
import io.gramme.redis.script.Value.Text;
import java.util.Arrays;
import java.util.Optional;

/** The binary operators of Lua 5.1. */
enum Operator {
  OR("or", 1),
  AND("and", 2),
  LESS("<", 3),
  AT_MOST("<=", 3),
  GREATER(">", 3),
  AT_LEAST(">=", 3),
  EQUAL("==", 3),
  UNEQUAL("~=", 3),
  CONCATENATE("..", 4),
  ADD("+", 5),
  SUBTRACT("-", 5),
  MULTIPLY("*", 6),
  DIVIDE("/", 6),
  MODULO("%", 6),
  POWER("^", 8);

  /** The priority of {@code not}, {@code #} and the sign. */
  static final int UNARY_PRIORITY = 7;

  private final String symbol;
  private final int priority;

  Operator(String symbol, int priority) {
    this.symbol = symbol;
    this.priority = priority;
  }

  /** The operator that a word is, if it binds more tightly than a priority. */
  static Optional<Operator> above(int priority, Token word) {
    return Arrays.stream(values())
        .filter(it -> it.priority > priority && word.is(it.symbol))
        .findAny();
  }

  /** Lua groups {@code ..} from the right too. The result is the same, and a chain would nest. */
  int rightPriority() {
    return this == POWER ? priority - 1 : priority;
  }

  /** Whether the left operand is the result, so that the right one is not evaluated. */
  boolean isDecidedBy(Value left) {
    return this == (left.isTrue() ? OR : AND);
  }

  Value apply(Frame frame, Value left, Value right) {
    return switch (this) {
      case OR, AND -> right;
      case LESS -> Value.of(difference(frame, left, right) < 0);
      case AT_MOST -> Value.of(difference(frame, left, right) <= 0);
      case GREATER -> Value.of(difference(frame, left, right) > 0);
      case AT_LEAST -> Value.of(difference(frame, left, right) >= 0);
      case EQUAL -> Value.of(areEqual(frame, left, right));
      case UNEQUAL -> Value.of(!areEqual(frame, left, right));
      case CONCATENATE -> concatenate(frame, frame.text(left), frame.text(right));
      case ADD -> new Real(frame.number(left) + frame.number(right));
      case SUBTRACT -> new Real(frame.number(left) - frame.number(right));
      case MULTIPLY -> new Real(frame.number(left) * frame.number(right));
      case DIVIDE -> new Real(frame.number(left) / frame.number(right));
      case MODULO -> modulo(frame.number(left), frame.number(right));
      case POWER -> new Real(StrictMath.pow(frame.number(left), frame.number(right)));
    };
  }

  /** A number with the sign of the comparison; NaN if the operands have no order. */
  private static double difference(Frame frame, Value left, Value right) {
    if (left instanceof Real a && right instanceof Real b)
      return a.number() == b.number() ? 0 : a.number() - b.number();
    if (frame.touched(left) instanceof Text a && right instanceof Text b)
      return a.text().compareTo(b.text());
    throw frame.budget().failure("attempt to compare " + left.type() + " with " + right.type());
  }

  private static boolean areEqual(Frame frame, Value left, Value right) {
    if (left instanceof Real a && right instanceof Real b) return a.number() == b.number();
    return frame.touched(left).equals(right);
  }

  private static Value concatenate(Frame frame, String left, String right) {
    frame.budget().create((long) left.length() + right.length());
    return new Text(left + right);
  }

  private static Value modulo(double dividend, double divisor) {
    return new Real(dividend - Math.floor(dividend / divisor) * divisor);
  }
}
