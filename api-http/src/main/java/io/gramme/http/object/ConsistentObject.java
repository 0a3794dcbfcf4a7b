package io.gramme.http.object;

import io.gramme.api.keys.ConsistentChange;
import io.gramme.api.keys.ConsistentChange.Outcome;
import io.gramme.api.keys.Revision;
import io.gramme.api.limits.Limits;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.patch.JsonDocument;
import io.gramme.core.patch.Patch;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.service.data.KeyValue;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One request for a key of a consistent type. A 503 has {@code Retry-After} only if the request has
 * changed nothing.
 */
record ConsistentObject(
    KeyValue store,
    Limits limits,
    Request request,
    BucketPath path,
    Key key,
    Parameters parameters) {

  /** Tells a client that these rules apply, also in a response without a revision. */
  private static final String CONSISTENT = "X-Gramme-Consistent";

  private static final String REVISION = "X-Gramme-Revision";
  private static final String TAG = "ETag";

  /** Clients compare the beginning. */
  private static final String NOT_REPEATED =
      "not repeated: this attempt changed nothing, and an earlier one may have been applied; read"
          + " the key\n";

  DeferredResponse fetch(UpdateHeaders ofRead) {
    ReadOptions options = parameters.readingByVote();
    if (parameters.problem().isPresent()) return now(parameters.problem().get());
    return later(store.get(key, options), outcome -> ofRead.addedTo(fetched(outcome), outcome));
  }

  private Response fetched(ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.NotFound)
      return Response.notFound().with(ParsedWrite.CONTEXT, Context.NONE.encoded());
    if (!(outcome instanceof ReadOutcome.Found found))
      return new RefusalResponse(((ReadOutcome.Refused) outcome).why()).responseToRead();
    Representation shown = shown(found.siblings(), found.context());
    if (found.siblings().isDeleted()) return shown.deleted();
    Response full = ObjectResource.single(request, shown, only(found.siblings()));
    if (full.isProblem()) return full;
    Revision revision = Revision.of(found.siblings());
    return ObjectResource.conditional(request, full.replacing(TAG, revision.tag().quoted()))
        .with(REVISION, revision.tag().text());
  }

  /** Stores a value. {@code toResponse} converts the response to a write with a known key. */
  DeferredResponse store(UnaryOperator<Response> toResponse) {
    WriteOptions options = parameters.writingByVote();
    if (parameters.problem().isPresent()) return now(parameters.problem().get());
    ParsedWrite parsed = ParsedWrite.of(request, path, key, limits, store.nowMillis());
    if (parsed instanceof ParsedWrite.Invalid invalid) return now(invalid.response());
    ConsistentConditions conditions = ConsistentConditions.of(request);
    Optional<Response> problem = conditions.problem();
    if (problem.isPresent()) return now(problem.get());
    ParsedWrite.Valid valid = (ParsedWrite.Valid) parsed;
    return later(
        change(conditions, options.lasting(valid.lifetime())).put(valid.value()),
        outcome ->
            outcome instanceof ConsistentChange.Done<String> done
                ? toResponse.apply(stored(valid.value(), done))
                : failure(outcome));
  }

  private Response stored(Value value, ConsistentChange.Done<String> done) {
    Siblings siblings = done.written().siblings();
    Representation shown = shown(siblings, done.context());
    Response response =
        request.query().has("returnbody", "true") && !siblings.isDeleted()
            ? shown.single(only(siblings))
            : shown.withoutBody(only(siblings), value.contentType());
    Revision revision = Revision.of(siblings);
    return response.replacing(TAG, revision.tag().quoted()).with(REVISION, revision.tag().text());
  }

  DeferredResponse delete() {
    WriteOptions options = parameters.writingByVote();
    ConsistentConditions conditions = ConsistentConditions.of(request);
    Optional<Response> problem = parameters.problem().or(conditions::problem);
    if (problem.isPresent()) return now(problem.get());
    return later(
        change(conditions, options).delete(),
        outcome ->
            outcome instanceof ConsistentChange.Done<String>
                ? Response.noContent(Response.HTML)
                : failure(outcome));
  }

  DeferredResponse patch(ParsedPatch parsed) {
    if (parsed instanceof ParsedPatch.Invalid invalid) return now(invalid.response());
    WriteOptions options = parameters.writingByVote();
    ConsistentConditions conditions = ConsistentConditions.of(request);
    Optional<Response> problem = parameters.problem().or(conditions::problem);
    if (problem.isPresent()) return now(problem.get());
    Patch patch = ((ParsedPatch.Valid) parsed).patch();
    boolean returnsContent =
        patch instanceof Patch.Increment || request.query().has("returnbody", "true");
    return later(
        change(conditions, options).patch(patch, returnsContent),
        outcome ->
            outcome instanceof ConsistentChange.Patched<String> patched
                ? patched(patched, returnsContent)
                : failure(outcome));
  }

  private Response patched(ConsistentChange.Patched<String> patched, boolean returnsContent) {
    return switch (patched.result().status()) {
      case DONE -> patchedValue(patched, returnsContent);
      case NO_VALUE -> Response.notFound();
      case NOT_JSON ->
          wrongValue(
              "the value is no JSON in UTF-8 without a Content-Encoding, with distinct names and at most "
                  + JsonDocument.MAX_DEPTH
                  + " levels");
      case NOT_INTEGER -> wrongValue("the value is no decimal 64-bit integer");
      case OVERFLOW -> wrongValue("the sum would exceed 64 bits");
      case TOO_LARGE ->
          Response.text(
              413,
              "a value has at most "
                  + ParsedPatch.maxMergeBytes(limits)
                  + " bytes before and after a merge patch; nothing was changed\n");
    };
  }

  /** A result that shares its revision with other changes names none. */
  private Response patchedValue(ConsistentChange.Patched<String> patched, boolean returnsContent) {
    Value value = patched.result().value().orElseThrow();
    long number = patched.revision();
    Version version = Ballots.proposal(Math.max(1, number), number, patched.time(), value);
    Context context = number == 0 ? Context.NONE : new Context(Ballots.context(number), "");
    Representation shown = shown(Siblings.of(version), context);
    Response response =
        returnsContent
            ? shown.single(version)
            : shown.withoutBody(version, Representation.contentType(version));
    if (number == 0) return response.without(TAG).without(ParsedWrite.CONTEXT);
    Tag tag = new Revision(number).tag();
    return response.replacing(TAG, tag.quoted()).with(REVISION, tag.text());
  }

  private static Response wrongValue(String sentence) {
    return Response.text(409, sentence + "; nothing was changed\n")
        .because(ErrorReason.WRONG_VALUE);
  }

  private ConsistentChange<String> change(ConsistentConditions conditions, WriteOptions options) {
    return new ConsistentChange<>(store, key, conditions.requirements(), options);
  }

  private static Response failure(Outcome<String> outcome) {
    if (outcome instanceof ConsistentChange.Failed<String> failed)
      return WriteConditions.failed(failed.failure());
    if (outcome instanceof ConsistentChange.Absent<String>) return Response.notFound();
    if (outcome instanceof ConsistentChange.Unchanged<String> unchanged)
      return new RefusalResponse(unchanged.why()).response();
    return outcome instanceof ConsistentChange.NotRepeated<String>
        ? Response.text(503, NOT_REPEATED).because(ErrorReason.NOT_REPEATED)
        : new RefusalResponse(new Refusal.OutcomeUnknown()).response();
  }

  private Representation shown(Siblings siblings, Context context) {
    return new Representation(path, siblings, context, store.nowMillis(), limits.isSandboxed());
  }

  private static Version only(Siblings siblings) {
    return siblings.versions().get(0);
  }

  private static DeferredResponse now(Response response) {
    return DeferredResponse.now(response.with(CONSISTENT, "true"));
  }

  private static <T> DeferredResponse later(CompletionStage<T> stage, Function<T, Response> then) {
    return DeferredResponse.later(stage, outcome -> then.apply(outcome).with(CONSISTENT, "true"));
  }
}
