package io.gramme.redis.script;

import static io.gramme.redis.script.Value.Constant.NIL;

import io.gramme.redis.command.Numerals;
import io.gramme.redis.script.Token.Kind;
import io.gramme.redis.script.Value.Real;
import io.gramme.redis.script.Value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Compiles expressions, by precedence climbing. The depth of a result is that of the compiler's
 * recursion, so the limit of nesting bounds the stack of both.
 */
record ExpressionCompiler(Source source) {

  private record Operation(Operator operator, Expression right, int line) {}

  private record NamedField(Expression key, Expression value) {}

  Expression expression() {
    return above(0);
  }

  /** A name or an expression in parentheses, with its fields and calls. */
  Expression suffixed() {
    return withSuffixes(primary());
  }

  /** A chain of operators is a loop, so that a long sum does not nest. */
  private Expression above(int priority) {
    Expression first = source.nested(this::operand);
    List<Operation> chain = new ArrayList<>();
    for (Optional<Operator> next = Operator.above(priority, source.peek());
        next.isPresent();
        next = Operator.above(priority, source.peek())) {
      Operator operator = next.get();
      int line = source.next().line();
      chain.add(
          new Operation(operator, source.nested(() -> above(operator.rightPriority())), line));
    }
    return chain.isEmpty() ? first : frame -> apply(frame, first.value(frame), chain);
  }

  private static Value apply(Frame frame, Value first, List<Operation> chain) {
    Value left = first;
    for (Operation each : chain) {
      boolean isDecided = each.operator().isDecidedBy(left);
      Value right = isDecided ? left : each.right().value(frame);
      frame.budget().step(each.line());
      left = each.operator().apply(frame, left, right);
    }
    return left;
  }

  private Expression operand() {
    Token word = source.peek();
    if (source.take("not")) return unary(word, (frame, value) -> Value.of(!value.isTrue()));
    if (source.take("-")) return unary(word, (frame, value) -> new Real(-frame.number(value)));
    if (source.take("#")) return unary(word, ExpressionCompiler::length);
    if (source.take("nil")) return constant(word, NIL);
    if (source.take("true") || source.take("false"))
      return constant(word, Value.of(word.is("true")));
    if (source.take("{")) return table(word);
    if (word.kind() == Kind.STRING) return constant(source.next(), new Text(word.text()));
    if (word.kind() != Kind.NUMBER) return suffixed();
    double number = Numerals.parse(word.text()).orElseThrow(() -> word.failure("malformed number"));
    return constant(source.next(), new Real(number));
  }

  private Expression unary(Token word, BiFunction<Frame, Value, Value> operator) {
    Expression operand = above(Operator.UNARY_PRIORITY);
    return frame -> {
      Value value = operand.value(frame);
      frame.budget().step(word.line());
      return operator.apply(frame, value);
    };
  }

  private static Value length(Frame frame, Value value) {
    if (value instanceof Text text) return new Real(text.text().length());
    if (value instanceof Table table) return new Real(table.length());
    throw frame.misuse("get length of", value);
  }

  private static Expression constant(Token word, Value value) {
    return frame -> {
      frame.budget().step(word.line());
      return value;
    };
  }

  private Expression table(Token brace) {
    List<Expression> elements = new ArrayList<>();
    List<NamedField> fields = new ArrayList<>();
    while (!source.peek().is("}")) {
      if (source.peek().is("[") || (source.peek().kind() == Kind.NAME && source.peek(1).is("="))) {
        Expression key = source.take("[") ? closedBy("]") : fieldName();
        source.expect("=");
        fields.add(new NamedField(key, expression()));
      } else if (fields.isEmpty()) elements.add(expression());
      else throw source.peek().failure("Gramme supports no element after a named field");
      if (!source.take(",") && !source.take(";")) break;
    }
    source.expect("}");
    // Only a call at the very end of a table yields all its values.
    if (!fields.isEmpty()) elements.replaceAll(ExpressionCompiler::single);
    return frame -> {
      frame.budget().step(brace.line());
      Table table = new Table(Expression.valuesOf(elements, frame));
      for (NamedField field : fields)
        frame.store(table, field.key().value(frame), field.value().value(frame));
      return table;
    };
  }

  private Expression primary() {
    Token word = source.peek();
    if (source.take("(")) return single(closedBy(")"));
    if (word.kind() != Kind.NAME) throw source.unexpected("unexpected symbol");
    int distance = source.distance(source.name());
    if (distance >= 0) return new Expression.Local(distance, word.line());
    String name = source.take(".") ? word.text() + "." + source.name() : word.text();
    return constant(
        word,
        Library.function(name)
            .orElseThrow(
                () -> ScriptException.near(word.line(), name, "Gramme has no such global name")));
  }

  private Expression withSuffixes(Expression prefix) {
    int line = source.peek().line();
    Expression longer;
    if (source.take(".")) longer = new Expression.Field(prefix, fieldName());
    else if (source.take("[")) longer = new Expression.Field(prefix, closedBy("]"));
    else if (source.take("(")) {
      List<Expression> arguments =
          source.peek().is(")") ? List.of() : source.list(this::expression);
      source.expect(")");
      longer = new Expression.Call(prefix, arguments, line, source.nesting());
    } else return prefix;
    return source.nested(() -> withSuffixes(longer));
  }

  private Expression fieldName() {
    return constant(source.peek(), new Text(source.name()));
  }

  private Expression closedBy(String symbol) {
    Expression inner = expression();
    source.expect(symbol);
    return inner;
  }

  private static Expression single(Expression expression) {
    return expression::value;
  }
}
