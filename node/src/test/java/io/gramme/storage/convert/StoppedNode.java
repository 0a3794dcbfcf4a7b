package io.gramme.storage.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Durability;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.journal.ControlJournal;
import io.gramme.storage.records.HintStore;
import io.gramme.storage.records.Store;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;

/** The data directory of a node whose records, hints and events have consecutive numbers. */
record StoppedNode(Path root) {

  static final StorageSettings SETTINGS = EngineContract.SMALL;

  private static final int PARTITION = 5;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The open databases of a start. */
  record Started(DataDirectory records, DataDirectory hints, Engine journal) {

    void write(int from, int to) {
      Store store = records.store(PARTITION);
      for (int i = from; i < to; i++) {
        Answer record = new Answer();
        Answer hint = new Answer();
        store.put(Cart.key(i), store.get(Cart.key(i)), Cart.holding(i), Durability.OS, record);
        hints.hints().put(Cart.ANN, PARTITION, Cart.key(i), hint(i), Durability.OS, hint);
        writeEvent(i);
        assertThat(List.of(record.await(), hint.await())).containsOnly(Answer.STORED);
      }
    }

    private void writeEvent(int number) {
      journal.write(List.of(new EntryChange.Put(eventKey(number), event(number))), false);
    }

    void assertHolds(int count) {
      assertThat(records.damageSetAside() || hints.damageSetAside()).as("damage").isFalse();
      for (int i = 0; i < count; i++) {
        assertThat(records.store(PARTITION).get(Cart.key(i))).isEqualTo(Cart.holding(i));
        assertThat(hints.hints().get(Cart.ANN, PARTITION, Cart.key(i))).contains(hint(i));
        assertThat(journal.get(eventKey(i))).contains(event(i));
      }
    }

    private static HintStore.Hint hint(int number) {
      return new HintStore.Hint(Cart.holding(number), number);
    }

    private static byte[] eventKey(int number) {
      return ByteBuffer.allocate(20).putInt(10).putLong(number + 1L).array();
    }

    private static byte[] event(int number) {
      return ByteBuffer.allocate(200).putInt(number).array();
    }
  }

  /** Opens the databases in the order of a node, and closes them after the work. */
  void run(EngineChoice engine, Consumer<Started> work) {
    try (DataDirectory records = open(root, engine);
        DataDirectory hints = open(root.resolve("hints"), engine)) {
      ControlJournal control = new ControlJournal(root, records);
      assertThat(control.isWhole()).as("whole journal").isEqualTo(records.previousStart() > 0);
      try (Engine journal = EngineKind.LEVELDB_JNI.open(root.resolve("journal"), SETTINGS)) {
        new ConversionRemains(root, records, hints).onStarted();
        work.accept(new Started(records, hints, journal));
      }
      control.onClosed();
    }
  }

  void run(Consumer<Started> work) {
    run(EngineChoice.AUTO, work);
  }

  List<Conversion.Converted> convert() {
    return Conversion.of(root, SETTINGS).run(progress -> {});
  }

  static DataDirectory open(Path folder, EngineChoice engine) {
    return TestDirectory.at(folder, SETTINGS.withEngine(engine))
        .node(Cart.ANN)
        .randomness(RANDOM::nextLong)
        .open();
  }
}
