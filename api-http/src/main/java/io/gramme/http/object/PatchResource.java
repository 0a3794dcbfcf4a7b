package io.gramme.http.object;

import io.gramme.api.keys.KeyRules;
import io.gramme.api.limits.Limits;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Key;
import io.gramme.core.patch.Patch;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.service.data.KeyValue;
import java.util.Optional;

/** The method PATCH of one key: renewals, merge patches and increments. Thread-safe. */
public record PatchResource(KeyValue store, Limits limits) {

  private static final String OF_DATA_TYPE =
      "the bucket has a datatype; send an update to /types/TYPE/buckets/BUCKET/datatypes/KEY, where X-Gramme-Expires-In extends the TTL";
  private static final String NOT_CONSISTENT =
      "a merge patch or an increment needs a consistent bucket type, because concurrent ones would be lost here; or use a map or a counter, which merge them";
  private static final String WITH_SIBLINGS =
      "a renewal needs a consistent bucket type or a bucket without siblings, because it would stay as a sibling of a concurrent delete";
  private static final String WITH_CONDITION =
      "a PATCH has a condition or a context only in a consistent bucket type; leave it out\n";
  private static final String WITH_LINKS =
      "the header Link has no effect here; a PATCH keeps the links, and a PUT replaces them\n";

  /** Whether a request is an increment, whose response always shows the value. */
  public static boolean isIncrement(Request request) {
    return request.method().equals("PATCH") && request.hasMediaType(ParsedPatch.INCREMENT);
  }

  /** Responds to a PATCH of a key in a bucket that exists. */
  public DeferredResponse deferred(
      Request request, BucketPath path, BucketProperties properties, Segment name) {
    Optional<String> problem = KeyRules.keyProblem(name.bytes());
    if (problem.isPresent()) return DeferredResponse.now(Response.text(400, problem.get() + "\n"));
    if (properties.dataType().isPresent())
      return conflict(OF_DATA_TYPE, ErrorReason.WRONG_DATA_TYPE);
    if (request.header(Attributes.LINK).isPresent())
      return DeferredResponse.now(Response.text(400, WITH_LINKS));
    Key key = new Key(path.toBucket(), name.bytes());
    Trace trace = Explanation.traceOf(request);
    Parameters parameters = new Parameters(request, properties.replicas(), limits, trace);
    ParsedPatch parsed = ParsedPatch.of(request, properties, limits);
    DeferredResponse deferred;
    if (properties.isConsistent())
      deferred = new ConsistentObject(store, limits, request, path, key, parameters).patch(parsed);
    else if (parsed instanceof ParsedPatch.Invalid invalid)
      deferred = DeferredResponse.now(invalid.response());
    else if (!(((ParsedPatch.Valid) parsed).patch() instanceof Patch.Renewal renewal))
      deferred = conflict(NOT_CONSISTENT, ErrorReason.WRONG_BUCKET_TYPE);
    else if (properties.keepsSiblings())
      deferred = conflict(WITH_SIBLINGS, ErrorReason.WRONG_BUCKET_TYPE);
    else deferred = renew(request, path, key, parameters, renewal);
    return trace.isOn() ? ObjectResource.explained(deferred, request, trace) : deferred;
  }

  private DeferredResponse renew(
      Request request, BucketPath path, Key key, Parameters parameters, Patch.Renewal renewal) {
    ReadOptions reading = parameters.reading();
    WriteOptions writing = parameters.writing().lasting(renewal.lifetime());
    if (parameters.problem().isPresent()) return DeferredResponse.now(parameters.problem().get());
    if (WriteConditions.of(request).hasAny() || request.header(ParsedWrite.CONTEXT).isPresent())
      return DeferredResponse.now(Response.text(400, WITH_CONDITION));
    return DeferredResponse.later(
        store.renew(key, reading, writing), outcome -> renewed(request, path, outcome));
  }

  private Response renewed(Request request, BucketPath path, ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.NotFound) return Response.notFound();
    if (!(outcome instanceof ReadOutcome.Found found))
      return new RefusalResponse(((ReadOutcome.Refused) outcome).why()).responseToRead();
    var shown =
        new Representation(
            path, found.siblings(), found.context(), store.nowMillis(), limits.isSandboxed());
    if (found.siblings().isDeleted()) return shown.deleted();
    if (found.siblings().size() > 1)
      return Response.text(409, "the key still has siblings; read it, and write one value\n")
          .because(ErrorReason.WRONG_VALUE);
    Version version = found.siblings().versions().get(0);
    return request.query().has("returnbody", "true")
        ? shown.single(version)
        : shown
            .withoutBody(version, Representation.contentType(version))
            .with("ETag", Tag.of(version.dot()).quoted());
  }

  private static DeferredResponse conflict(String sentence, ErrorReason reason) {
    return DeferredResponse.now(Response.text(409, sentence + "\n").because(reason));
  }
}
