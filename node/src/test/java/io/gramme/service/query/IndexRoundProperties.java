package io.gramme.service.query;

import static io.gramme.service.query.QueriedRing.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import io.gramme.CoreRule;
import io.gramme.core.causality.Siblings;
import io.gramme.core.index.Continuation;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermExpression;
import io.gramme.core.index.TermOrder;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.ring.Ring;
import io.gramme.service.query.Queries.Insufficient;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.Page;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.Queries.Turn;
import io.gramme.service.query.QueryPlan.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** Pages of any size against a filter over all records, with differing and failing replicas. */
@CoreRule
class IndexRoundProperties {

  private static Path root;
  private static QueriedRing.Disks disks;

  private record Row(String term, String key) {}

  /** The terms of each key's latest value; no entry for a key that is deleted or has expired. */
  private final Map<String, List<String>> latest = new TreeMap<>();

  private final Set<NodeId> faulty = new HashSet<>();
  private Random random;
  private QueriedRing ring;
  private String index;

  @BeforeContainer
  static void open() throws IOException {
    root = Files.createTempDirectory("queries");
    disks = new QueriedRing.Disks(root);
  }

  @AfterContainer
  static void close() throws IOException {
    disks.close();
    MoreFiles.deleteRecursively(root);
  }

  @Property(tries = 200, shrinking = ShrinkingMode.OFF)
  void pagesEqualFilterOverAllRecordsUnlessQuorumIsMissing(@ForAll long seed) {
    createRing(seed);
    String name = List.of(index, index, index, "$key", "$bucket").get(random.nextInt(5));
    String from = name.equals("$key") ? "k" + random.nextInt(5) : term(-60 + random.nextInt(60));
    String to = name.equals("$key") ? "k" + random.nextInt(99) : term(random.nextInt(70) - 10);
    String part = name.endsWith("_int") || random.nextInt(3) > 0 ? "" : "" + random.nextInt(10);
    TermRange range =
        new TermRange(
            IndexName.of(name),
            termOf(name, from),
            termOf(name, to),
            TermOrder.values()[random.nextInt(2)]);
    Query query = new Query(ring.bucket, range, TermExpression.parse(Blob.utf8(part)));

    List<Row> found = new ArrayList<>();
    TermEntry after = TermEntry.START;
    while (true) {
      int max = 1 + random.nextInt(random.nextBoolean() ? 12 : 400);
      Outcome outcome =
          ring.page(
              new PageRequest(query, after, max, Quorum.QUORUM, Duration.ofSeconds(5), Turn.FIRST));
      if (!withoutQuorum().isEmpty()) {
        assertThat(((Insufficient) outcome).partitions()).isNotEmpty().isSubsetOf(withoutQuorum());
        return;
      }
      assertThat(outcome).isInstanceOf(Page.class);
      Page page = (Page) outcome;
      for (TermEntry entry : page.entries()) found.add(row(range.index(), entry));
      assertThat(page.entries().size()).isBetween(page.isEnd() ? 0 : max, max);
      if (page.isEnd()) break;
      String text = new Continuation(page.entries().get(max - 1)).text();
      after = Continuation.parse(text).orElseThrow().after();
    }
    if (range.isDescending()) Collections.reverse(found);
    assertThat(found).isEqualTo(filter(name, from, to, part));
  }

  private List<Row> filter(String name, String from, String to, String part) {
    Comparator<String> order =
        name.endsWith("_int") ? Comparator.comparing(Integer::valueOf) : Comparator.naturalOrder();
    List<Row> rows = new ArrayList<>();
    latest.forEach((key, terms) -> {
      for (String term : name.startsWith("$") ? Set.of(key) : Set.copyOf(terms)) {
        boolean isInRange = order.compare(from, term) <= 0 && order.compare(term, to) <= 0;
        if ((isInRange || name.equals("$bucket")) && term.contains(part))
          rows.add(new Row(term, key));
      }
    });
    rows.sort(Comparator.comparing(Row::term, order).thenComparing(Row::key));
    return rows;
  }

  private static Row row(IndexName index, TermEntry entry) {
    String key = entry.key().text();
    return new Row(index.hasEntries() ? index.text(entry.term()).text() : key, key);
  }

  private void createRing(long seed) {
    random = new Random(seed);
    latest.clear();
    faulty.clear();
    index = random.nextBoolean() ? "age_int" : "name_bin";
    int partitions = random.nextBoolean() ? 8 : 16;
    int members = 1 + random.nextInt(5);
    Ring layout =
        random.nextInt(3) == 0
            ? QueriedRing.joint(members, members % 5 + 1, partitions)
            : QueriedRing.settled(members, partitions);
    ring = new QueriedRing(disks, layout, seed);
    ring.properties =
        ring.properties.with(Map.of("n_val", List.of(1, 3, 3, 3, 5).get(members - 1)));
    if (random.nextInt(6) == 0) ring.properties = ring.properties.with(Map.of("n_val", 1));
    ring.mayHaveNewReplicas = random.nextInt(4) == 0;
    for (int key = random.nextInt(90); key > 0; key--) write("k" + key);
    for (int faults = random.nextInt(3); faults > 0; faults--)
      addFault(NODES.get(random.nextInt(NODES.size())));
  }

  /** Some replicas have an earlier value. A quorum of each group has the latest one. */
  private void write(String key) {
    List<NodeId> earlier = ring.primaries(key).stream().filter(it -> random.nextBoolean()).toList();
    ring.store(key, QueriedRing.version(1, QueriedRing.value(index, terms())), earlier);
    List<String> terms = terms();
    Value value = QueriedRing.value(index, terms);
    int kind = random.nextInt(8);
    if (kind > 1) latest.put(key, terms);
    Siblings last =
        QueriedRing.version(
            2, kind > 1 ? value : kind == 0 ? new Tombstone() : value.expiring(new Expiry.At(5)));
    int partition = ring.ring.partitionOf(ring.key(key));
    for (List<NodeId> group : groups(partition)) {
      List<NodeId> nodes = new ArrayList<>(group);
      Collections.shuffle(nodes, random);
      int stored = random.nextBoolean() ? nodes.size() : quorum(partition, group);
      ring.store(key, last, nodes.subList(0, stored));
    }
  }

  private List<String> terms() {
    return random.ints(random.nextInt(5), -50, 50).mapToObj(this::term).toList();
  }

  private String term(int number) {
    return index.endsWith("_int") ? "" + number : "t" + (number + 60);
  }

  private static Term termOf(String index, String text) {
    return IndexName.of(index).term(Blob.utf8(text)).orElseThrow();
  }

  private void addFault(NodeId node) {
    if (!faulty.add(node)) return;
    switch (random.nextInt(4)) {
      case 0 -> ring.paused.add(node);
      case 1 -> ring.unverified.add(node);
      default -> ring.standings.put(node, Standing.UNREACHABLE);
    }
  }

  private List<List<NodeId>> groups(int partition) {
    return ring.ring.groups(partition, ring.properties.replicas());
  }

  private int quorum(int partition, List<NodeId> group) {
    int largest = groups(partition).stream().mapToInt(List::size).max().orElseThrow();
    return Math.min(group.size(), largest / 2 + 1);
  }

  private List<Integer> withoutQuorum() {
    return IntStream.range(0, ring.ring.partitions())
        .filter(partition -> groups(partition).stream().anyMatch(it -> lacks(partition, it)))
        .boxed()
        .toList();
  }

  private boolean lacks(int partition, List<NodeId> group) {
    return group.stream().filter(node -> !faulty.contains(node)).count() < quorum(partition, group);
  }
}
