package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.index.Declarations;
import io.gramme.core.index.Declarations.Owner;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EntryChange;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeclaredIndexesTest {

  private static final int PARTITIONS = 3;
  private static final Bucket PEOPLE = Bucket.of("people");
  private static final Map<String, String> ON_A = Map.of("t_int", "/a");
  private static final Map<String, String> ON_B = Map.of("t_int", "/b");

  private final Scratch scratch = Scratch.create();
  private Path data = scratch.at("data");
  private DataDirectory directory = open();
  private int writes;

  @AfterEach
  void close() {
    directory.close();
    scratch.close();
  }

  @Test
  void buildsChangesAndRemovesIndexBetweenWrites() {
    for (int key = 0; key < 20; key++) put(PEOPLE, key);
    for (Map<String, String> fields : List.of(ON_A, ON_B, Map.<String, String>of())) {
      declare(Owner.of(PEOPLE), fields);
      assertThat(serves("t_int", fields)).isFalse();
      while (!slice()) {
        assertThat(serves("t_int", fields)).isFalse();
        assertThat(serves("other_bin", fields)).isTrue();
        put(PEOPLE, 7 * writes % 20);
      }
      assertThat(serves("t_int", fields)).isTrue();
      assertThat(serves("t_int", Map.of("t_int", "/c"))).isFalse();
      audit();
    }
  }

  @Test
  void continuesBuildAndFollowsDeclarationsBeforeCatalogArrives() {
    for (int key = 0; key < 20; key++) put(PEOPLE, key);
    declare(Owner.of(PEOPLE), ON_A);
    slice();
    crash();
    assertThat(serves("t_int", ON_A)).isFalse();
    build();

    crash();
    put(PEOPLE, 1);
    assertThat(serves("t_int", ON_A)).isTrue();
    audit();
  }

  @Test
  void buildsAgainWhenDeclarationReturnsDuringBuild() {
    for (int key = 0; key < 20; key++) put(PEOPLE, key);
    declare(Owner.of(PEOPLE), ON_A);
    build();
    declare(Owner.of(PEOPLE), ON_B);
    slice();
    declare(Owner.of(PEOPLE), ON_A);
    slice();

    assertThat(serves("t_int", ON_A)).isFalse();
    build();
    audit();
  }

  @Test
  void buildsAllBucketsOfTypeAlsoAfterResetOfOne() {
    for (String bucket : List.of("a", "people", "people\0", "z"))
      for (int key = 0; key < 4; key++) put(Bucket.of(bucket), key);
    Owner type = Owner.of(PEOPLE).ofType();
    directory
        .declaredIndexes()
        .follow(
            new Declarations(
                Map.of(type, FieldIndexes.of(ON_A), Owner.of(PEOPLE), FieldIndexes.of(ON_B))));
    build();
    assertThat(serves("t_int", ON_B)).isTrue();
    audit();

    declare(type, ON_A);
    build();
    assertThat(serves("t_int", ON_A)).isTrue();
    audit();
  }

  @Test
  void buildsAllPartitionsAfterDamagedDeclaration() {
    put(PEOPLE, 1);
    declare(Owner.of(PEOPLE), ON_A);
    build();
    byte[] key = new DeclaredEntry(Owner.of(PEOPLE), Optional.empty(), Set.of()).toChange().key();
    new IndexWrites(directory.writer()).submit(List.of(new EntryChange.Put(key, new byte[1])));
    crash();

    assertThat(directory.store(1).hasCompleteIndexes()).isFalse();
    directory.declaredIndexes().follow(Declarations.NONE);
    build();
    assertThat(directory.writer().get(key)).isEmpty();
    audit();
  }

  private void declare(Owner owner, Map<String, String> fields) {
    directory.declaredIndexes().follow(new Declarations(Map.of(owner, FieldIndexes.of(fields))));
  }

  private boolean serves(String index, Map<String, String> fields) {
    return directory
        .declaredIndexes()
        .serve(
            new Query(PEOPLE, TermRange.exactly(IndexName.of(index), Term.EMPTY))
                .declaring(FieldIndexes.of(fields)));
  }

  private boolean slice() {
    DeclaredIndexes declared = directory.declaredIndexes();
    return declared.build(
        new DeclaredIndexes.Slice(declared.nextPartition().orElseThrow(), PARTITIONS, 2));
  }

  private void build() {
    assertThat(IntStream.range(0, 100).anyMatch(any -> slice())).isTrue();
  }

  private void audit() {
    for (int partition = 0; partition < PARTITIONS; partition++) Audit.check(directory, partition);
  }

  /** The field a stays, so a write during a build adds no entry for it. */
  private void put(Bucket bucket, int number) {
    Key key = new Key(bucket, Blob.utf8("k" + number));
    Store store = directory.store(number % PARTITIONS);
    Value value = Value.text("{\"a\":%d,\"b\":%d}".formatted(number, - ++writes));
    Answer answer = new Answer();
    store.put(key, store.get(key), Cart.holding(writes, value), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private void crash() {
    Answer synced = new Answer();
    directory.store(0).sync(synced);
    synced.await();
    data = scratch.copyOf(data, "crashed" + directory.startCount());
    directory.close();
    directory = open();
  }

  private DataDirectory open() {
    return TestDirectory.at(data, EngineContract.SMALL.withEngine(EngineChoice.LEVELDB_JNI))
        .node(Cart.ANN)
        .open();
  }
}
