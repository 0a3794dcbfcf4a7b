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
import java.util.List;

/**
 * A client of one node's Redis port. It sends each command once, and appends it to the history.
 * Each pipeline has a new connection, so that a port that was closed before leaves no unknown
 * outcome.
 */
record RedisClient(InetSocketAddress address, int node, HistoryFile history) {

  /** Longer than a command may wait in the node. */
  private static final int TIMEOUT_MILLIS = 15_000;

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
