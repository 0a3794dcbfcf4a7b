package io.gramme.service.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.service.listing.Coverage.Source;
import io.gramme.service.listing.Listing.BucketNames;
import io.gramme.service.listing.Listing.Keys;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import io.gramme.service.listing.Listing.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListingRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Subject KEYS = new Keys(Bucket.of("carts"));
  private static final Subject BUCKETS = new BucketNames("default");

  private final List<ListingRound.Ask> asked = new ArrayList<>();
  private List<Source> sources = List.of(new Source(ANN, true), new Source(BOB, true));

  /** The names in each partition, equal on all replicas. */
  private static final List<List<String>> RING =
      List.of(List.of("a", "d", "g"), List.of(), List.of("b", "d"), List.of("c", "z"));

  @Test
  void listsAllPartitionsInOrder() {
    Page page = listPage(KEYS, Position.START, 100, node -> true, node -> true);
    assertThat(texts(page)).containsExactly("a", "d", "g", "b", "d", "c", "z");
    assertThat(page.isEnd()).isTrue();
    assertThat(page.uncovered()).isEmpty();
    assertThat(page.next().isWhole()).isTrue();
  }

  @Test
  void continuesPageOnAnyReplica() {
    List<String> all = new ArrayList<>();
    Position from = Position.START;
    Page page;
    do {
      page = listPage(KEYS, from, 2, node -> true, node -> true);
      assertThat(page.names()).hasSizeLessThanOrEqualTo(2);
      all.addAll(texts(page));
      from = Position.parse(page.next().text()).orElseThrow();
    } while (!page.isEnd());
    assertThat(all).containsExactly("a", "d", "g", "b", "d", "c", "z");
  }

  @Test
  void asksNextReplicaAfterFailure() {
    Page page = listPage(KEYS, Position.START, 100, BOB::equals, node -> true);
    assertThat(page.names()).hasSize(7);
    assertThat(page.uncovered()).isEmpty();
  }

  @Test
  void usesUnverifiedReplicaOnlyWithoutVerifiedOne() {
    Page known = listPage(KEYS, Position.START, 100, node -> true, BOB::equals);
    assertThat(known.uncovered()).isEmpty();
    assertThat(asked).extracting(ListingRound.Ask::node).contains(ANN, BOB);
    Page page = listPage(KEYS, Position.START, 100, node -> true, node -> false);
    assertThat(page.names()).hasSize(7);
    assertThat(page.uncovered()).containsExactly(0, 1, 2, 3);
    assertThat(page.next().isWhole()).isFalse();
  }

  @Test
  void asksAnotherReplicaWhenOneDoesNotStoreAllBuckets() {
    sources = List.of(new Source(ANN, false), new Source(BOB, true));
    Page whole = listPage(BUCKETS, Position.START, 100, node -> true, node -> true);
    assertThat(whole.uncovered()).isEmpty();
    assertThat(asked).extracting(ListingRound.Ask::node).contains(BOB);
    Page partial = listPage(BUCKETS, Position.START, 100, ANN::equals, node -> true);
    assertThat(partial.names()).hasSize(6);
    assertThat(partial.uncovered()).containsExactly(0, 1, 2, 3);
  }

  @Test
  void limitsBytesOfPage() {
    Blob first = Blob.utf8("a".repeat(4_000));
    Set<Blob> names =
        IntStream.range(0, 300)
            .mapToObj(number -> Blob.utf8(first.text() + (char) ('a' + number % 26) + number))
            .collect(Collectors.toSet());
    for (Subject subject : List.of(KEYS, BUCKETS)) {
      List<Blob> all = new ArrayList<>();
      Page page = new Page(List.of(), Position.START, false, List.of());
      while (!page.isEnd()) {
        page = listPage(List.of(names), subject, page.next(), 10_000, node -> true, node -> true);
        assertThat(page.names().stream().mapToLong(Blob::size).sum())
            .isLessThan(Listing.MAX_NAME_BYTES + 2 * 4_096);
        all.addAll(page.names());
      }
      assertThat(all).hasSize(names.size()).hasSameElementsAs(names).isSorted();
    }
  }

  @Test
  void reportsUncoveredPartitionInLaterPositions() {
    Page page = listPage(KEYS, Position.START, 100, node -> false, node -> true);
    assertThat(page.names()).isEmpty();
    assertThat(page.uncovered()).containsExactly(0, 1, 2, 3);
    assertThat(page.isEnd()).isTrue();
    Position broken = new Position(2, Blob.EMPTY, false);
    Page later = listPage(KEYS, broken, 100, node -> true, node -> true);
    assertThat(later.uncovered()).isEmpty();
    assertThat(later.next().isWhole()).isFalse();
  }

  @Test
  void listsEachBucketOnceInOrder() {
    Page page = listPage(BUCKETS, Position.START, 100, node -> true, node -> true);
    assertThat(texts(page)).containsExactly("a", "b", "c", "d", "g", "z");
    assertThat(page.isEnd()).isTrue();
  }

  @Test
  void listsAllBucketsInPages() {
    List<String> all = new ArrayList<>();
    Position from = Position.START;
    Page page;
    do {
      page = listPage(BUCKETS, from, 2, node -> true, node -> true);
      assertThat(page.names()).hasSizeLessThanOrEqualTo(2);
      all.addAll(texts(page));
      from = page.next();
    } while (!page.isEnd());
    assertThat(all).containsExactly("a", "b", "c", "d", "g", "z");
  }

  @Test
  void parsesOnlyValidPositions() {
    Position position = new Position(63, Blob.utf8("k/\u00e9"), false);
    assertThat(Position.parse(position.text())).contains(position);
    for (String text : List.of("", "!", "AA", "Ag", "AQ", "Af____8P", "Af____________"))
      assertThat(Position.parse(text)).as(text).isEmpty();
  }

  private Page listPage(
      Subject subject,
      Position from,
      int max,
      Predicate<NodeId> answers,
      Predicate<NodeId> isVerified) {
    List<Set<Blob>> ring = RING.stream().map(ListingRoundTest::blobs).toList();
    return listPage(ring, subject, from, max, answers, isVerified);
  }

  /** A page from replicas that return one or two names per reply. */
  private Page listPage(
      List<Set<Blob>> ring,
      Subject subject,
      Position from,
      int max,
      Predicate<NodeId> answers,
      Predicate<NodeId> isVerified) {
    asked.clear();
    ListingRound round = new ListingRound(subject, from, max, ring.size(), partition -> sources);
    while (round.next() instanceof ListingRound.Ask ask) {
      asked.add(ask);
      if (!answers.test(ask.node())) {
        round.onFailure();
        continue;
      }
      TreeSet<Blob> there = new TreeSet<>(ring.get(ask.partition()));
      List<Blob> rest =
          ask.after().size() == 0
              ? List.copyOf(there)
              : List.copyOf(there.tailSet(ask.after(), false));
      List<Blob> slice = rest.subList(0, Math.min(Math.min(2, ask.limit()), rest.size()));
      Blob last = slice.isEmpty() ? ask.after() : slice.get(slice.size() - 1);
      round.onListed(slice, last, slice.size() == rest.size(), isVerified.test(ask.node()));
    }
    return ((ListingRound.Done) round.next()).page();
  }

  private static Set<Blob> blobs(List<String> texts) {
    return Set.copyOf(texts.stream().map(Blob::utf8).toList());
  }

  private static List<String> texts(Page page) {
    return Stream.of(page.names()).flatMap(List::stream).map(Blob::text).toList();
  }
}
