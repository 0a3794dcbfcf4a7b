package io.gramme.http.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.Requester;
import io.gramme.api.buckets.NamePages;
import io.gramme.api.limits.ByteBudget;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.http.exchange.DeferredResponse.Later;
import io.gramme.http.exchange.Response;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Keys;
import io.gramme.service.listing.Listing.Outcome;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WholeListResponseTest {

  private static final int ALL = 300_000;
  private static final int PAGES = 10;
  private static final Blob NAME = Blob.utf8("n".repeat(10_000));

  /** A list of {@link #PAGES} names, one per page. */
  private static final Listing LONG =
      (subject, from, max, timeout) -> {
        Position next = new Position(from.partition() + 1, Blob.EMPTY, true);
        boolean isEnd = next.partition() == PAGES;
        return CompletableFuture.completedStage(new Page(List.of(NAME), next, isEnd, List.of()));
      };

  private final ByteBudget budget = new ByteBudget(ALL);
  private final CompletableFuture<Void> disconnected = new CompletableFuture<>();

  @Test
  void holdsReservationUntilListIsReturned() {
    Later<?> gathered = gather(LONG);
    assertThat(budget.taken()).isGreaterThan(PAGES * NAME.size());
    Response response = response(gathered);
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.body().size()).isGreaterThan(PAGES * NAME.size());
    assertThat(budget.taken()).isZero();
  }

  @Test
  void returns503AndReleasesReservationAboveBudget() {
    int others = ALL - 5 * NAME.size();
    reserve(others);
    Response response = response(gather(LONG));
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.headers()).anyMatch(header -> header.isNamed("Retry-After"));
    assertThat(budget.taken()).isEqualTo(others);
  }

  @Test
  void stopsReadingWhenClientDisconnects() {
    CompletableFuture<Outcome> page = new CompletableFuture<>();
    Later<?> gathered = gather((subject, from, max, timeout) -> page);
    assertThat(gathered.stage().toCompletableFuture()).isNotCompleted();
    disconnected.complete(null);
    assertThat(page).isCancelled();
    assertThat(response(gathered).status()).isEqualTo(503);
  }

  private Later<?> gather(Listing listing) {
    ListedNames form = new ListedNames(new Keys(Bucket.of("carts")), false);
    NamePages pages = NamePages.within(listing, form.subject(), Duration.ofMinutes(1));
    return (Later<?>)
        new WholeListResponse(pages, form, Map.of(), 1 << 20, reserve(0)).deferred(disconnected);
  }

  private static <T> Response response(Later<T> later) {
    return later.then().apply(later.stage().toCompletableFuture().join());
  }

  private ByteBudget.Reservation reserve(long bytes) {
    ByteBudget.Reservation reservation = budget.open(() -> new Requester.OfUser("shop"));
    assertThat(reservation.resize(bytes)).isTrue();
    return reservation;
  }
}
