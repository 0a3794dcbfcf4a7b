package io.gramme.cluster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.catalog.CatalogTransfers.Page;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CatalogTransfersTest {

  private static final String PEER = "bob";

  /** Each entry is its own size in bytes. */
  private final CatalogTransfers<String, Integer> transfers = new CatalogTransfers<>(size -> size);

  @Test
  void sendsNextPageAfterConfirmation() {
    List<Integer> catalog = Collections.nCopies(200, 20_000);
    List<Integer> received = new ArrayList<>();
    Optional<Page<String, Integer>> page = transfers.begin(PEER, () -> catalog);
    int pages = 0;
    for (; page.isPresent(); pages++) {
      long bytes = page.get().entries().stream().mapToLong(size -> size).sum();
      assertThat(bytes).isLessThanOrEqualTo(CatalogTransfers.PAGE_BYTES);
      received.addAll(page.get().entries());
      page = transfers.confirm(page.get().round());
    }
    assertThat(received).isEqualTo(catalog);
    assertThat(pages).isEqualTo(4);
  }

  @Test
  void sendsOversizedEntryAlone() {
    List<Integer> catalog = Collections.nCopies(3, 2 << 20);
    Page<String, Integer> first = transfers.begin(PEER, () -> catalog).orElseThrow();
    assertThat(first.entries()).hasSize(1);
    assertThat(transfers.confirm(first.round()).orElseThrow().entries()).hasSize(1);
  }

  /** A node that returns after a partition must not wait until the lost page has timed out. */
  @Test
  void repeatsUnconfirmedPageWhenPeerAsksAgain() {
    List<Integer> catalog = Collections.nCopies(200, 20_000);
    Page<String, Integer> first = transfers.begin(PEER, () -> catalog).orElseThrow();
    assertThat(transfers.begin(PEER, () -> catalog)).contains(first);
    Page<String, Integer> second = transfers.confirm(first.round()).orElseThrow();
    assertThat(transfers.confirm(first.round())).as("the second copy arrives too").isEmpty();
    assertThat(transfers.begin(PEER, () -> catalog)).contains(second);
  }

  @Test
  void startsTransferAgainAfterAbandonedPage() {
    List<Integer> catalog = Collections.nCopies(200, 20_000);
    Page<String, Integer> first = transfers.begin(PEER, () -> catalog).orElseThrow();
    transfers.abandon(first.round());
    assertThat(transfers.confirm(first.round())).isEmpty();
    assertThat(transfers.begin(PEER, () -> catalog).orElseThrow().entries()).isNotEmpty();
  }

  @Test
  void ignoresPeersAboveLimit() {
    List<Integer> catalog = List.of(10);
    Page<String, Integer> first = transfers.begin("0", () -> catalog).orElseThrow();
    for (int i = 1; i < CatalogTransfers.MAX_CONCURRENT; i++)
      assertThat(transfers.begin("" + i, () -> catalog)).isPresent();
    assertThat(transfers.begin(PEER, () -> catalog)).isEmpty();
    transfers.confirm(first.round());
    assertThat(transfers.begin(PEER, () -> catalog)).isPresent();
  }
}
