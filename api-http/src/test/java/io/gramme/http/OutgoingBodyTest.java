package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.Requester;
import io.gramme.api.limits.ByteBudget;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Body;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class OutgoingBodyTest {

  private static final int SIZE = 1_000_000;
  private static final Duration LONG = Duration.ofMinutes(1);
  private static ActorSystem<Void> system;

  private final ByteBudget budget = new ByteBudget(SIZE);
  private final byte[] bytes = bytes();

  @BeforeAll
  static void start() {
    system = ActorSystem.create(Behaviors.empty(), "bodies");
  }

  @Test
  void holdsReservationUntilLastPieceIsTaken() throws Exception {
    SinkQueueWithCancel<ByteString> reader = body(LONG).runWith(Sink.queue(1), system);
    ByteString read = reader.pull().toCompletableFuture().get().orElseThrow();
    assertThat(budget.taken()).isEqualTo(SIZE);
    while (read.length() < SIZE)
      read = read.concat(reader.pull().toCompletableFuture().get().orElseThrow());
    assertThat(reader.pull().toCompletableFuture().get()).isEmpty();
    assertThat(read.toArrayUnsafe()).isEqualTo(bytes);
    Awaitility.await().until(() -> budget.taken() == 0);
  }

  @Test
  void releasesReservationWhenClientDisconnects() throws Exception {
    body(LONG).runWith(Sink.head(), system).toCompletableFuture().get();
    Awaitility.await().until(() -> budget.taken() == 0);
  }

  @Test
  void releasesReservationWhenClientIsTooSlow() throws Exception {
    var reader = body(Duration.ofMillis(50)).runWith(Sink.queue(1), system);
    reader.pull().toCompletableFuture().get();
    Awaitility.await().until(() -> budget.taken() == 0);
  }

  private Source<ByteString, NotUsed> body(Duration timeout) {
    ByteBudget.Reservation reservation = reserve(SIZE);
    return OutgoingBody.pieces(Body.of(pieces()), reservation, timeout, system);
  }

  /** One blob that is longer than a piece, and several short ones. */
  private List<Blob> pieces() {
    List<Blob> pieces = new ArrayList<>();
    pieces.add(Blob.wrap(Arrays.copyOf(bytes, SIZE / 2)));
    pieces.add(Blob.EMPTY);
    for (int at = SIZE / 2; at < SIZE; at += 1_000)
      pieces.add(Blob.wrap(Arrays.copyOfRange(bytes, at, at + 1_000)));
    return pieces;
  }

  private static byte[] bytes() {
    byte[] random = new byte[SIZE];
    new Random(1).nextBytes(random);
    return random;
  }

  @AfterAll
  static void stop() {
    system.terminate();
  }

  private ByteBudget.Reservation reserve(long bytes) {
    ByteBudget.Reservation reservation = budget.open(() -> new Requester.OfUser("shop"));
    assertThat(reservation.resize(bytes)).isTrue();
    return reservation;
  }
}
