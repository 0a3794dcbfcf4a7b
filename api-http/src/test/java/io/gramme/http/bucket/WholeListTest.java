package io.gramme.http.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.limits.ByteBudget;
import io.gramme.http.bucket.WholeList.Gathered;
import io.gramme.http.exchange.Response;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;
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

class WholeListTest {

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
    Gathered gathered = gather(LONG).join();
    assertThat(budget.taken()).isGreaterThan(PAGES * NAME.size());
    Response response = gathered.releaseAndReturn();
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.body().size()).isGreaterThan(PAGES * NAME.size());
    assertThat(budget.taken()).isZero();
  }

  @Test
  void returns503AndReleasesReservationAboveBudget() {
    int others = ALL - 5 * NAME.size();
    budget.take(others).orElseThrow();
    Response response = gather(LONG).join().releaseAndReturn();
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.headers()).anyMatch(header -> header.isNamed("Retry-After"));
    assertThat(budget.taken()).isEqualTo(others);
  }

  @Test
  void stopsReadingWhenClientDisconnects() {
    CompletableFuture<Outcome> page = new CompletableFuture<>();
    CompletableFuture<Gathered> gathered = gather((subject, from, max, timeout) -> page);
    assertThat(gathered).isNotCompleted();
    disconnected.complete(null);
    assertThat(page).isCancelled();
    assertThat(gathered.join().response().status()).isEqualTo(503);
  }

  private CompletableFuture<Gathered> gather(Listing listing) {
    ListedNames form = new ListedNames(new Keys(Bucket.of("carts")), false);
    return new WholeList(listing, form, Map.of(), 1 << 20, budget, Duration.ofMinutes(1))
        .gather(disconnected)
        .toCompletableFuture();
  }
}
