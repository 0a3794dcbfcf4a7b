package io.gramme.storage;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.records.Store;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;

/** The numbered writes of {@link CrashTest}. They replace the same keys in turn. */
final class CrashWriter {

  static final int KEYS = 4_000;
  static final int PARTITION = 1;
  static final int IN_FLIGHT = 50;
  static final String OPENING = "opening";

  private CrashWriter() {}

  /**
   * The process that the test kills. It prints {@link #OPENING}, its incarnation, and the numbers
   * of acknowledged writes. Without a kill, it ends with its standard input.
   *
   * @param arguments the directory, the engine, the first number and the count of the writes
   */
  public static void main(String[] arguments) throws Exception {
    System.out.println(OPENING);
    DataDirectory directory = open(Path.of(arguments[0]), EngineChoice.valueOf(arguments[1]));
    System.out.println(directory.incarnation());
    int first = Integer.parseInt(arguments[2]);
    write(directory, first, Integer.parseInt(arguments[3]), System.out::println);
    System.in.readAllBytes();
    System.exit(1);
  }

  static DataDirectory open(Path data, EngineChoice engine) {
    return TestDirectory.at(data, EngineContract.SMALL.withEngine(engine)).open();
  }

  /** Returns when each write has a result. */
  static void write(DataDirectory directory, int first, int count, IntConsumer acknowledged) {
    Store store = directory.store(PARTITION);
    Semaphore inFlight = new Semaphore(IN_FLIGHT);
    for (int number = first; number < first + count; number++) {
      inFlight.acquireUninterruptibly();
      int written = number;
      store.put(
          key(number),
          store.get(key(number)),
          record(number),
          number % 16 == 0 ? Durability.SYNC : Durability.OS,
          new WriteListener() {
            @Override
            public void stored() {
              acknowledged.accept(written);
              inFlight.release();
            }

            @Override
            public void failed(WriteFailure reason) {
              inFlight.release();
            }
          });
    }
    inFlight.acquireUninterruptibly(IN_FLIGHT);
  }

  /** Successive writes are far apart, so that tables overlap and compactions rewrite them. */
  static Key key(int number) {
    return Cart.key(number % KEYS * 1_237 % KEYS);
  }

  /** A few values are longer than a block of the log. */
  static LocalRecord record(int number) {
    SplittableRandom random = new SplittableRandom(number);
    byte[] bytes = new byte[random.nextInt(200) == 0 ? 20_000 : random.nextInt(500)];
    random.nextBytes(bytes);
    return Cart.holding(number, HexFormat.of().formatHex(bytes));
  }
}
