package io.gramme.soak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gramme.soak.history.Entry.RedisRequest;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.RedisCommand;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A client of one node's Redis port. It sends each command once, and appends it to the history.
 * Each pipeline has a new connection, so that a port that was closed before leaves no unknown
 * outcome.
 */
record RedisClient(InetSocketAddress address, int node, HistoryFile history) {

  /** Longer than a command may wait in the node. */
  private static final int TIMEOUT_MILLIS = 15_000;

  private static final int LOCK_ATTEMPTS = 3;

  private static final String UNLOCK =
      "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

  /** The end of a command. */
  private record Answer(Outcome outcome, long result, String error) {

    static Answer of(long result) {
      return new Answer(Outcome.SUCCEEDED, result, "");
    }
  }

  /** Sends some commands at once, so that they can share a batch. */
  List<RedisRequest> send(Key key, List<RedisCommand> commands) {
    List<RedisRequest> sent = new ArrayList<>();
    long beginMicros = history.nowMicros();
    Outcome withoutReply = Outcome.REJECTED;
    try (Socket socket = new Socket()) {
      socket.connect(address, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      withoutReply = Outcome.UNKNOWN;
      socket.getOutputStream().write(pipeline(key, commands));
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      for (RedisCommand command : commands) sent.add(append(key, command, beginMicros, answer(in)));
    } catch (IOException e) {
      for (RedisCommand command : commands.subList(sent.size(), commands.size()))
        sent.add(append(key, command, beginMicros, new Answer(withoutReply, 0, e.toString())));
    }
    return sent;
  }

  /**
   * Adds 1 under a lock. One pipeline takes the lock and reads, and a second one writes and
   * releases it. The history gets an increment, so its check finds a lost update.
   *
   * @return whether the lock is certainly not left behind
   */
  boolean incrementUnderLock(Key key) {
    String lock = key.name() + ":lock";
    long beginMicros = history.nowMicros();
    try (Socket socket = new Socket()) {
      try {
        socket.connect(address, TIMEOUT_MILLIS);
      } catch (IOException closed) {
        return true;
      }
      socket.setSoTimeout(TIMEOUT_MILLIS);
      for (int i = 0; i < LOCK_ATTEMPTS; i++) {
        List<Answer> first = exchange(socket, "SET " + lock + " 1 NX", "GET " + key.name());
        if (first.get(0).outcome() == Outcome.REJECTED) return true;
        if (first.get(0).equals(Answer.of(0))) continue;
        if (first.stream().anyMatch(it -> it.outcome() != Outcome.SUCCEEDED)) return false;
        long next = first.get(1).result() + 1;
        List<Answer> second = exchange(socket, "SET " + key.name() + " " + next, "DEL " + lock);
        append(
            key,
            RedisCommand.of(RedisCommand.Verb.INCR),
            beginMicros,
            second.get(0).equals(Answer.of(1)) ? Answer.of(next) : second.get(0));
        return second.stream().allMatch(Answer.of(1)::equals);
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static List<Answer> exchange(Socket socket, String first, String second) {
    try {
      socket.getOutputStream().write((first + "\r\n" + second + "\r\n").getBytes(ISO_8859_1));
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      return List.of(answer(in), answer(in));
    } catch (IOException e) {
      return Collections.nCopies(2, new Answer(Outcome.UNKNOWN, 0, e.toString()));
    }
  }

  private RedisRequest append(Key key, RedisCommand command, long beginMicros, Answer answer) {
    var exchange = new Exchange(node, history.since(beginMicros), answer.outcome(), answer.error());
    var request = new RedisRequest(key, exchange, command, answer.result());
    history.append(request);
    return request;
  }

  private static byte[] pipeline(Key key, List<RedisCommand> commands) {
    StringBuilder text = new StringBuilder();
    for (RedisCommand command : commands) {
      List<String> words = words(key.name(), command);
      text.append('*').append(words.size()).append("\r\n");
      for (String word : words) text.append("$%d\r\n%s\r\n".formatted(word.length(), word));
    }
    return text.toString().getBytes(ISO_8859_1);
  }

  private static List<String> words(String key, RedisCommand command) {
    String value = Long.toString(command.value());
    String millis = Integer.toString(command.lifetimeMillis());
    return switch (command.verb()) {
      case GET, DEL, INCR -> List.of(command.verb().name(), key);
      case SET -> List.of("SET", key, value);
      case LOCK -> List.of("SET", key, value, "NX", "PX", millis);
      case UNLOCK -> List.of("EVAL", UNLOCK, "1", key, value);
      case EXPIRE -> List.of("PEXPIRE", key, millis);
    };
  }

  private static Answer answer(BufferedReader in) throws IOException {
    String line = line(in);
    if (line.equals("+OK")) return Answer.of(1);
    if (line.equals("$-1")) return Answer.of(0);
    if (line.startsWith("-TRYAGAIN")) return new Answer(Outcome.REJECTED, 0, line);
    if (line.startsWith("-ERR outcome unknown")) return new Answer(Outcome.FAILED, 0, line);
    String number = line.startsWith("$") ? ":" + line(in) : line;
    return number.matches(":\\d{1,18}")
        ? Answer.of(Long.parseLong(number.substring(1)))
        : new Answer(Outcome.INVALID, 0, number);
  }

  private static String line(BufferedReader in) throws IOException {
    String line = in.readLine();
    if (line == null) throw new EOFException("the node has closed the connection");
    return line;
  }
}
