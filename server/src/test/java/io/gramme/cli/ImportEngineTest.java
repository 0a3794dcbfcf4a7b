package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.copy.importing.ExistingKeys;
import io.gramme.cli.copy.importing.ImportOptions;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.importing.Source;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What all sources of an import share, against a whole node. */
@Tag("cluster")
class ImportEngineTest {

  private static LocalRing ring;

  @TempDir Path state;

  /** Items in memory. */
  private record Items(Iterator<Item> items, Optional<String> fingerprint) implements Source {

    @Override
    public String name() {
      return "items";
    }

    @Override
    public Optional<Item> next() {
      return items.hasNext() ? Optional.of(items.next()) : Optional.empty();
    }

    @Override
    public Optional<ProgressBar> progress() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }

  /** Sends all requests to the node, except the batches that contain a text. */
  private record Refusing(String text) implements NodeClient {

    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public NodeResponse send(String node, String method, String path, JsonNode body)
        throws NodeUnreachableException {
      return LocalRing.CLIENT.send(node, method, path, body);
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      return Blob.wrap(request.body()).text().contains(text)
          ? new ObjectResponse(409, Map.of(), Blob.utf8("the disk is full").bytes())
          : LocalRing.CLIENT.exchange(node, request);
    }
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    ring = LocalRing.create(folder, 1, 8);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void continuesBeforeTheFirstBatchThatIsNotAcknowledged() throws Exception {
    List<Item> items = lines("continued", 400);
    items.set(3, new Item.Rejected("line 3", "no JSON"));
    items.set(300, entry("continued", "key-7.", "repeated"));

    ImportRun stopped = run(new Refusing("key-130."), options(false, false), "a", items);
    ImportRun continued = copy("a", items);

    assertThat(stopped.exit()).isEqualTo(1);
    assertThat(stopped.out())
        .isEqualTo("Incomplete, after at least 128 keys: 127 copied; 1 rejected.");
    assertThat(stopped.err()).contains("the disk is full");
    assertThat(continued.err()).contains("after 128 keys", "2 keys are not copied");
    assertThat(continued.out()).startsWith("400 keys");
    assertThat(Files.readAllLines(state.resolve("rejected.jsonl")))
        .satisfiesExactly(
            line -> assertThat(line).contains("line 3", "no JSON"),
            line -> assertThat(line).contains("key-7.", "more than once"));
    assertThat(copy("a", items).out()).isEqualTo("400 keys: 398 equal; 2 rejected.");
    assertThat(ring.get("/buckets/continued/keys/key-7.").text()).isEqualTo("7");
  }

  @Test
  void continuesOnlyWithTheSameTreatmentOfExistingKeys() throws Exception {
    ring.change(LocalRing.put("/buckets/used/keys/key-1.", "client"));
    List<Item> items = lines("used", 200);
    var adding = new ImportOptions(state, OptionalInt.empty(), false, false, ExistingKeys.KEEP);
    var replacing =
        new ImportOptions(state, OptionalInt.empty(), false, false, ExistingKeys.OVERWRITE);
    run(new Refusing("key-130."), adding, "a", items);

    assertThat(run(new Refusing("key-130."), adding, "a", items).err()).contains("Continuing");
    assertThat(run(LocalRing.CLIENT, replacing, "a", items).exit()).isZero();
    assertThat(ring.get("/buckets/used/keys/key-1.").text()).isEqualTo("1");
  }

  @Test
  void keepsTheRejectedRowsOfEarlierImports() {
    copy("a", List.of(new Item.Rejected("line 1", "first")));
    copy("b", List.of(new Item.Rejected("line 1", "second")));

    assertThat(copy("c", List.of()).err()).contains("rejected-2.jsonl");
    assertThat(state.resolve("rejected-1.jsonl")).content().contains("first");
    assertThat(state.resolve("rejected-2.jsonl")).content().contains("second");
  }

  @Test
  void storesAnExportUnderAnotherName(@TempDir Path folder) throws Exception {
    String lines =
        "{'bucket':'old','props':{'n_val':2}}\n{'bucket':'old','key':'k','siblings':[{'value':{}}]}";
    Path file = Files.writeString(folder.resolve("e.jsonl"), lines.replace('\'', '"'));

    RestoreRun.run(
        new Gramme(LocalRing.CLIENT, ring.address()),
        List.of("import", "" + file, "--into", "new", "--state", "" + state));

    assertThat(ring.get("/buckets/new/keys/k").text()).isEqualTo("{}");
    assertThat(ring.read("/buckets/new/props").at("/props/n_val").asInt()).isEqualTo(2);
    assertThat(ring.get("/buckets/old/keys/k").status()).isEqualTo(404);
  }

  @Test
  void dryRunShowsRowsAndRejectionsAndStoresNothing(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("t.csv"), "id;city;note\n1;Oslo;" + "x".repeat(1 << 20) + "\n1;Rome;\n");

    RestoreRun run =
        RestoreRun.run(
            new Gramme(new Refusing(""), ring.address()),
            List.of(
                "import",
                "" + file,
                "--bucket=dry",
                "--key=id",
                "--index=city",
                "--dry-run",
                "--state=" + state));

    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out())
        .contains("--separator ';'", "'id', 'city'", "line 2: dry/1", "city_bin=Oslo")
        .contains("Rejected: line 3", "Values above 1 MiB: 1.", "accept 1 and reject 1.");
    assertThat(state).isEmptyDirectory();
  }

  @Test
  void countsItsReadsAsNoRequestsOfClients() throws Exception {
    long before = ring.read("/stats").required("node_gets_total").asLong();

    assertThat(copy("a", lines("unmeasured", 5)).exit()).isZero();

    assertThat(ring.read("/stats").required("node_gets_total").asLong()).isEqualTo(before);
  }

  @Test
  void beginsAgainWhenTheSourceHasChanged() {
    run(new Refusing("key-70."), options(false, false), "a", lines("before", 100));

    assertThat(copy("b", lines("after", 100)).out()).isEqualTo("100 keys: 100 copied.");
  }

  @Test
  void readsRecordsThatExceedOnePageOrOneRequest() {
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < 5; i++) items.add(entry("large", "value" + i, "x".repeat(400_000)));
    for (int i = 0; i < 9; i++) items.add(entry("large", i + "k".repeat(4_000), "small"));
    copy("a", items);
    List<Item> read = new ArrayList<>();

    new RingRecords(new NodeSession(LocalRing.CLIENT, ring.address()))
        .forEach(
            Bucket.of("large"),
            Optional.empty(),
            (key, content) -> read.add(Item.Entry.of("", key, content)));

    assertThat(run(LocalRing.CLIENT, options(true, false), "", read).out())
        .isEqualTo("14 keys: 14 equal.");
    assertThat(copy("a", items).out()).isEqualTo("14 keys: 14 equal.");
  }

  @Test
  void rejectsWhatTheBucketCannotStore() throws IOException {
    Content.Sibling one = new Content.Sibling(Value.text("a"), Optional.empty());
    Value header = new Value("a\r\nb: c", List.of(), Blob.EMPTY);
    Content set = new Content.Typed(DataType.SET, new DataValue.Elements(List.of()));
    List<Item> items =
        List.of(
            Item.Entry.of("1", Key.of("strict", "a"), new Content.Values(List.of(one, one))),
            Item.Entry.of("2", Key.of("strict", "b"), Content.of(header)),
            Item.Entry.of("3", Key.of("strict", "c"), set),
            entry("strict", "d", "fine"));

    ImportRun run = run(LocalRing.CLIENT, options(false, true), "a", items);

    JsonNode result = new ObjectMapper().readTree(run.out());
    assertThat(run.exit()).isEqualTo(1);
    assertThat(result.path("copied").asInt()).isEqualTo(1);
    assertThat(result.path("first_problems").findValuesAsText("reason"))
        .satisfiesExactly(
            reason -> assertThat(reason).contains("2 siblings", "allow_mult"),
            reason -> assertThat(reason).contains("line break"),
            reason -> assertThat(reason).contains("the datatype set", "ordinary values"));
  }

  @Test
  void rejectsStateThatNoClientCanBringAbout() throws Exception {
    ring.createType("large", "'datatype':'map'");
    List<Item> items = List.of(map("above", 2_100_000), map("within", 2_000_000));

    ImportRun run = run(LocalRing.CLIENT, options(false, true), "a", items);

    JsonNode result = new ObjectMapper().readTree(run.out());
    assertThat(result.path("copied").asInt()).isEqualTo(1);
    assertThat(result.path("first_problems").findValuesAsText("reason"))
        .singleElement()
        .asString()
        .contains("twice gramme.limits.state-bytes (1048576)");
  }

  private static Item map(String name, int bytes) {
    TreeMap<Field, DataValue> fields = new TreeMap<>();
    fields.put(
        Field.parse(Blob.utf8("a_register")).orElseThrow(),
        new DataValue.Text(Blob.wrap(new byte[bytes])));
    return Item.Entry.of(
        name,
        new Key(new Bucket("large", Blob.utf8("maps")), Blob.utf8(name)),
        new Content.Typed(DataType.MAP, new DataValue.Fields(fields)));
  }

  @Test
  void keepsPropertiesOfTheRingUnlessItWouldLoseSiblings() throws Exception {
    ring.createType("own", "'n_val':2,'allow_mult':false");
    Scope type = Scope.ofType("own");
    List<Item> harmless = List.of(new Item.Properties("", type, Map.of("n_val", 1)));

    ImportRun kept = copy("a", harmless);
    ImportRun stopped =
        copy("b", List.of(new Item.Properties("", type, Map.of("allow_mult", true))));

    assertThat(kept.exit()).isZero();
    assertThat(kept.err()).contains("n_val is 1 in the source, but 2 in this ring, which keeps");
    assertThat(stopped.exit()).isEqualTo(1);
    assertThat(stopped.err()).contains("would lose siblings");
    assertThat(run(LocalRing.CLIENT, options(true, false), "", harmless).exit()).isEqualTo(1);
  }

  @Test
  void sendsNoFasterThanTheRate() {
    long startNanos = System.nanoTime();

    ImportRun run =
        run(
            LocalRing.CLIENT,
            new ImportOptions(state, OptionalInt.of(100), false, false),
            "a",
            lines("slow", 60));

    assertThat(run.exit()).isZero();
    assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
        .isGreaterThan(Duration.ofMillis(500));
  }

  private static List<Item> lines(String bucket, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> entry(bucket, "key-" + i + ".", "" + i))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static Item entry(String bucket, String key, String text) {
    return Item.Entry.of("", Key.of(bucket, key), Content.of(Value.text(text)));
  }

  private ImportOptions options(boolean isVerifying, boolean isJson) {
    return new ImportOptions(state, OptionalInt.empty(), isVerifying, isJson);
  }

  private ImportRun copy(String fingerprint, List<Item> items) {
    return run(LocalRing.CLIENT, options(false, false), fingerprint, items);
  }

  private static ImportRun run(
      NodeClient client, ImportOptions options, String fingerprint, List<Item> items) {
    return ImportRun.of(
        client, ring, options, folder -> new Items(items.iterator(), Optional.of(fingerprint)));
  }
}
