package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.files.StorageFailedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EntryCacheTest {

  private static final byte[] CART = key(1);
  private static final byte[] OLD = {1};
  private static final byte[] NEW = {2, 2};

  private final Engine engine = new MemoryEngine();
  private final EntryCache cache = new EntryCache(2 << 20);
  private final AtomicInteger misses = new AtomicInteger();

  @Test
  void answersRepeatedReadsAlsoAfterAWrite() {
    write(new EntryChange.Put(CART, OLD));
    assertThat(get(CART)).contains(OLD);
    write(new EntryChange.Put(CART, NEW));
    assertThat(get(CART)).contains(NEW);
    assertThat(misses).hasValue(1);
  }

  @Test
  void keepsAsManyEntriesAsFit() {
    for (int i = 0; i < 1_500; i++) write(new EntryChange.Put(key(i), new byte[1_000]));
    for (int i = 0; i < 3_000; i++) get(key(i % 1_500));
    assertThat(misses.get()).isBetween(1_500, 1_530);
  }

  @Test
  void keepsNoMoreEntriesThanFit() {
    for (int i = 0; i < 2_500; i++) write(new EntryChange.Put(key(i), new byte[1_000]));
    for (int i = 0; i < 5_000; i++) get(key(i % 2_500));
    assertThat(misses).hasValue(5_000);
  }

  @Test
  void asksTheEngineAfterAFailedWrite() {
    for (boolean takesEffect : List.of(false, true)) {
      write(new EntryChange.Put(CART, OLD));
      get(CART);
      List<EntryChange> changes = List.of(new EntryChange.Put(CART, NEW));
      Runnable failing =
          () -> {
            if (takesEffect) engine.write(changes, false);
            throw new StorageFailedException("broken");
          };
      assertThatThrownBy(() -> cache.write(changes, failing)).hasMessage("broken");
      assertThat(get(CART)).contains(takesEffect ? NEW : OLD);
    }
  }

  @Test
  void addsNoValueThatAWriteReplacedDuringTheRead() {
    write(new EntryChange.Put(CART, OLD));
    cache.get(
        CART,
        key -> {
          Optional<byte[]> old = engine.get(key);
          write(new EntryChange.Put(CART, NEW));
          return old;
        });
    assertThat(get(CART)).contains(NEW);
  }

  @Test
  void returnsAWriteAsSoonAsTheEngineHasIt() {
    write(new EntryChange.Put(CART, OLD));
    get(CART);
    List<EntryChange> changes =
        List.of(new EntryChange.Delete(CART), new EntryChange.Put(CART, NEW));
    cache.write(
        changes,
        () -> {
          engine.write(changes, false);
          assertThat(CompletableFuture.supplyAsync(() -> get(CART)).join()).contains(NEW);
        });
  }

  @Test
  void separatesKeysWithTheSameHash() {
    CacheSegment segment = new CacheSegment(CacheSegment.CHUNK_BYTES);
    segment.put(7, key(1), OLD);
    segment.put(7, key(2), NEW);
    assertThat(segment.get(7, key(1))).contains(OLD);
    assertThat(segment.get(7, key(2))).contains(NEW);
    assertThat(segment.get(7, key(11))).isEmpty();
  }

  /** A client chooses its values, so one can look like the entry that it has overwritten. */
  @Test
  void takesNoValueForAnOverwrittenEntry() {
    CacheSegment segment = new CacheSegment(CacheSegment.CHUNK_BYTES);
    segment.put(7, CART, OLD);
    for (int i = 2; i <= CacheSegment.CHUNK_BYTES / 32; i++) segment.put(-1, key(i), OLD);
    segment.put(-1, CART, NEW);
    assertThat(segment.get(7, CART)).isEmpty();
  }

  /** The log wraps many times, and values outgrow their room and the largest entry. */
  @Test
  void returnsWhatTheEngineReturns() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 60_000; i++) {
      byte[] key = key(random.nextInt(1 + random.nextInt(3_000)));
      int step = random.nextInt(20);
      if (step == 0) write(new EntryChange.Delete(key));
      else if (step < 6) write(new EntryChange.Put(key, value(random)));
      else if (!Arrays.equals(get(key).orElse(key), engine.get(key).orElse(key)))
        throw new AssertionError("another value in step " + i);
      if (i == 30_000) cache.clear();
    }
  }

  @Test
  void returnsNoOlderValueThanTheLastWriteToOtherThreads() {
    AtomicInteger written = new AtomicInteger();
    write(counter(0));
    Runnable reader =
        () -> {
          for (int least = 0; least < 20_000; least = written.get())
            assertThat(ByteBuffer.wrap(get(CART).orElseThrow()).getInt())
                .isGreaterThanOrEqualTo(least);
        };
    List<CompletableFuture<Void>> readers =
        IntStream.range(0, 2).mapToObj(i -> CompletableFuture.runAsync(reader)).toList();
    for (int i = 1; i <= 20_000; i++) {
      write(counter(i));
      written.set(i);
    }
    readers.forEach(CompletableFuture::join);
  }

  /** The values have two lengths, so that writes both change and remove the entry. */
  private static EntryChange counter(int count) {
    return new EntryChange.Put(
        CART, ByteBuffer.allocate(count % 3 == 0 ? 100 : 4).putInt(count).array());
  }

  private static byte[] value(SplittableRandom random) {
    int longest = random.nextInt(10) == 0 ? 2 * CacheSegment.MAX_ENTRY_BYTES : 200;
    byte[] value = new byte[random.nextInt(longest)];
    random.nextBytes(value);
    return value;
  }

  private static byte[] key(int number) {
    return ("key " + number).getBytes(StandardCharsets.US_ASCII);
  }

  private Optional<byte[]> get(byte[] key) {
    return cache.get(
        key,
        missed -> {
          misses.incrementAndGet();
          return engine.get(missed);
        });
  }

  private void write(EntryChange change) {
    cache.write(List.of(change), () -> engine.write(List.of(change), false));
  }
}
