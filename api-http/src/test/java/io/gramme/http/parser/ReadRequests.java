package io.gramme.http.parser;

import io.gramme.http.exchange.Header;
import io.gramme.http.parser.RequestReader.Event;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/** The requests that a {@link RequestReader} finds in the bytes of a connection. */
final class ReadRequests {

  static final HeadLimits LIMITS = new HeadLimits(256 << 10, 32 << 10, 1024, 256, 64 << 10);

  /** A request with its complete body. For a rejection, the method is the status code. */
  record Read(String method, int segments, List<Header> headers, String body) {}

  private final RequestReader reader = new RequestReader(LIMITS, bytes -> true);
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private final List<Read> requests = new ArrayList<>();
  private Optional<Head> begun = Optional.empty();

  private ReadRequests() {}

  /** The requests in a text. Each char is one byte. */
  static List<Read> of(String text) {
    return of(text, List.of());
  }

  /**
   * The requests in a text that arrives in several packets.
   *
   * @param cuts the packet boundaries, in any order
   */
  static List<Read> of(String text, List<Integer> cuts) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    int[] ends = cuts.stream().mapToInt(cut -> cut % (bytes.length + 1)).sorted().toArray();
    ReadRequests all = new ReadRequests();
    int from = 0;
    for (int end : ends) {
      all.add(Arrays.copyOfRange(bytes, from, end));
      from = end;
    }
    all.add(Arrays.copyOfRange(bytes, from, bytes.length));
    return all.requests;
  }

  private void add(byte[] packet) {
    reader.add(ByteString.fromArrayUnsafe(packet));
    for (Optional<Event> event = reader.next(); event.isPresent(); event = reader.next())
      add(event.get());
  }

  private void add(Event event) {
    if (event instanceof Event.Whole whole) add(whole.head(), whole.body().bytes());
    if (event instanceof Event.Begun started) begun = Optional.of(started.head());
    if (event instanceof Event.Part part) body.writeBytes(part.bytes().toArray());
    if (event instanceof Event.End) {
      add(begun.orElseThrow(), body.toByteArray());
      body.reset();
    }
    if (event instanceof Event.Rejected rejected) reject(rejected.response().status());
    if (event instanceof Event.Broken) reject(400);
  }

  private void add(Head head, byte[] bytes) {
    requests.add(
        new Read(
            head.request().method(),
            head.request().target().segments().size(),
            head.request().headers(),
            new String(bytes, StandardCharsets.ISO_8859_1)));
  }

  private void reject(int status) {
    requests.add(new Read(String.valueOf(status), 0, List.of(), ""));
  }
}
