package io.gramme.http.admin;

import io.gramme.api.limits.Limits;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import io.gramme.documents.BackupState;
import io.gramme.documents.CoverageReport;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.BatchTerms;
import io.gramme.service.backup.RecordBatch;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Backups of the node, and records from backups of another ring. Its status codes are those of
 * {@link OperatorRequests}. Thread-safe.
 */
public final class BackupResource {

  private static final String BYTES = "application/octet-stream";

  private final Backups backups;
  private final OperatorRequests requests;

  public BackupResource(Backups backups, Limits limits) {
    this.backups = backups;
    this.requests = new OperatorRequests(limits);
  }

  /** {@code POST /admin/backups {"keep": 3, "run": "2026-01-02T03:04:05Z"}}: starts a backup. */
  public DeferredResponse begin(Request request) {
    return requests.posted(
        request,
        List.of("keep", "run"),
        document -> CompletableFuture.completedStage(backups.begin(kept(document), run(document))));
  }

  /** {@code POST /admin/backups/prune {"backup": "NAME", "keep": 3}}: deletes old backups. */
  public DeferredResponse prune(Request request) {
    return requests.posted(
        request,
        List.of("backup", "keep"),
        document ->
            backups.prune(document.text("backup"), document.count("keep", Backups.MAX_KEPT)));
  }

  /**
   * {@code GET /admin/backups}: their state. With {@code ?of=n1,n2&unrepaired=n2&unfilled=}, also
   * what backups of these members cover.
   */
  public DeferredResponse state(Request request) {
    BackupState state = backups.withFolder();
    Backups.Members members =
        new Backups.Members(
            nodes(request, "of"), nodes(request, "unrepaired"), nodes(request, "unfilled"));
    Optional<CoverageReport> coverage =
        request.query().first("of").flatMap(any -> backups.coverage(members));
    return DeferredResponse.now(Response.document(coverage.map(state::with).orElse(state)));
  }

  /** An invalid name is no member, so it covers nothing. */
  private static Set<NodeId> nodes(Request request, String name) {
    return Stream.of(request.query().first(name).orElse("").split(","))
        .filter(NodeId::isValid)
        .map(NodeId::new)
        .collect(Collectors.toSet());
  }

  private static Optional<Instant> run(Document document) {
    if (!document.has("run")) return Optional.empty();
    try {
      return Optional.of(Instant.ofEpochMilli(Instant.parse(document.text("run")).toEpochMilli()));
    } catch (DateTimeParseException | ArithmeticException e) {
      throw new IllegalArgumentException("\"run\" must be a time, as 2026-01-02T03:04:05Z", e);
    }
  }

  private static int kept(Document document) {
    return document.has("keep") ? document.count("keep", Backups.MAX_KEPT) : Backups.KEEP_ALL;
  }

  /**
   * {@code POST /internal/records?done=3&total=64}: a {@link RecordBatch}, and how many partitions
   * of the backup are complete. {@code until} and {@code sync} are its {@link BatchTerms}.
   */
  public DeferredResponse records(Request request) {
    // HTML forms of other sites cannot send this type.
    if (!request.header("Content-Type").orElse("").equals(BYTES))
      return DeferredResponse.now(Response.text(415, "the Content-Type must be " + BYTES + "\n"));
    try {
      RecordBatch batch = RecordBatch.fromBytes(request.body());
      OptionalInt done = number(request, "done");
      OptionalInt total = number(request, "total");
      if (done.isPresent() && total.isPresent())
        backups.reportImport(done.getAsInt(), total.getAsInt());
      return OperatorRequests.answered(backups.take(batch, terms(request)));
    } catch (MalformedBytesException malformed) {
      return DeferredResponse.now(Response.text(400, malformed.getMessage() + "\n"));
    }
  }

  private static OptionalInt number(Request request, String name) {
    return request.query().first(name).filter(text -> text.matches("[0-9]{1,6}")).stream()
        .mapToInt(Integer::parseInt)
        .findFirst();
  }

  private static BatchTerms terms(Request request) {
    return new BatchTerms(
        request
            .query()
            .first("until")
            .filter(text -> text.matches("[0-9]{1,18}"))
            .map(Long::parseLong)
            .orElse(BatchTerms.NONE.untilMillis()),
        request.query().first("sync").equals(Optional.of("true")));
  }
}
