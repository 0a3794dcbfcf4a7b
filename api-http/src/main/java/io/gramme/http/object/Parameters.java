package io.gramme.http.object;

import io.gramme.api.keys.KeyRules;
import io.gramme.api.keys.RefusalText;
import io.gramme.api.limits.Limits;
import io.gramme.api.waiting.WaitingRequests;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Lifetime;
import io.gramme.core.quorum.Quorum;
import io.gramme.http.exchange.Query;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOptions.Flag;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOptions.SyncOnWrite;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the options in the query and the headers of one request. It stores the first problem, which
 * the caller must check afterwards.
 */
public final class Parameters {

  /** The parameter with which a read waits for a change. */
  public static final String WAIT = "wait";

  private static final String NOT_A_QUORUM =
      " query parameter must be an integer or one of the following words:"
          + " 'one', 'quorum' or 'all'\n";

  private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");
  private static final Pattern ZERO = Pattern.compile("0+");

  private final Request request;
  private final Query query;
  private final int replicas;
  private final Limits limits;
  private final Trace trace;
  private Optional<Response> malformed = Optional.empty();
  private Optional<Response> unsatisfiable = Optional.empty();

  /**
   * @param replicas the N of the bucket, the maximum of each quorum
   */
  public Parameters(Request request, int replicas, Limits limits) {
    this(request, replicas, limits, Trace.NONE);
  }

  /**
   * @param replicas the N of the bucket, the maximum of each quorum
   * @param trace the trace of the request
   */
  Parameters(Request request, int replicas, Limits limits, Trace trace) {
    this.trace = trace;
    this.request = request;
    this.query = request.query();
    this.replicas = replicas;
    this.limits = limits;
  }

  /**
   * The first problem of the parameters that were read. A malformed parameter takes precedence over
   * one that cannot be satisfied.
   */
  public Optional<Response> problem() {
    return malformed.or(() -> unsatisfiable);
  }

  /** The options of a read. */
  public ReadOptions reading() {
    ReadOptions options =
        new ReadOptions(
            readQuorum(),
            quorum("pr"),
            quorum("node_confirms"),
            flag("basic_quorum"),
            flag("notfound_ok"),
            timeout(),
            trace);
    return request.isPartOfBatch() ? options.ofBatch() : options;
  }

  /** The parameter {@code r}. */
  public Quorum readQuorum() {
    return positive("r");
  }

  /** The options of a write. */
  public WriteOptions writing() {
    return new WriteOptions(
        quorum("w"),
        quorum("pw"),
        quorum("dw"),
        quorum("node_confirms"),
        syncOnWrite(),
        timeout(),
        Lifetime.DEFAULT,
        identity(),
        request.queued(),
        trace);
  }

  /** Checks the parameters of reads, writes and deletes, and returns the options of a read. */
  public ReadOptions ofBatch(boolean isConsistent) {
    if (isConsistent) writingByVote();
    else deleting();
    return isConsistent ? readingByVote() : reading().ofBatch();
  }

  /** The options of a read in a consistent type. No quorum could return a later value. */
  ReadOptions readingByVote() {
    Quorum any = Quorum.DEFAULT;
    return new ReadOptions(any, any, any, Flag.DEFAULT, Flag.DEFAULT, timeout(), trace);
  }

  /** The options of a write or delete in a consistent type, which always waits for a majority. */
  WriteOptions writingByVote() {
    for (String name : List.of("w", "pw", "dw", "rw", "node_confirms"))
      KeyRules.voteProblem(name, quorum(name), replicas)
          .ifPresent(it -> unsatisfiable(Response.text(400, it + "\n")));
    Quorum any = Quorum.DEFAULT;
    return new WriteOptions(
        any,
        any,
        any,
        any,
        SyncOnWrite.DEFAULT,
        timeout(),
        Lifetime.DEFAULT,
        identity(),
        request.queued(),
        trace);
  }

  private WriteIdentity identity() {
    List<String> lines = request.headerLines(WriteHeader.NAME);
    if (lines.isEmpty()) return WriteIdentity.NONE;
    Optional<WriteIdentity> identity =
        lines.size() == 1 ? WriteHeader.parse(lines.get(0)) : Optional.empty();
    if (identity.isEmpty()) malformed(WriteHeader.invalid());
    return identity.orElse(WriteIdentity.NONE);
  }

  /** The options of the read that precedes a delete. The default of {@code r} is {@code rw}. */
  ReadOptions readingToDelete() {
    return reading().orQuorum(positive("rw"));
  }

  /** The options of a delete. The default of {@code w} is {@code rw}. */
  WriteOptions deleting() {
    WriteOptions options = writing();
    return new WriteOptions(
        options.w().or(positive("rw")),
        options.pw(),
        options.dw(),
        options.nodeConfirms(),
        options.syncOnWrite(),
        options.timeout(),
        options.lifetime(),
        options.identity(),
        options.queued(),
        options.trace());
  }

  /** A quorum of at least 1, because a read needs a replica. */
  private Quorum positive(String name) {
    Quorum quorum = quorum(name);
    if (quorum.equals(Quorum.of(0)))
      malformed(Response.text(400, name + " query parameter must be 1 or more\n"));
    return quorum;
  }

  private Quorum quorum(String name) {
    Optional<String> parameter = query.first(name);
    if (parameter.isEmpty()) return Quorum.DEFAULT;
    String text = parameter.get();
    if (text.matches("-[0-9]+")) {
      malformed(Response.text(400, name + " query parameter must not be negative\n"));
      return Quorum.DEFAULT;
    }
    Optional<Quorum> quorum =
        text.matches("[0-9]{10,}") ? Optional.of(Quorum.of(Integer.MAX_VALUE)) : Quorum.parse(text);
    if (quorum.isEmpty()) malformed(Response.text(400, name + NOT_A_QUORUM));
    if (quorum.filter(q -> q.exceeds(replicas)).isPresent())
      unsatisfiable(
          Response.text(400, RefusalText.quorumExceeds(name + " value", replicas) + "\n"));
    return quorum.orElse(Quorum.DEFAULT);
  }

  private Flag flag(String name) {
    Optional<String> parameter = query.first(name);
    if (parameter.isEmpty()) return Flag.DEFAULT;
    Optional<Flag> flag = Flag.parse(parameter.get());
    if (flag.isEmpty())
      malformed(Response.text(400, name + " query parameter must be true or false\n"));
    return flag.orElse(Flag.DEFAULT);
  }

  /** Whether a parameter is {@code true}. */
  public boolean isSet(String name, boolean byDefault) {
    return flag(name).or(byDefault);
  }

  private SyncOnWrite syncOnWrite() {
    Optional<String> parameter = query.first("sync_on_write");
    if (parameter.isEmpty()) return SyncOnWrite.DEFAULT;
    Optional<SyncOnWrite> sync = SyncOnWrite.parse(parameter.get());
    if (sync.isEmpty())
      malformed(
          Response.text(
              400,
              "sync_on_write query parameter must be one of the following words:"
                  + " [default,backend,one,all]\n"));
    return sync.orElse(SyncOnWrite.DEFAULT);
  }

  /** The time in which the client expects a response. */
  public Duration timeout() {
    Optional<String> parameter = query.first("timeout");
    if (parameter.isEmpty()) return limits.defaultTimeout();
    String text = parameter.get();
    if (!INTEGER.matcher(text).matches()) {
      malformed(Response.text(400, "Bad timeout value \"" + new Excerpt(text) + "\"\n"));
      return limits.defaultTimeout();
    }
    if (text.startsWith("-") || ZERO.matcher(text).matches()) {
      unsatisfiable(new RefusalResponse(new Refusal.TimedOut()).response());
      return limits.defaultTimeout();
    }
    return text.length() > 15 ? limits.maxTimeout() : limits.timeout(Long.parseLong(text));
  }

  /** The time for which the client waits for a change; zero without the parameter. */
  public Duration waitingTime() {
    return Duration.ofMillis(number(WAIT, 0, (int) WaitingRequests.LONGEST_WAIT.toMillis(), 0));
  }

  /** A parameter that is an integer within limits, which are inclusive and not negative. */
  public int number(String name, int min, int max, int byDefault) {
    Optional<String> parameter = query.first(name);
    if (parameter.isEmpty()) return byDefault;
    int number = parameter.get().matches("[0-9]{1,9}") ? Integer.parseInt(parameter.get()) : -1;
    if (number >= min && number <= max) return number;
    String range = " query parameter must be an integer from " + min + " to " + max + "\n";
    malformed(Response.text(400, name + range));
    return byDefault;
  }

  private void malformed(Response response) {
    malformed = malformed.or(() -> Optional.of(response));
  }

  private void unsatisfiable(Response response) {
    unsatisfiable = unsatisfiable.or(() -> Optional.of(response));
  }
}
