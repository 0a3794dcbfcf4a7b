package io.gramme.redis.script;

import static io.gramme.redis.script.Value.Constant.NIL;

import io.gramme.redis.script.Statement.Exit;
import io.gramme.redis.script.Token.Kind;
import io.gramme.redis.script.Value.Real;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compiles the statements of a script, by recursive descent. */
final class StatementCompiler {

  private record Branch(Expression condition, Statement body) {}

  /** The turns of a running loop. */
  private interface Turns {

    /** The values of the loop's variables in the turn with this number, from 1; none at the end. */
    List<Value> values(int turn);
  }

  private final Source source;
  private final ExpressionCompiler expressions;
  private boolean isInLoop;

  private StatementCompiler(Source source) {
    this.source = source;
    expressions = new ExpressionCompiler(source);
  }

  /**
   * Compiles a whole script.
   *
   * @throws ScriptException with the first line and word that cannot run
   */
  static Statement compile(String text) {
    Source source = new Source(text);
    Statement script = new StatementCompiler(source).block(List.of());
    if (source.peek().kind() != Kind.END) throw source.unexpected("'<eof>' expected");
    return script;
  }

  /** A block that sees further locals. Its caller adds them to the frame. */
  private Statement block(List<String> names) {
    List<Statement> statements =
        source.nested(() -> {
          source.declare(names);
          return statements();
        });
    return frame -> {
      int locals = frame.localCount();
      Exit exit = Exit.NEXT;
      for (int i = 0; i < statements.size() && exit == Exit.NEXT; i++)
        exit = statements.get(i).run(frame);
      frame.keepLocals(locals);
      return exit;
    };
  }

  private List<Statement> statements() {
    List<Statement> statements = new ArrayList<>();
    boolean isLast = false;
    while (!isLast && !isAtEndOfBlock()) {
      Token first = source.peek();
      isLast = first.is("return") || first.is("break");
      Statement statement = statement();
      source.take(";");
      statements.add(frame -> {
        frame.budget().step(first.line());
        return statement.run(frame);
      });
    }
    return statements;
  }

  private boolean isAtEndOfBlock() {
    return source.peek().kind() == Kind.END
        || Stream.of("end", "else", "elseif").anyMatch(source.peek()::is);
  }

  private Statement statement() {
    if (source.take("local")) return source.take("function") ? function() : local();
    if (source.take("if")) return branches();
    if (source.take("for")) return source.peek(1).is("=") ? countingLoop() : listLoop();
    if (source.take("return")) return results();
    if (source.take("do")) return body(List.of(), isInLoop);
    if (isInLoop && source.take("break")) return frame -> Exit.BREAK;
    Expression first = expressions.suffixed();
    return first instanceof Expression.Call ? action(first::values) : assignment(first);
  }

  private Statement local() {
    List<String> names = source.list(source::name);
    List<Expression> values = source.take("=") ? source.list(expressions::expression) : List.of();
    source.declare(names);
    return action(frame -> frame.declare(names.size(), Expression.valuesOf(values, frame)));
  }

  private Statement function() {
    source.declare(List.of(source.name()));
    source.expect("(");
    List<String> parameters = source.peek().is(")") ? List.of() : source.list(source::name);
    source.expect(")");
    Statement body = body(parameters, false);
    return action(frame -> {
      frame.declare(1, List.of());
      frame.budget().create((long) frame.localCount() * Budget.ELEMENT_BYTES);
      Frame defining = frame.copy();
      Value.Function function =
          (caller, arguments) -> {
            Frame own = defining.copy();
            own.declare(parameters.size(), arguments);
            body.run(own);
            return own.results();
          };
      frame.local(0).set(function);
    });
  }

  private Statement assignment(Expression first) {
    List<Expression.Target> targets = new ArrayList<>(List.of(target(first)));
    while (source.take(",")) targets.add(target(expressions.suffixed()));
    source.expect("=");
    List<Expression> right = source.list(expressions::expression);
    return action(frame -> {
      List<Consumer<Value>> places = new ArrayList<>();
      for (Expression.Target target : targets) places.add(target.place(frame));
      List<Value> values = Expression.valuesOf(right, frame);
      for (int i = places.size() - 1; i >= 0; i--) places.get(i).accept(Value.at(values, i));
    });
  }

  private Expression.Target target(Expression expression) {
    if (expression instanceof Expression.Target target) return target;
    throw source.unexpected("a local variable, a field or a call expected");
  }

  private Statement branches() {
    List<Branch> branches = new ArrayList<>();
    do {
      Expression condition = expressions.expression();
      source.expect("then");
      branches.add(new Branch(condition, block(List.of())));
    } while (source.take("elseif"));
    Statement otherwise = source.take("else") ? block(List.of()) : frame -> Exit.NEXT;
    source.expect("end");
    return frame -> {
      for (Branch branch : branches)
        if (branch.condition().value(frame).isTrue()) return branch.body().run(frame);
      return otherwise.run(frame);
    };
  }

  private Statement countingLoop() {
    String name = source.name();
    source.expect("=");
    Expression first = expressions.expression();
    source.expect(",");
    Expression last = expressions.expression();
    Expression stride = source.take(",") ? expressions.expression() : frame -> new Real(1);
    return loop(
        List.of(name),
        frame -> {
          double from = frame.number(first.value(frame));
          double to = frame.number(last.value(frame));
          double by = frame.number(stride.value(frame));
          // Lua adds the stride in each turn, which rounds differently from a product.
          double[] counter = {from - by};
          return turn -> {
            counter[0] += by;
            boolean isWithin = by > 0 ? counter[0] <= to : counter[0] >= to;
            return isWithin ? List.of(new Real(counter[0])) : List.of();
          };
        });
  }

  private Statement listLoop() {
    List<String> names = source.list(source::name);
    source.expect("in");
    Token iterator = source.peek();
    if (!source.name().equals("ipairs") || source.distance("ipairs") >= 0)
      throw iterator.failure("Gramme supports only ipairs");
    source.expect("(");
    Expression list = expressions.expression();
    source.expect(")");
    return loop(
        names,
        frame -> {
          Table table = frame.table(list.value(frame));
          return turn ->
              table.get(turn) == NIL ? List.of() : List.of(new Real(turn), table.get(turn));
        });
  }

  private Statement loop(List<String> names, Function<Frame, Turns> start) {
    int line = source.peek().line();
    source.expect("do");
    Statement body = body(names, true);
    return frame -> {
      Turns turns = start.apply(frame);
      int locals = frame.localCount();
      for (int turn = 1; ; turn++) {
        frame.budget().step(line);
        List<Value> values = turns.values(turn);
        if (values.isEmpty()) return Exit.NEXT;
        frame.declare(names.size(), values);
        Exit exit = body.run(frame);
        frame.keepLocals(locals);
        if (exit != Exit.NEXT) return exit == Exit.BREAK ? Exit.NEXT : exit;
      }
    };
  }

  private Statement results() {
    boolean hasNone = isAtEndOfBlock() || source.peek().is(";");
    List<Expression> values = hasNone ? List.of() : source.list(expressions::expression);
    return frame -> {
      frame.setResults(Expression.valuesOf(values, frame));
      return Exit.RETURN;
    };
  }

  /** A block with its {@code end}. */
  private Statement body(List<String> names, boolean canBreak) {
    boolean wasInLoop = isInLoop;
    isInLoop = canBreak;
    Statement body = block(names);
    isInLoop = wasInLoop;
    source.expect("end");
    return body;
  }

  private static Statement action(Consumer<Frame> effect) {
    return frame -> {
      effect.accept(frame);
      return Exit.NEXT;
    };
  }
}
