package io.gramme.http.admin;

import io.gramme.api.limits.Limits;
import io.gramme.core.model.JournalError;
import io.gramme.documents.Documents;
import io.gramme.documents.Rejection;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.AdminResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Requests with a JSON object, and the responses to operators.
 *
 * <p>Status codes: 200 with a document for success; 409 with {@code {"refused": [...]}} and the
 * reasons for a rejected request; 400 for an invalid one; 503 if a required node did not respond.
 * After a 503, the request may have succeeded.
 *
 * @param limits the limits of single requests
 */
record OperatorRequests(Limits limits) {

  private static final String NOT_AN_OBJECT = "the body must be a JSON object\n";

  /**
   * Serves the request of an operator.
   *
   * @param fields all that the request can have
   */
  DeferredResponse posted(
      Request request,
      List<String> fields,
      Function<Document, CompletionStage<AdminResult>> action) {
    return withDocument(request, document -> action.apply(document.only(fields)));
  }

  /** Serves the request of a node, whose version can have more fields. */
  <T extends Record> DeferredResponse postedByNode(
      Request request, Class<T> type, Function<T, CompletionStage<AdminResult>> action) {
    return withDocument(request, document -> action.apply(document.as(type)));
  }

  /** Requires JSON, which HTML forms of other sites cannot send. */
  private DeferredResponse withDocument(
      Request request, Function<Document, CompletionStage<AdminResult>> action) {
    if (!request.isJson())
      return DeferredResponse.now(
          Response.text(415, "the Content-Type must be application/json\n"));
    if (request.body().size() > limits.maxRingBytes())
      return DeferredResponse.now(
          Response.text(413, "the body has more than " + limits.maxRingBytes() + " bytes\n"));
    try {
      Optional<Map<String, Object>> fields = Json.parseStrictly(request.body());
      if (fields.isEmpty()) return DeferredResponse.now(Response.text(400, NOT_AN_OBJECT));
      return answered(action.apply(new Document(fields.get())));
    } catch (IllegalArgumentException invalid) {
      return DeferredResponse.now(Response.text(400, invalid.getMessage() + "\n"));
    }
  }

  /** The response with the result of a command. */
  static DeferredResponse answered(CompletionStage<AdminResult> stage) {
    return DeferredResponse.later(stage, OperatorRequests::shown);
  }

  private static Response shown(AdminResult result) {
    if (result instanceof AdminResult.Done done) return Response.document(done.document());
    if (result instanceof AdminResult.Refused refused)
      return Response.json(409, Documents.tree(new Rejection(refused.reasons())));
    if (result instanceof AdminResult.NotStored notStored) return shown(notStored.why());
    AdminResult.NoAnswer noAnswer = (AdminResult.NoAnswer) result;
    return Response.text(
            503, noAnswer.who() + " did not respond in time; check the state before a retry\n")
        .with("Retry-After", "1");
  }

  private static Response shown(JournalError why) {
    return switch (why) {
      case NOT_ENCODABLE -> Response.text(400, "the node cannot store this request\n");
      case DISK_FULL ->
          Response.text(507, "the disk of this node is full; the request had no effect\n");
      case WRITE_FAILED ->
          Response.text(
                  503, "the node could not store this request; check the state before a retry\n")
              .with("Retry-After", "1");
    };
  }
}
