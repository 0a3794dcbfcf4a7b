package io.gramme.replica.vnode;

import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.LaterVersionFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionQueued;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The commands of a vnode that read and write ordinary keys. They run in the vnode's turn. Writes
 * go to the store's group commit, which responds to the sender.
 */
final class RecordCommands {

  private final Store store;
  private final Vnode.Dependencies dependencies;
  private final ThisNode node;
  private final LongPasts pasts;
  private final Responder responder;
  private final Supplier<Optional<Executor>> afterQueuedWork;

  /**
   * @param afterQueuedWork implements {@link WriteListener#afterQueuedWork}
   */
  RecordCommands(
      Store store,
      Vnode.Dependencies dependencies,
      LongPasts pasts,
      Responder responder,
      Supplier<Optional<Executor>> afterQueuedWork) {
    this.store = store;
    this.dependencies = dependencies;
    this.node = dependencies.node();
    this.pasts = pasts;
    this.responder = responder;
    this.afterQueuedWork = afterQueuedWork;
  }

  void onGet(Get get) {
    node.stats().count(Metric.VNODE_READS);
    responder.reply(
        get,
        () -> {
          LocalRecord record = store.get(get.key());
          return get.acceptsDigestOf(record.siblings())
              ? digestRead(get, record)
              : read(get, record);
        });
  }

  private KeyRead read(Get get, LocalRecord record) {
    return new KeyRead(
        get.request(),
        node.id(),
        record.siblings(),
        record.policy(),
        dependencies.verified().isVerified(get.partition()));
  }

  private DigestRead digestRead(Get get, LocalRecord record) {
    return new DigestRead(
        get.request(),
        node.id(),
        DigestRead.of(get.key(), record.siblings()),
        record.siblings().memoryBytes());
  }

  void onCreateVersion(CreateVersion create) {
    node.clock().observe(create.identity().time());
    withRecord(
        create,
        create.key(),
        record -> {
          var source =
              new VersionSource(
                  create.identity(),
                  node.nowMillis(),
                  node.clock(),
                  dependencies.incarnation().getAsLong(),
                  node.randomness());
          Change change =
              dependencies
                  .rules()
                  .createVersion(
                      record,
                      create.seen(),
                      create.payload(),
                      create.policy(),
                      source,
                      pasts.goneOf(create.key()));
          if (change instanceof Change.Store stored && !stored.fits(create.room()))
            change = new Change.Refuse(Reason.OVERLOADED);
          applyChange(
              create,
              create.key(),
              record,
              change,
              create.durability(),
              stored -> new VersionCreated(create.request(), node.id(), stored.siblings()));
        });
  }

  void onMerge(Merge merge) {
    if (merge.cause() == MergeCause.HANDOFF) node.stats().count(Metric.HINTS_RECEIVED);
    node.clock().observe(merge.siblings().latestTime());
    withRecord(
        merge,
        merge.key(),
        record ->
            applyChange(
                merge,
                merge.key(),
                record,
                dependencies.rules().merge(record, merge.siblings(), merge.policy(), merge.cause()),
                merge.durability(),
                stored -> new Stored(merge.request(), node.id(), laterThan(merge, stored))));
  }

  private static Optional<LaterWrite> laterThan(Merge merge, LocalRecord stored) {
    return merge.cause() == MergeCause.WRITE
        ? RecordRules.laterThan(merge.siblings(), merge.policy(), stored.siblings())
        : Optional.empty();
  }

  /**
   * The writes of a part share one batch. Other writes can join it, so it is committed in any case.
   */
  void onPerformPart(PerformPart part) {
    List<Runnable> commits = new ArrayList<>();
    Optional<Executor> afterPart = Optional.of(commits::add);
    var ofPart =
        new RecordCommands(
            store, dependencies, pasts, responder.into(part.replies()), () -> afterPart);
    try {
      for (Command command : part.commands())
        if (command instanceof Merge merge) ofPart.onMerge(merge);
        else ofPart.onGet((Get) command);

    } finally {
      commits.forEach(Runnable::run);
    }
  }

  private void withRecord(Command command, Key key, Consumer<LocalRecord> use) {
    responder.ifCurrent(command, () -> use.accept(store.get(key)));
  }

  private void applyChange(
      Command command,
      Key key,
      LocalRecord before,
      Change change,
      Durability durability,
      Function<LocalRecord, Reply> done) {
    if (change instanceof Change.Refuse refused) {
      responder.refuse(command, refused.why());
      return;
    }
    if (change instanceof Change.AskForLaterTime later) {
      responder.respond(
          command, new LaterVersionFound(command.request(), node.id(), later.stored()));
      return;
    }
    var stored = (Change.Store) change;
    node.stats().count(Metric.VNODE_WRITES);
    stored.count(node.stats());
    pasts.onStoring(key, stored.record());
    var acknowledgement = new Acknowledgement(command, key, stored, done);
    boolean isQueued = store.put(key, before, stored.record(), durability, acknowledgement);
    if (isQueued && durability == Durability.SYNC && command instanceof CreateVersion)
      responder.respond(
          command, new VersionQueued(command.request(), node.id(), stored.record().siblings()));
  }

  /** Responds from the thread that writes, after the result of the write is known. */
  private final class Acknowledgement implements WriteListener {

    private final Command command;
    private final Key key;
    private final Change.Store change;
    private final Function<LocalRecord, Reply> done;
    private final long startNanos = System.nanoTime();

    Acknowledgement(
        Command command, Key key, Change.Store change, Function<LocalRecord, Reply> done) {
      this.command = command;
      this.key = key;
      this.change = change;
      this.done = done;
    }

    @Override
    public void stored() {
      responder.delayedSince(startNanos);
      int replicas = change.record().policy().replicas();
      dependencies.records().changed(command.partition(), key, replicas);
      responder.respond(command, done.apply(change.record()));
    }

    @Override
    public void failed(WriteFailure why) {
      responder.refuse(command, Reason.of(why));
    }

    @Override
    public Optional<Executor> afterQueuedWork() {
      return afterQueuedWork.get();
    }
  }
}
