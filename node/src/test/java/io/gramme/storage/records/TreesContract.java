package io.gramme.storage.records;

import static io.gramme.storage.Cart.deleted;
import static io.gramme.storage.Cart.expiring;
import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.EngineWithoutTerms;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;

/**
 * After any sequence of events, the trees, the index, the entries by time and the terms match the
 * records.
 */
abstract class TreesContract {

  private static final int PARTITION = 3;

  private final SecureRandom random = new SecureRandom();

  abstract EngineChoice engine();

  enum Event {
    PUT,
    PUT_EXPIRING,
    PUT_TERMS,
    ADD_SIBLING,
    EXPIRE,
    DELETE,
    REMOVE,
    NEXT_WRITE_FAILS,
    NEXT_WRITE_HAPPENS_AND_FAILS,
    REOPEN,
    CRASH,
    AUDIT,
    RECOUNT,
    GO_BACK,
    BUILD_SLICE,
    SCRUB
  }

  record Action(Event event, int key, int number, int replicas, Durability durability) {}

  /** One sequence of events on one directory. */
  private final class Run implements AutoCloseable {

    private final Scratch scratch = Scratch.create();
    private final FailingEngine.Switch broken = new FailingEngine.Switch();
    private Path data = scratch.at("data");
    private DataDirectory directory = open();
    private int crashes;

    void perform(Action action) {
      switch (action.event()) {
        case PUT -> put(action, holding(action.number(), action.replicas()));
        case PUT_EXPIRING -> put(action, expiring(action.number(), action.replicas()));
        case PUT_TERMS -> put(action, holding(action.number(), tagged(action)));
        case ADD_SIBLING -> addSibling(action);
        case GO_BACK -> goBack(action);
        case BUILD_SLICE -> buildSlice(action.replicas());
        case EXPIRE -> expire(action);
        case DELETE -> put(action, deleted(action.number(), action.replicas()));
        case REMOVE -> put(action, LocalRecord.NONE);
        case NEXT_WRITE_FAILS -> broken.next(FailingEngine.Next.FAILS);
        case NEXT_WRITE_HAPPENS_AND_FAILS -> broken.next(FailingEngine.Next.HAPPENS_AND_FAILS);
        case REOPEN -> reopen();
        case CRASH -> crash();
        case AUDIT -> audit();
        case RECOUNT -> recount();
        case SCRUB -> scrub();
      }
    }

    private void put(Action action, LocalRecord after) {
      Store store = directory.store(PARTITION);
      LocalRecord before = store.get(key(action.key()));
      store.put(key(action.key()), before, after, action.durability(), new Answer());
    }

    private void expire(Action action) {
      put(action, directory.store(PARTITION).get(key(action.key())).asOf(Long.MAX_VALUE));
    }

    private void addSibling(Action action) {
      LocalRecord record = directory.store(PARTITION).get(key(action.key()));
      put(action, record.merge(Cart.sibling(100 + action.number(), tagged(action))));
    }

    /** Few terms and expiries, so that records share them. */
    private static Value tagged(Action action) {
      int number = action.number();
      return Cart.tagged("n_int", number % 3 + ", " + number % 5)
          .expiring(action.replicas() == 2 ? new Expiry.At(1 + number % 2) : Expiry.NEVER);
    }

    /** A version without indexes writes a record, and does not change the file of the series. */
    private void goBack(Action action) {
      if (engine() == EngineChoice.MEMORY) return;
      directory.close();
      DurableFile series = new DurableFile(data.resolve("term-series"));
      try {
        String text = series.text();
        directory = open(EngineWithoutTerms::new);
        put(action, holding(action.number(), tagged(action)));
        series.replace(text);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      reopen();
    }

    /** A write that is due to fail hits the slice. */
    private void buildSlice(int limit) {
      try {
        directory.store(PARTITION).buildIndexes(limit);
      } catch (StorageFailedException refused) {
        awaitWrites();
      }
    }

    private void reopen() {
      if (engine() == EngineChoice.MEMORY) return;
      directory.close();
      directory = open();
    }

    /** Continues in a copy of the current files. */
    private void crash() {
      if (engine() == EngineChoice.MEMORY) return;
      awaitWrites();
      data = scratch.copyOf(data, "crash-" + ++crashes);
      directory.close();
      directory = open();
    }

    /**
     * The writer rejects writes for a short time after a failure, so a recount may need a second
     * attempt.
     */
    private void recount() {
      try {
        directory.store(PARTITION).recount();
      } catch (StorageFailedException refused) {
        awaitWrites();
        directory.store(PARTITION).recount();
      }
    }

    private void scrub() {
      awaitWrites();
      Optional<Blob> last = directory.store(PARTITION).scrub(Optional.empty(), 3).last();
      while (last.isPresent()) last = directory.store(PARTITION).scrub(last, 3).last();
    }

    private void audit() {
      awaitWrites();
      Audit.check(directory, PARTITION);
    }

    /**
     * Waits until the queue is empty and writes are accepted again. The first write may have waited
     * behind a failed one, so only the second shows that the pause has ended.
     */
    private void awaitWrites() {
      awaitStored();
      awaitStored();
    }

    private void awaitStored() {
      String result = "";
      while (!result.equals(Answer.STORED)) {
        Answer answer = new Answer();
        List<EntryChange> change = List.of(new EntryChange.Put(new byte[] {1}, new byte[0]));
        directory.writer().submit(change, Durability.OS, answer);
        result = answer.await();
      }
    }

    private DataDirectory open() {
      return open(engine -> new FailingEngine(engine, broken));
    }

    private DataDirectory open(UnaryOperator<Engine> engines) {
      StorageSettings usual = EngineContract.SMALL.withEngine(engine());
      StorageSettings shortTimeout =
          new StorageSettings(
              usual.engine(),
              usual.memory(),
              usual.batching(),
              usual.queue(),
              new StorageSettings.Safeguards(0, 1, 30_000));
      return TestDirectory.at(data, shortTimeout)
          .node(Cart.ANN)
          .randomness(random::nextLong)
          .engines(engines)
          .open();
    }

    @Override
    public void close() {
      directory.close();
      scratch.close();
    }
  }

  @Property(tries = 40)
  void matchesRecordsAfterAnyEvents(@ForAll("actions") List<Action> actions) {
    try (Run run = new Run()) {
      actions.forEach(run::perform);
      run.audit();
    }
  }

  @Provide
  Arbitrary<List<Action>> actions() {
    Arbitrary<Event> events =
        Arbitraries.frequency(
            Tuple.of(12, Event.PUT),
            Tuple.of(16, Event.PUT_TERMS),
            Tuple.of(6, Event.ADD_SIBLING),
            Tuple.of(1, Event.GO_BACK),
            Tuple.of(6, Event.BUILD_SLICE),
            Tuple.of(8, Event.PUT_EXPIRING),
            Tuple.of(6, Event.EXPIRE),
            Tuple.of(8, Event.DELETE),
            Tuple.of(4, Event.REMOVE),
            Tuple.of(2, Event.NEXT_WRITE_FAILS),
            Tuple.of(2, Event.NEXT_WRITE_HAPPENS_AND_FAILS),
            Tuple.of(1, Event.REOPEN),
            Tuple.of(1, Event.CRASH),
            Tuple.of(2, Event.AUDIT),
            Tuple.of(1, Event.RECOUNT),
            Tuple.of(1, Event.SCRUB));
    return Combinators.combine(
            events,
            Arbitraries.integers().between(0, 5),
            Arbitraries.integers().between(0, 50),
            Arbitraries.of(2, 3, 5),
            Arbitraries.of(Durability.class))
        .as(Action::new)
        .list()
        .ofMinSize(5)
        .ofMaxSize(40);
  }
}
