package io.gramme.pb.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gramme.api.access.Requester;
import io.gramme.api.buckets.NamePages;
import io.gramme.api.limits.ByteBudget;
import io.gramme.core.model.Blob;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.wire.ListBucketsResponse;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Outcome;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The frames of lists whose pages a test completes one by one. */
class ListFramesTest {

  private static final ListBucketsResponse DONE =
      ListBucketsResponse.newBuilder().setDone(true).build();
  private static final String LONG = "n".repeat(4_000);
  private static final String UNCOVERED = "no verified replica responded for the partitions [3]";

  private final List<CompletableFuture<Outcome>> requested = new ArrayList<>();
  private final NamePages pages =
      NamePages.within(this::request, new Listing.BucketNames("default"), Duration.ofMinutes(1));
  private final NameStream stream =
      new NameStream(
          pages, names -> ListBucketsResponse.newBuilder().addAllBuckets(names).build(), DONE);
  private final ByteBudget budget = new ByteBudget(30_000);

  @Test
  void readsNextPageOnlyAfterSocketHasTakenFrame() {
    Reply.Part first = (Reply.Part) reply(stream.next(), page(false, "a"));
    assertThat(requested).hasSize(1);
    Reply.Part second = (Reply.Part) reply(first.next().get(), page(true, "b"));
    assertThat(names(second)).containsExactly("b");
    assertThat(second.next().get().toCompletableFuture()).isCompletedWithValue(Reply.of(DONE));
    assertThat(requested).hasSize(2);
  }

  @Test
  void sendsNoPartForPageWithoutNames() {
    CompletionStage<Reply> frame = stream.next();
    complete(page(false));
    assertThat(reply(frame, page(true))).isEqualTo(Reply.of(DONE));
  }

  @Test
  void endsStreamWithErrorWhenPartitionIsUncovered() {
    Reply.Part first = (Reply.Part) reply(stream.next(), page(false, "a"));
    assertThat(error(reply(first.next().get(), uncovered()))).isEqualTo(UNCOVERED);
  }

  @Test
  void endsStreamWithErrorWhenLaterPageFails() {
    Reply.Part first = (Reply.Part) reply(stream.next(), page(false, "a"));
    Reply last = reply(first.next().get(), new Listing.Refused(new Refusal.TimedOut()));
    assertThat(error(last)).isEqualTo("timeout");
  }

  @Test
  void returnsErrorInPlaceOfWholeListWhenPartitionIsUncovered() {
    CompletionStage<Reply> frame = new WholeBucketList(pages, 1 << 20, reserve(0)).reply();
    complete(page(false, LONG, LONG, LONG, LONG, LONG));
    assertThat(error(reply(frame, uncovered()))).isEqualTo(UNCOVERED);
    assertThat(budget.taken()).isZero();
  }

  @Test
  void returnsOverloadWhenWholeListExceedsBudget() {
    long other = 20_000;
    reserve(other);
    CompletionStage<Reply> frame = new WholeBucketList(pages, 1 << 20, reserve(0)).reply();
    assertThat(reply(frame, page(true, LONG, LONG, LONG, LONG, LONG))).isEqualTo(Reply.OVERLOAD);
    assertThat(budget.taken()).isEqualTo(other);
  }

  @Test
  void stopsReadAndReleasesMemoryWhenWholeListIsClosed() {
    WholeBucketList list = new WholeBucketList(pages, 1 << 20, reserve(0));
    CompletionStage<Reply> frame = list.reply();
    complete(page(false, LONG, LONG, LONG, LONG, LONG));
    assertThat(budget.taken()).isGreaterThan(20_000);
    list.close();
    assertThat(requested).hasSize(2).last().matches(CompletableFuture::isCancelled);
    assertThat(budget.taken()).isZero();
    assertThat(frame.toCompletableFuture()).isCompletedWithValueMatching(Reply::isError);
  }

  private CompletionStage<Outcome> request(
      Listing.Subject subject, Position from, int max, Duration timeout) {
    CompletableFuture<Outcome> page = new CompletableFuture<>();
    requested.add(page);
    return page;
  }

  private void complete(Outcome page) {
    requested.get(requested.size() - 1).complete(page);
  }

  private Reply reply(CompletionStage<Reply> frame, Outcome page) {
    complete(page);
    assertThat(frame.toCompletableFuture()).isCompleted();
    return frame.toCompletableFuture().join();
  }

  private static Page page(boolean isEnd, String... names) {
    List<Blob> all = Stream.of(names).map(Blob::utf8).toList();
    return new Page(all, new Position(1, Blob.EMPTY, true), isEnd, List.of());
  }

  private static Page uncovered() {
    return new Page(List.of(Blob.utf8("z")), new Position(8, Blob.EMPTY, false), true, List.of(3));
  }

  private static List<String> names(Reply reply) {
    return ((ListBucketsResponse) reply.message())
        .getBucketsList().stream().map(ByteString::toStringUtf8).toList();
  }

  private static String error(Reply reply) {
    return ((Reply.Failure) reply).text();
  }

  private ByteBudget.Reservation reserve(long bytes) {
    ByteBudget.Reservation reservation = budget.open(() -> new Requester.OfUser("shop"));
    assertThat(reservation.resize(bytes)).isTrue();
    return reservation;
  }
}
