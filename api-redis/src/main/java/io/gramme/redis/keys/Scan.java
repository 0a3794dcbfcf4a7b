package io.gramme.redis.keys;

import io.gramme.api.limits.Limits;
import io.gramme.api.query.ClientQuery;
import io.gramme.api.query.QueryFields;
import io.gramme.api.query.QueryPages;
import io.gramme.cluster.access.Permission;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermExpression;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Quorum;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.change.Batch;
import io.gramme.redis.change.Task;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.Glob;
import io.gramme.redis.command.ScanOptions;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.query.Queries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The commands that concern all keys of a database. {@code SCAN} reads one page of a walk. The
 * others read a query of {@code $key} page by page, and are complete or fail. An instance runs
 * once.
 */
public final class Scan {

  static final int MAX_NAMES = 100_000;

  /** A round of a majority costs about as much as this number of keys, so no page visits fewer. */
  private static final int MIN_COUNT = 100;

  private static final int MAX_COUNT = 10_000;

  private static final Reply TOO_MANY =
      Reply.refused(
          Reason.LIMIT,
          "one reply has at most "
              + MAX_NAMES
              + " names and "
              + Batch.MAX_REPLY_BYTES
              + " bytes; use a pattern with a longer prefix, or SCAN once no node has version 0.6");
  private static final Reply NO_MAJORITY =
      Failures.tryAgain("too few replicas have responded; the same cursor continues the scan");
  private static final List<Reply> NO_TYPE = List.of(new Reply.Status("none"));
  private static final Reply.Failure TIMED_OUT =
      Failures.tryAgain("the scan has not ended in time (gramme.http.max-timeout)");

  /** Receives the names of a page. Its result is empty, or the error that ends the scan. */
  interface Visitor {
    CompletionStage<Optional<Reply>> visit(List<Blob> names);
  }

  private final Database database;
  private final QueryPages pages;
  private long endNanos;
  private final List<Reply> found = new ArrayList<>();
  private long foundBytes;
  private boolean hasDeleted;

  private Scan(Database database, Blob prefix) {
    this.database = database;
    Limits limits = database.services().limits().get();
    this.endNanos = System.nanoTime() + limits.maxTimeout().toNanos();
    this.pages =
        new QueryPages(
            database.services().queries(),
            query(database.bucket(), prefix),
            Quorum.DEFAULT,
            limits.defaultTimeout());
  }

  /** The range can include the first name after the prefix, which no pattern with it matches. */
  private static ClientQuery query(Bucket bucket, Blob prefix) {
    byte[] start = asName(prefix).bytes();
    int last = start.length - 1;
    while (last >= 0 && start[last] == -1) last--;
    TermRange range = TermRange.ALL_KEYS;
    if (last >= 0) {
      byte[] end = Arrays.copyOf(start, last + 1);
      end[last]++;
      range = new TermRange(IndexName.KEY, new Term(Blob.wrap(start)), new Term(Blob.wrap(end)));
    }
    return new ClientQuery(
        new Query(bucket, range, TermExpression.parse(Blob.EMPTY)),
        TermEntry.START,
        QueryFields.UNLIMITED,
        false);
  }

  private static Blob asName(Blob prefix) {
    return Blob.wrap(Arrays.copyOf(prefix.bytes(), Math.min(prefix.size(), Key.MAX_NAME_BYTES)));
  }

  /** {@code SCAN}. Beside a node of 0.6.0 it has one page, which is right after any cursor. */
  public static CompletionStage<Reply> scan(Command command, Database database)
      throws CommandException {
    long cursor = ScanOptions.requireCursor(command, 1);
    ScanOptions options = ScanOptions.parse(command, 2, true);
    BulkRecords bulk = database.services().bulk();
    if (!bulk.canWalk()) return names(options, database, ScanOptions::page);
    Blob prefix = asName(options.pattern().prefix());
    int count = (int) Math.max(MIN_COUNT, Math.min(options.count(), MAX_COUNT));
    return bulk.walk(new BulkRecords.Walk(database.bucket(), prefix, cursor, count))
        .thenCompose(names ->
            names
                .map(it -> new Scan(database, prefix).page(it, options))
                .orElse(CompletableFuture.completedStage(NO_MAJORITY)));
  }

  private CompletionStage<Reply> page(BulkRecords.Names names, ScanOptions options) {
    return select(names.present(), options)
        .thenCompose(error ->
            error.isPresent()
                ? now(error)
                : selectByRead(matching(names.doubtful(), options), options))
        .thenApply(error -> error.orElseGet(() -> ScanOptions.page(names.cursor(), found)));
  }

  /** {@code KEYS}. */
  public static CompletionStage<Reply> keys(Command command, Database database)
      throws CommandException {
    return names(
        new ScanOptions(Glob.of(command.word(1)), Optional.empty(), 1), database, Reply.Array::new);
  }

  /** {@code DBSIZE}. It holds no names, so their number has no limit. */
  public static CompletionStage<Reply> size(Command command, Database database) {
    Scan scan = new Scan(database, Blob.EMPTY);
    return scan.visitAll(names -> now(Optional.empty()))
        .thenApply(error -> error.orElse(Reply.of(scan.pages.count())));
  }

  /** {@code FLUSHDB}. It returns after the last delete, also with {@code ASYNC}. */
  public static CompletionStage<Reply> flush(Command command, Database database)
      throws CommandException {
    if (command.size() > 2
        || command.size() == 2 && !Set.of("sync", "async").contains(command.option(1)))
      throw CommandException.syntax();
    Scan scan = new Scan(database, Blob.EMPTY);
    Reply partly = Failures.unknown("some keys may remain; the same command continues");
    return scan.visitAll(scan::delete)
        .thenCompose(error ->
            error.isPresent() ? now(error) : new HiddenKeys(database, scan::delete).deleteAll())
        .thenApply(error -> error.map(it -> scan.hasDeleted ? partly : it).orElse(Reply.Status.OK));
  }

  private static CompletionStage<Reply> names(
      ScanOptions options, Database database, Function<List<Reply>, Reply> reply) {
    Scan scan = new Scan(database, options.pattern().prefix());
    return scan.visitAll(names -> scan.select(names, options))
        .thenApply(error -> error.orElseGet(() -> reply.apply(scan.found)));
  }

  private CompletionStage<Optional<Reply>> visitAll(Visitor visitor) {
    CompletableFuture<Optional<Reply>> end = new CompletableFuture<>();
    visitNext(visitor, end);
    return end;
  }

  /** Nested stages would hold every page until the last one. */
  private void visitNext(Visitor visitor, CompletableFuture<Optional<Reply>> end) {
    if (database.isAbandoned().getAsBoolean() || System.nanoTime() - endNanos > 0) {
      end.complete(Optional.of(TIMED_OUT));
      return;
    }
    pages
        .next()
        .thenCompose(outcome ->
            visit(outcome, visitor)
                .thenAccept(error -> {
                  if (error.isPresent() || ((Queries.Page) outcome).isEnd()) end.complete(error);
                  else visitNext(visitor, end);
                }))
        .whenComplete((done, failure) -> {
          if (failure != null) end.completeExceptionally(failure);
        });
  }

  private static CompletionStage<Optional<Reply>> visit(Queries.Outcome outcome, Visitor visitor) {
    if (outcome instanceof Queries.Refused it) return now(Optional.of(Failures.ofRead(it.why())));
    if (outcome instanceof Queries.Insufficient it)
      return now(Optional.of(Failures.tryAgain(it.text())));
    if (outcome instanceof Queries.Unanswerable it) return now(Optional.of(Reply.error(it.text())));
    return visitor.visit(((Queries.Page) outcome).entries().stream().map(TermEntry::key).toList());
  }

  private CompletionStage<Optional<Reply>> select(List<Blob> page, ScanOptions options) {
    List<Blob> names = matching(page, options);
    return options.type().isEmpty() ? now(keep(names)) : selectByRead(names, options);
  }

  private static List<Blob> matching(List<Blob> names, ScanOptions options) {
    return names.stream().filter(options.pattern()::matches).toList();
  }

  private CompletionStage<Optional<Reply>> selectByRead(List<Blob> names, ScanOptions options) {
    if (names.isEmpty()) return now(Optional.empty());
    Predicate<List<Reply>> isWanted =
        type ->
            !type.equals(NO_TYPE)
                && options
                    .type()
                    .map(it -> type.equals(List.of(new Reply.Status(it))))
                    .orElse(true);
    return runEach("TYPE", names)
        .thenApply(types ->
            failure(names, types)
                .or(() ->
                    keep(
                        IntStream.range(0, names.size())
                            .filter(i -> isWanted.test(types.get(i).all()))
                            .mapToObj(names::get)
                            .toList())));
  }

  private Optional<Reply> keep(List<Blob> names) {
    for (Reply name : Reply.bulks(names)) {
      found.add(name);
      foundBytes += name.memoryBytes();
    }
    if (found.size() > MAX_NAMES || foundBytes > Batch.MAX_REPLY_BYTES)
      return Optional.of(TOO_MANY);
    return database.memory().test(foundBytes) ? Optional.empty() : Optional.of(Failures.NO_MEMORY);
  }

  private CompletionStage<Optional<Reply>> delete(List<Blob> names) {
    hasDeleted |= !names.isEmpty();
    long startNanos = System.nanoTime();
    return runEach("DEL", names)
        .thenApply(results -> {
          // Deletes make progress, so only the search for names counts toward the timeout.
          endNanos += System.nanoTime() - startNanos;
          return failure(names, results);
        });
  }

  /** The check of the scan covers these commands. */
  private CompletionStage<List<Database.Replies>> runEach(String command, List<Blob> names) {
    Set<Permission> all = Set.copyOf(Task.PERMISSIONS);
    return database.runEach(
        names,
        name -> new Task(List.of(new Command(List.of(Blob.utf8(command), name))), all),
        OptionalLong.empty());
  }

  private static Optional<Reply> failure(List<Blob> names, List<Database.Replies> results) {
    return results.stream()
        .map(it -> it.all().get(0))
        .filter(Reply.Failure.class::isInstance)
        .findFirst()
        .or(() -> results.size() < names.size() ? Optional.of(TIMED_OUT) : Optional.empty());
  }

  private static CompletionStage<Optional<Reply>> now(Optional<Reply> error) {
    return CompletableFuture.completedStage(error);
  }
}
