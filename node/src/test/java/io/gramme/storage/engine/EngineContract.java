package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.model.Blob;
import io.gramme.storage.Scratch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** The behavior of every engine. */
public abstract class EngineContract {

  public static final StorageSettings SMALL =
      StorageSettings.DEFAULTS.with(new StorageSettings.Memory(1 << 20, 64 * 1024));

  abstract Engine open(Path directory);

  @Property(tries = 60)
  void behavesLikeASortedMap(@ForAll("batches") List<List<Byte>> batches) {
    TreeMap<Blob, Blob> model = new TreeMap<>();
    try (Scratch scratch = Scratch.create();
        Engine engine = open(scratch.path())) {
      for (List<Byte> batch : batches) {
        engine.write(batch.stream().map(EngineContract::change).toList(), batch.size() % 2 == 0);
        for (byte each : batch) {
          if (each < 0) model.remove(key(-each));
          else model.put(key(each), Blob.wrap(new byte[] {(byte) batch.size()}));
        }
        for (int i = 0; i < 20; i++)
          assertThat(engine.get(key(i).bytes()).isPresent()).isEqualTo(model.containsKey(key(i)));
      }
      for (int i = 0; i < 20; i++) {
        Optional<Blob> expected = Optional.ofNullable(model.get(key(i)));
        assertThat(engine.get(key(i).bytes()).map(Blob::wrap).map(Blob::size))
            .isEqualTo(expected.map(Blob::size));
      }
      assertThat(keys(engine, key(0), key(99))).containsExactlyElementsOf(model.keySet());
      assertThat(keys(engine, key(5), key(10)))
          .containsExactlyElementsOf(model.subMap(key(5), key(10)).keySet());
    }
  }

  @Property(tries = 20)
  void scansBackwardWhatItScansForward(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    try (Scratch scratch = Scratch.create();
        Engine engine = open(scratch.path())) {
      engine.write(
          Stream.<EntryChange>generate(() -> new EntryChange.Put(nestedKey(random), new byte[1]))
              .limit(400)
              .toList(),
          false);
      engine.write(
          Stream.<EntryChange>generate(() -> new EntryChange.Delete(nestedKey(random)))
              .limit(40)
              .toList(),
          false);
      for (int i = 0; i < 10; i++) {
        byte[] from = nestedKey(random);
        byte[] to = nestedKey(random);
        int limit = random.nextInt(1, 300);
        List<Blob> expected = new ArrayList<>(keys(engine, Blob.wrap(from), Blob.wrap(to)));
        Collections.reverse(expected);
        List<Blob> found = new ArrayList<>();
        engine.scanBackward(
            from, to, (key, value) -> found.add(Blob.wrap(key)) && found.size() < limit);
        assertThat(found).isEqualTo(expected.stream().limit(limit).toList());
      }
    }
  }

  /** Many of these keys are prefixes of others, and have the lowest and the highest byte. */
  private static byte[] nestedKey(SplittableRandom random) {
    byte[] key = new byte[random.nextInt(1, 8)];
    for (int i = 0; i < key.length; i++) key[i] = (byte) random.nextInt(-1, 2);
    return key;
  }

  @Example
  void sortsKeysAsUnsignedBytes() {
    try (Scratch scratch = Scratch.create();
        Engine engine = open(scratch.path())) {
      engine.write(List.of(change((byte) 1), change((byte) 2)), false);
      engine.write(List.of(new EntryChange.Put(new byte[] {-1}, new byte[0])), false);
      assertThat(keys(engine, Blob.EMPTY, Blob.wrap(new byte[] {-1, -1})))
          .containsExactly(key(1), key(2), Blob.wrap(new byte[] {-1}));
      assertThat(engine.get(new byte[] {-1})).hasValueSatisfying(v -> assertThat(v).isEmpty());
    }
  }

  @Example
  void keepsKeysAndValuesOfAnyLength() {
    List<EntryChange> changes = new ArrayList<>();
    for (int length : new int[] {0, 1, 127, 128, 511, 512, 513, 16_383, 16_384, 70_000})
      changes.add(new EntryChange.Put(new byte[length + 1], filled(length)));
    try (Scratch scratch = Scratch.create();
        Engine engine = open(scratch.path())) {
      engine.write(changes, false);
      for (EntryChange change : changes)
        assertThat(engine.get(change.key())).contains(((EntryChange.Put) change).value());
      assertThat(keys(engine, Blob.EMPTY, Blob.wrap(new byte[] {1}))).hasSize(changes.size());
    }
  }

  private static byte[] filled(int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(length).nextBytes(bytes);
    return bytes;
  }

  /** The writes fill many buffers, each with several changes of a key. */
  @Example
  void keepsLatestChangeOfEachKeyInTables() {
    TreeMap<Blob, Blob> model = new TreeMap<>();
    SplittableRandom random = new SplittableRandom(7);
    try (Scratch scratch = Scratch.create();
        Engine engine = open(scratch.path())) {
      for (int i = 0; i < 20_000; i++) {
        Blob key = Blob.utf8("key " + random.nextInt(1 + random.nextInt(2_000)));
        Blob value = Blob.utf8(("value " + i).repeat(1 + i % 9));
        boolean isDelete = random.nextInt(5) == 0;
        if (isDelete) model.remove(key);
        else model.put(key, value);
        engine.write(
            List.of(
                isDelete
                    ? new EntryChange.Delete(key.bytes())
                    : new EntryChange.Put(key.bytes(), value.bytes())),
            false);
      }
      for (int i = 0; i < 2_000; i++) {
        Blob key = Blob.utf8("key " + i);
        assertThat(engine.get(key.bytes()).map(Blob::wrap))
            .isEqualTo(Optional.ofNullable(model.get(key)));
      }
      assertThat(keys(engine, Blob.EMPTY, Blob.utf8("z")))
          .containsExactlyElementsOf(model.keySet());
    }
  }

  @Example
  void scansStateOfItsStart() {
    try (Scratch scratch = Scratch.create();
        Engine engine = open(scratch.path())) {
      engine.write(List.of(change((byte) 1), change((byte) 3)), false);
      List<Blob> seen = new ArrayList<>();
      engine.scan(
          key(0).bytes(),
          key(9).bytes(),
          (key, value) -> {
            engine.write(List.of(change((byte) 2), change((byte) 4), change((byte) -3)), false);
            return seen.add(Blob.wrap(key));
          });
      assertThat(seen).containsExactly(key(1), key(3));
      assertThat(keys(engine, key(0), key(9))).containsExactly(key(1), key(2), key(4));
    }
  }

  @Example
  void rejectsCallsWhenClosed() {
    try (Scratch scratch = Scratch.create()) {
      Engine engine = open(scratch.path());
      engine.close();
      engine.close();
      assertThatThrownBy(() -> engine.get(new byte[1])).isInstanceOf(StorageClosedException.class);
      assertThatThrownBy(() -> engine.write(List.of(), true))
          .isInstanceOf(StorageClosedException.class);
      assertThatThrownBy(() -> keys(engine, key(0), key(9)))
          .isInstanceOf(StorageClosedException.class);
    }
  }

  @Example
  void endsActiveReadsWhenClosed() throws InterruptedException {
    try (Scratch scratch = Scratch.create()) {
      Engine engine = open(scratch.path());
      for (byte i = 0; i < 100; i++) engine.write(List.of(change(i)), false);
      CountDownLatch busy = new CountDownLatch(4);
      List<Thread> readers = new ArrayList<>();
      for (int i = 0; i < 4; i++) readers.add(new Thread(() -> readUntilClosed(engine, busy)));
      readers.forEach(Thread::start);
      busy.await();
      engine.close();
      for (Thread reader : readers) reader.join(10_000);
      assertThat(readers).noneMatch(Thread::isAlive);
    }
  }

  @Example
  void returnsOnlyValuesOfTheKeyDuringWrites() throws InterruptedException {
    int keys = 10_000;
    try (Scratch scratch = Scratch.create();
        Engine engine = open(scratch.path())) {
      Thread writer =
          new Thread(() -> {
            for (int i = 0; i < keys; i++)
              engine.write(List.of(new EntryChange.Put(number(i), number(i))), false);
          });
      writer.start();
      SplittableRandom random = new SplittableRandom(1);
      while (writer.isAlive()) {
        byte[] key = number(random.nextInt(keys));
        engine.get(key).ifPresent(value -> assertThat(value).isEqualTo(key));
      }
      for (int i = 0; i < keys; i++) assertThat(engine.get(number(i))).contains(number(i));
    }
  }

  private static byte[] number(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static void readUntilClosed(Engine engine, CountDownLatch busy) {
    try {
      while (true) {
        assertThat(engine.get(key(7).bytes())).isPresent();
        assertThat(keys(engine, key(0), key(99))).hasSize(99);
        busy.countDown();
      }
    } catch (StorageClosedException end) {
      busy.countDown();
    }
  }

  private static List<Blob> keys(Engine engine, Blob from, Blob to) {
    List<Blob> keys = new ArrayList<>();
    engine.scan(from.bytes(), to.bytes(), (key, value) -> keys.add(Blob.wrap(key)));
    return keys;
  }

  private static EntryChange change(byte key) {
    return key < 0
        ? new EntryChange.Delete(key(-key).bytes())
        : new EntryChange.Put(key(key).bytes(), new byte[] {key});
  }

  private static Blob key(int number) {
    return Blob.wrap(new byte[] {(byte) number});
  }

  /** Batches of keys. A negative key is deleted. */
  @Provide
  Arbitrary<List<List<Byte>>> batches() {
    return Arbitraries.bytes()
        .between((byte) -19, (byte) 19)
        .list()
        .ofMaxSize(4)
        .list()
        .ofMaxSize(8);
  }
}
