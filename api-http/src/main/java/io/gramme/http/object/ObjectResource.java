package io.gramme.http.object;

import io.gramme.api.keys.KeyChange;
import io.gramme.api.keys.KeyRules;
import io.gramme.api.limits.Limits;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.http.exchange.Accept;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The resource of one key: read, write, delete. Thread-safe. */
public final class ObjectResource {

  private static final String ACCEPT = "Accept";
  private static final String METHODS = "HEAD, GET, POST, PUT, PATCH, DELETE";

  private final KeyValue store;
  private final Limits limits;

  public ObjectResource(KeyValue store, Limits limits) {
    this.store = store;
    this.limits = limits;
  }

  /**
   * Responds to a request for a key.
   *
   * @param path the path of a bucket whose type exists
   * @param properties the properties of the bucket
   */
  public DeferredResponse deferred(
      Request request, BucketPath path, BucketProperties properties, Segment name) {
    Optional<String> problem = KeyRules.keyProblem(name.bytes());
    if (problem.isPresent()) return DeferredResponse.now(Response.text(400, problem.get() + "\n"));
    Key key = new Key(path.toBucket(), name.bytes());
    Optional<DeferredResponse> excess = excess(request, key, properties);
    if (excess.isPresent()) return excess.get();
    Trace trace = Explanation.traceOf(request);
    Parameters parameters = new Parameters(request, properties.replicas(), limits, trace);
    UpdateHeaders ofRead = new UpdateHeaders(properties);
    DeferredResponse deferred =
        properties.isConsistent()
            ? deferred(new ConsistentObject(store, limits, request, path, key, parameters), ofRead)
            : deferred(request, path, key, parameters, ofRead);
    return trace.isOn() ? explained(deferred, request, trace) : deferred;
  }

  private DeferredResponse deferred(
      Request request, BucketPath path, Key key, Parameters parameters, UpdateHeaders ofRead) {
    return switch (request.method()) {
      case "GET", "HEAD" -> fetch(request, path, key, parameters, ofRead);
      case "PUT", "POST" -> store(request, path, key, parameters, UnaryOperator.identity());
      case "DELETE" -> delete(request, key, parameters);
      default -> DeferredResponse.now(Response.notAllowed(request, METHODS));
    };
  }

  private static DeferredResponse deferred(ConsistentObject object, UpdateHeaders ofRead) {
    return switch (object.request().method()) {
      case "GET", "HEAD" -> object.fetch(ofRead);
      case "PUT", "POST" -> object.store(UnaryOperator.identity());
      case "DELETE" -> object.delete();
      default -> DeferredResponse.now(Response.notAllowed(object.request(), METHODS));
    };
  }

  /**
   * Adds the explanation to a response. A request that was rejected before it reached a replica has
   * none.
   */
  static DeferredResponse explained(DeferredResponse deferred, Request request, Trace trace) {
    Explanation explanation = new Explanation(trace);
    if (!(deferred instanceof DeferredResponse.Later<?> later)) return deferred;
    CompletionStage<Response> response = later.response();
    return Explanation.isDocumentRequested(request)
        ? DeferredResponse.later(response.thenCompose(explanation::insteadOf), it -> it)
        : DeferredResponse.later(response, explanation::addTo);
  }

  /** The reason why the headers of a write or delete are malformed. An exceeded limit is none. */
  public Optional<String> mistakeIn(Request request, BucketPath path, Blob name) {
    Optional<Response> problem = ConsistentConditions.of(request).problem();
    if (request.method().equals("PUT")
        && problem.isEmpty()
        && ParsedWrite.of(request, path, new Key(path.toBucket(), name), limits, store.nowMillis())
            instanceof ParsedWrite.Invalid invalid)
      problem =
          Optional.of(invalid.response()).filter(it -> it.status() != 413 && it.status() != 431);
    return problem.map(it -> it.body().text().strip());
  }

  /** Stores a value under a new random key. The response contains the path of the key. */
  public DeferredResponse create(Request request, BucketPath path, BucketProperties properties) {
    Optional<Response> problem = WriteHeader.problemWithoutKey(request);
    if (problem.isPresent()) return DeferredResponse.now(problem.get());
    Trace trace = Explanation.traceOf(request);
    Parameters parameters = new Parameters(request, properties.replicas(), limits, trace);
    Blob name = KeyRules.newName();
    Key key = new Key(path.toBucket(), name);
    Optional<DeferredResponse> excess = excess(request, key, properties);
    if (excess.isPresent()) return excess.get();
    UnaryOperator<Response> toResponse = stored -> created(stored, path.of(name.text()));
    DeferredResponse deferred =
        properties.isConsistent()
            ? new ConsistentObject(store, limits, request, path, key, parameters).store(toResponse)
            : store(request, path, key, parameters, toResponse);
    return trace.isOn() ? explained(deferred, request, trace) : deferred;
  }

  /** 413 for a write whose value exceeds the limits of a declared index. */
  private static Optional<DeferredResponse> excess(
      Request request, Key key, BucketProperties properties) {
    if (!request.method().equals("PUT") && !request.method().equals("POST"))
      return Optional.empty();
    return properties
        .indexes()
        .excessIn(key, request.body())
        .map(it -> DeferredResponse.now(Response.text(413, it + "\n")));
  }

  /** The response to a write with a new key: 201 instead of 204. */
  private static Response created(Response stored, String location) {
    return stored.isProblem() ? stored : stored.withStatus(201).with("Location", location);
  }

  private DeferredResponse fetch(
      Request request, BucketPath path, Key key, Parameters parameters, UpdateHeaders ofRead) {
    ReadOptions options = parameters.reading();
    if (parameters.problem().isPresent()) return DeferredResponse.now(parameters.problem().get());
    return DeferredResponse.later(
        store.get(key, options),
        outcome -> ofRead.addedTo(fetched(request, path, outcome), outcome));
  }

  private Response fetched(Request request, BucketPath path, ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.NotFound) return Response.notFound();
    if (!(outcome instanceof ReadOutcome.Found found))
      return new RefusalResponse(((ReadOutcome.Refused) outcome).why()).responseToRead();
    Representation shown = shown(path, found.siblings(), found.context());
    if (found.siblings().isDeleted()) return shown.deleted();
    Response full = chosen(request, shown);
    return full.isProblem() ? full : conditional(request, full);
  }

  /** What the conditions and ranges of a read leave of a value. */
  static Response conditional(Request request, Response full) {
    Conditions conditions = Conditions.of(request);
    if (conditions.isEmpty()) return full;
    Response wanted = new ReadConditions(request, conditions).applyTo(full);
    return ByteRanges.apply(request, conditions, wanted);
  }

  private Representation shown(BucketPath path, Siblings siblings, Context context) {
    long now = store.nowMillis();
    return new Representation(path, siblings, context, now, limits.isSandboxed());
  }

  private static Response chosen(Request request, Representation shown) {
    Optional<String> tag = request.query().first("vtag");
    Optional<Version> version = shown.chosen(tag);
    if (version.isPresent()) return single(request, shown, version.get());
    if (tag.isPresent()) return Response.notFound();
    if (prefersJson(request)) return shown.json();
    return request
        .accept()
        .choose(Response.TEXT, Representation.MULTIPART)
        .map(form -> form.equals(Response.TEXT) ? shown.list() : shown.multipart())
        .orElseGet(() ->
            Response.notAcceptable(ACCEPT, Response.TEXT, Representation.MULTIPART, Response.JSON));
  }

  /** Riak's clients name JSON too, but never with a higher weight than the forms of Riak. */
  private static boolean prefersJson(Request request) {
    return request.accept().prefers(Response.JSON, Response.TEXT, Representation.MULTIPART);
  }

  static Response single(Request request, Representation shown, Version version) {
    Accept accept = request.accept();
    String type = Representation.contentType(version);
    return accept.accepts(type.toLowerCase(Locale.ROOT))
        ? shown.single(version)
        : Response.notAcceptable(ACCEPT, type);
  }

  /** Stores a value. {@code toResponse} converts the response to a write with a known key. */
  private DeferredResponse store(
      Request request,
      BucketPath path,
      Key key,
      Parameters parameters,
      UnaryOperator<Response> toResponse) {
    WriteOptions options = parameters.writing();
    if (parameters.problem().isPresent()) return DeferredResponse.now(parameters.problem().get());
    ParsedWrite parsed = ParsedWrite.of(request, path, key, limits, store.nowMillis());
    if (parsed instanceof ParsedWrite.Invalid invalid)
      return DeferredResponse.now(invalid.response());
    ParsedWrite.Valid valid = (ParsedWrite.Valid) parsed;
    WriteOptions withLifetime = options.lasting(valid.lifetime());
    WriteConditions conditions = WriteConditions.of(request);
    Function<WriteOutcome, Response> respond =
        outcome -> toResponse.apply(stored(request, path, valid, outcome));
    if (!conditions.hasAny())
      return DeferredResponse.later(
          store.put(key, valid.seen(), valid.value(), withLifetime), respond);
    KeyChange change =
        new KeyChange(store, key, own(request, valid.seen()), parameters.reading(), withLifetime);
    Optional<Response> problem = parameters.problem().or(conditions::problem);
    if (problem.isPresent()) return DeferredResponse.now(problem.get());
    return writeIf(change, conditions, valid.value(), respond);
  }

  /** The client's own context, if it sends one. */
  private static Optional<Context> own(Request request, Context parsed) {
    return request.header(ParsedWrite.CONTEXT).map(text -> parsed);
  }

  private static DeferredResponse writeIf(
      KeyChange change,
      WriteConditions conditions,
      Payload payload,
      Function<WriteOutcome, Response> respond) {
    return DeferredResponse.later(
        change.writeIf(conditions.requirements(), ParsedWrite.CONTEXT, payload),
        outcome ->
            outcome instanceof KeyChange.Attempted<String> attempted
                ? respond.apply(attempted.outcome())
                : WriteConditions.failed(((KeyChange.Failed<String>) outcome).failure()));
  }

  private Response stored(
      Request request, BucketPath path, ParsedWrite.Valid parsed, WriteOutcome outcome) {
    Response withoutBody = Response.noContent(parsed.value().contentType());
    if (outcome instanceof WriteOutcome.NothingToDelete) return withoutBody;
    if (!(outcome instanceof WriteOutcome.Written written))
      return new RefusalResponse(((WriteOutcome.Refused) outcome).why()).response();
    boolean hasBody = request.query().has("returnbody", "true") && !written.siblings().isDeleted();
    return WriteHeader.raising(
        hasBody ? body(request, path, written) : withoutBody, written.raiseTo());
  }

  private Response body(Request request, BucketPath path, WriteOutcome.Written written) {
    Representation shown = shown(path, written.siblings(), written.context());
    if (written.siblings().size() == 1) return shown.single(written.siblings().versions().get(0));
    return prefersJson(request) ? shown.json() : shown.multipart();
  }

  private DeferredResponse delete(Request request, Key key, Parameters parameters) {
    ReadOptions reading = parameters.readingToDelete();
    WriteOptions writing = parameters.deleting();
    if (parameters.problem().isPresent()) return DeferredResponse.now(parameters.problem().get());
    ParsedWrite.CausalContext context = ParsedWrite.context(request);
    if (context instanceof ParsedWrite.Unreadable unreadable)
      return DeferredResponse.now(unreadable.response());
    Optional<Context> own = own(request, ((ParsedWrite.Known) context).context());
    KeyChange change = new KeyChange(store, key, own, reading, writing);
    WriteConditions conditions = WriteConditions.of(request);
    if (!conditions.hasAny())
      return DeferredResponse.later(change.delete(), ObjectResource::deleted);
    Optional<Response> problem = conditions.problem();
    if (problem.isPresent()) return DeferredResponse.now(problem.get());
    return writeIf(change, conditions, new Tombstone(), ObjectResource::deleted);
  }

  private static Response deleted(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written it)
      return WriteHeader.raising(Response.noContent(Response.HTML), it.raiseTo());
    return outcome instanceof WriteOutcome.NothingToDelete
        ? Response.notFound()
        : new RefusalResponse(((WriteOutcome.Refused) outcome).why()).response();
  }
}
