package io.gramme.redis.script;

import static io.gramme.redis.script.Value.Constant.NIL;
import static java.util.Map.entry;

import io.gramme.redis.command.Numerals;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.script.Value.Function;
import io.gramme.redis.script.Value.Real;
import io.gramme.redis.script.Value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** All global functions of scripts. */
final class Library {

  private static final Map<String, Function> FUNCTIONS =
      Map.ofEntries(
          entry("redis.call", single(Library::call)),
          entry("redis.pcall", single((frame, all) -> toLua(frame, reply(frame, all)))),
          entry("redis.error_reply", single(Library::errorReply)),
          entry("redis.status_reply", single(Library::statusReply)),
          entry("redis.replicate_commands", single((frame, all) -> Value.of(true))),
          entry(
              "table.maxn",
              single((frame, all) ->
                  new Real(frame.table(first(frame, all)).highestIndex(frame.budget())))),
          entry("table.insert", Library::insert),
          entry("tonumber", single(Library::toNumber)),
          entry("tostring", single(Library::toText)),
          entry("type", single((frame, all) -> new Text(first(frame, all).type()))),
          entry("unpack", Library::unpack),
          entry("math.floor", single((frame, all) -> new Real(Math.floor(number(frame, all, 0))))),
          entry("math.ceil", single((frame, all) -> new Real(Math.ceil(number(frame, all, 0))))),
          entry("math.min", single((frame, all) -> best(frame, all, (a, b) -> a < b))),
          entry("math.max", single((frame, all) -> best(frame, all, (a, b) -> a > b))));

  private Library() {}

  /** The function with a name such as {@code math.floor}. */
  static Optional<Function> function(String name) {
    return Optional.ofNullable(FUNCTIONS.get(name));
  }

  private static Function single(BiFunction<Frame, List<Value>, Value> function) {
    return (frame, arguments) -> List.of(function.apply(frame, arguments));
  }

  private static Value call(Frame frame, List<Value> arguments) {
    Reply reply = reply(frame, arguments);
    if (reply instanceof Reply.Failure failure) throw frame.budget().rethrow(failure);
    return toLua(frame, reply);
  }

  private static Reply reply(Frame frame, List<Value> arguments) {
    if (arguments.isEmpty())
      return Reply.error("Please specify at least one argument for this redis lib call");
    List<String> words = new ArrayList<>();
    for (Value argument : arguments) {
      if (argument instanceof Text text) words.add(text.text());
      else if (argument instanceof Real real)
        words.add(frame.format(real, Numerals.COMMAND_DIGITS));
      else return Reply.error("Lua redis lib command arguments must be strings or integers");
    }
    long bytes = words.stream().mapToLong(String::length).sum();
    frame.budget().create(bytes);
    Command command = new Command(words.stream().map(Conversion::bytes).toList());
    frame.budget().touch(bytes + frame.calls().workBytes(command));
    return frame.calls().call(command);
  }

  private static Value toLua(Frame frame, Reply reply) {
    return new Conversion(frame.budget()).toLua(reply);
  }

  /** As in Redis, a text of one word has no code, and receives {@code ERR}. */
  private static Value errorReply(Frame frame, List<Value> arguments) {
    String text = frame.text(first(frame, arguments));
    frame.budget().create(text.length());
    String line = text.startsWith("-") ? text.substring(1) : text;
    return Table.of(Conversion.ERROR_FIELD, line.contains(" ") ? line : "ERR " + line);
  }

  private static Value statusReply(Frame frame, List<Value> arguments) {
    return Table.of(Conversion.STATUS_FIELD, frame.text(first(frame, arguments)));
  }

  private static List<Value> insert(Frame frame, List<Value> arguments) {
    Table table = frame.table(first(frame, arguments));
    if (arguments.size() != 2)
      throw frame
          .budget()
          .failure("Gramme supports 'table.insert' only with a list and a value")
          .asRefusal();
    frame.store(table, new Real(table.length() + 1), arguments.get(1));
    return List.of();
  }

  private static Value toNumber(Frame frame, List<Value> arguments) {
    Value base = Value.at(arguments, 1);
    if (base != NIL && number(frame, arguments, 1) != 10)
      throw frame.budget().failure("Gramme supports 'tonumber' only with the base 10").asRefusal();
    OptionalDouble number = frame.toNumber(first(frame, arguments));
    return number.isPresent() ? new Real(number.getAsDouble()) : NIL;
  }

  /** Lua adds the address of a table or function, which would differ between nodes. */
  private static Value toText(Frame frame, List<Value> arguments) {
    Value value = first(frame, arguments);
    if (value instanceof Real || value instanceof Text) return new Text(frame.text(value));
    return new Text(value.type().equals("boolean") ? String.valueOf(value.isTrue()) : value.type());
  }

  private static List<Value> unpack(Frame frame, List<Value> arguments) {
    Table table = frame.table(first(frame, arguments));
    int from = Value.at(arguments, 1) == NIL ? 1 : (int) number(frame, arguments, 1);
    int to = Value.at(arguments, 2) == NIL ? table.length() : (int) number(frame, arguments, 2);
    long count = Math.max(0, (long) to - from + 1);
    frame.budget().create(count * Budget.ELEMENT_BYTES);
    List<Value> values = new ArrayList<>();
    for (int i = 0; i < count; i++) values.add(table.get(from + i));
    return values;
  }

  private static Value best(Frame frame, List<Value> arguments, BiPredicate<Double, Double> beats) {
    double best = number(frame, arguments, 0);
    for (int i = 1; i < arguments.size(); i++) {
      double next = number(frame, arguments, i);
      if (beats.test(next, best)) best = next;
    }
    return new Real(best);
  }

  private static Value first(Frame frame, List<Value> arguments) {
    if (arguments.isEmpty()) throw frame.budget().failure("bad argument #1 (value expected)");
    return arguments.get(0);
  }

  private static double number(Frame frame, List<Value> arguments, int index) {
    return frame
        .toNumber(Value.at(arguments, index))
        .orElseThrow(
            () -> frame.budget().failure("bad argument #" + (index + 1) + " (number expected)"));
  }
}
