package io.gramme.soak.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.history.Entry.RedisRequest;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.RedisCommand;
import io.gramme.soak.history.RedisCommand.Verb;
import io.gramme.soak.history.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The checker judges histories of a correct Redis key that are as hard as those of a run. */
class RedisHistoryProperties {

  private static final Key KEY = new Key(Key.Kind.CONSISTENT, 3, Key.Quorum.STRICT, "r0");
  private static final int TICKS = 16;
  private static final int TICK_MICROS = 700_000;
  private static final int COMMANDS_PER_TICK = 8;

  @Property(tries = 10)
  void acceptsCorrectKey(@ForAll long seed) {
    assertThat(historyOf(seed).violations()).isEmpty();
  }

  @Example
  void decidesMostKeys() {
    assertThat(LongStream.range(0, 15).filter(seed -> historyOf(seed).isUndecided()))
        .hasSizeLessThan(4);
  }

  private static RedisHistory historyOf(long seed) {
    return new RedisHistory(KEY, new CorrectKey(seed).history());
  }

  /** Performs one command after the other. Those of a tick overlap, and some replies are late. */
  private static final class CorrectKey {

    private final Random random;
    private long value;
    private long endMicros = Step.NEVER;

    CorrectKey(long seed) {
      random = new Random(seed);
    }

    List<RedisRequest> history() {
      List<RedisRequest> requests = new ArrayList<>();
      for (int i = 0; i < TICKS * COMMANDS_PER_TICK; i++) {
        long begin = (long) (i / COMMANDS_PER_TICK) * TICK_MICROS;
        boolean isLast = i / COMMANDS_PER_TICK == TICKS - 1;
        // A key is left after a few unknown outcomes, but a whole tick can add to them.
        boolean isUnknown = isLast || random.nextInt(40) == 0;
        RedisCommand command = command(i);
        long result = isUnknown && random.nextBoolean() ? 0 : apply(command, begin + i);
        long end = begin + (random.nextInt(10) == 0 ? 5 * TICK_MICROS : 1_000);
        Outcome outcome = isUnknown ? Outcome.UNKNOWN : Outcome.SUCCEEDED;
        Exchange exchange = new Exchange(1, new Span(begin, end), outcome, "");
        requests.add(new RedisRequest(KEY, exchange, command, isUnknown ? 0 : result));
      }
      long late = 2L * TICKS * TICK_MICROS;
      RedisCommand get = RedisCommand.of(Verb.GET);
      Exchange audit = new Exchange(1, new Span(late, late), Outcome.SUCCEEDED, "");
      requests.add(new RedisRequest(KEY, audit, get, apply(get, late)));
      return requests;
    }

    private RedisCommand command(int number) {
      Verb verb = Verb.values()[random.nextInt(Verb.values().length)];
      long token = verb == Verb.UNLOCK ? value : (number + 1) * 1_000L;
      return new RedisCommand(verb, token, random.nextInt(300, 3_000));
    }

    private long apply(RedisCommand command, long nowMicros) {
      if (nowMicros >= endMicros) store(0, Step.NEVER);
      long end = nowMicros + command.lifetimeMillis() * 1_000L;
      return switch (command.verb()) {
        case GET -> value;
        case SET -> store(command.value(), Step.NEVER);
        case LOCK -> value == 0 ? store(command.value(), end) : 0;
        case UNLOCK -> value != 0 && value == command.value() ? store(0, Step.NEVER) : 0;
        case EXPIRE -> value != 0 ? store(value, end) : 0;
        case DEL -> value != 0 ? store(0, Step.NEVER) : 0;
        case INCR -> ++value;
      };
    }

    private long store(long next, long nextEndMicros) {
      value = next;
      endMicros = nextEndMicros;
      return 1;
    }
  }
}
