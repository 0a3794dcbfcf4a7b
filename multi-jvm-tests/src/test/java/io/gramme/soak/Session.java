package io.gramme.soak;

import io.gramme.soak.RecordingClient.Result;
import io.gramme.soak.history.Change;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/**
 * A client that reads one key and writes what it has read, a few times in a row and at one node.
 * Some writes use an earlier reading or none, so that they are concurrent.
 *
 * @param others the clients of the other nodes, for reads with a token
 */
record Session(
    RecordingClient client,
    List<RecordingClient> others,
    ActiveKey target,
    SplittableRandom random) {

  private static final int DEFAULT_TIMEOUT_MILLIS = 60_000;

  /** Below the replica timeout: the write fails while a copy waits at a paused node. */
  private static final int SHORT_TIMEOUT_MILLIS = 200;

  private static final int MAX_THINK_MILLIS = 80;

  /** Sends at most {@code writes} writes, and a read after most of them. */
  void run(int writes) throws InterruptedException {
    for (int i = 0; i < writes; i++) {
      OptionalInt number = target.nextWrite();
      if (number.isEmpty()) return;
      Reading basis = percent(10) ? Reading.NONE : target.latest();
      Result<Outcome> written = write(number.getAsInt(), basis);
      if (written.value() == Outcome.REJECTED) return;
      if (written.token().isPresent()) readElsewhere(written.token().get());
      else if (percent(85)) client.read(target.key()).ifPresent(target::setLatest);
      if (percent(30)) Thread.sleep(random.nextInt(MAX_THINK_MILLIS));
    }
  }

  /** Sometimes a further read follows, with the token of the first. */
  private void readElsewhere(Token written) throws InterruptedException {
    Optional<Token> read = readAfter(written);
    if (read.isPresent() && percent(30)) readAfter(read.get());
  }

  private Optional<Token> readAfter(Token token) throws InterruptedException {
    Optional<Result<Reading>> read =
        others.get(random.nextInt(others.size())).readAfter(target.key(), token);
    read.map(Result::value).ifPresent(target::setLatest);
    return read.flatMap(Result::token);
  }

  private Result<Outcome> write(int number, Reading basis) throws InterruptedException {
    int timeoutMillis = percent(15) ? SHORT_TIMEOUT_MILLIS : DEFAULT_TIMEOUT_MILLIS;
    return client.write(target.key(), change(number, basis), basis.context(), timeoutMillis);
  }

  private Change change(int number, Reading basis) {
    List<String> seen = basis.content().values();
    return switch (target.key().kind()) {
      case LAST_WRITE_WINS, SIBLINGS ->
          !seen.isEmpty() && percent(30) ? Change.delete(seen) : Change.put(value(number), seen);
      case COUNTER -> increment(number);
      case SET -> !seen.isEmpty() && percent(15) ? Change.delete(seen) : addOrRemove(number, seen);
      case MAP -> percent(25) ? increment(number) : addOrRemove(number, seen);
      case CONSISTENT -> throw new IllegalArgumentException("not ordinary: " + target.key());
    };
  }

  private Change addOrRemove(int number, List<String> seen) {
    if (seen.isEmpty() || percent(40)) return Change.add(value(number));
    return Change.remove(seen.get(random.nextInt(seen.size())));
  }

  private Change increment(int number) {
    long amount = BigInteger.valueOf(Change.RADIX).pow(number).longValueExact();
    return Change.increment(percent(25) ? -amount : amount);
  }

  private String value(int number) {
    Key key = target.key();
    if (!Buckets.isDataType(key.kind())) return IndexPages.value(key, number);
    boolean isRegister = key.kind() == Key.Kind.MAP && percent(50);
    return (isRegister ? KeyRequests.REGISTER : "v") + number + "-" + key.name();
  }

  private boolean percent(int probability) {
    return random.nextInt(100) < probability;
  }
}
