package io.gramme.http.object;

import io.gramme.api.keys.KeyChange;
import io.gramme.core.causality.Context;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.Conditions.Field;
import io.gramme.request.coordination.ReadOutcome;
import java.util.List;
import java.util.Optional;

/**
 * The conditions of a write or delete (RFC 9110, section 13, and Riak's {@code
 * X-Riak-If-Not-Modified}). {@link KeyChange} compares them with a read of the key.
 *
 * @param conditions the conditions of {@code request}
 */
record WriteConditions(Request request, Conditions conditions) {

  private static final List<Field> ALL =
      List.of(
          Field.IF_MATCH, Field.IF_NONE_MATCH, Field.IF_UNMODIFIED_SINCE, Field.IF_NOT_MODIFIED);

  static WriteConditions of(Request request) {
    return new WriteConditions(request, Conditions.of(request));
  }

  /** Whether the request has a condition, so that it needs a read. */
  boolean hasAny() {
    return !conditions.isEmpty() && ALL.stream().anyMatch(conditions::has);
  }

  /**
   * 400 for an invalid condition. A read may ignore such a header, but a write would then lose the
   * protection that the client requests. An invalid {@code If-Match} matches nothing.
   */
  Optional<Response> problem() {
    if (conditions.has(Field.IF_NONE_MATCH) && !conditions.tags(Field.IF_NONE_MATCH).isReadable())
      return problem(Field.IF_NONE_MATCH, "* or a list of ETags in quotes");
    if (conditions.has(Field.IF_UNMODIFIED_SINCE)
        && !conditions.has(Field.IF_MATCH)
        && conditions.date(Field.IF_UNMODIFIED_SINCE).isEmpty())
      return problem(Field.IF_UNMODIFIED_SINCE, "a date such as Mon, 23 Nov 2026 04:24:24 GMT");
    return conditions.has(Field.IF_NOT_MODIFIED)
            && ParsedWrite.context(request, Field.IF_NOT_MODIFIED.toString())
                instanceof ParsedWrite.Unreadable unreadable
        ? Optional.of(unreadable.response())
        : Optional.empty();
  }

  private Optional<Response> problem(Field field, String form) {
    return Optional.of(
        Response.text(400, request.nameOf(field.toString()) + " must be " + form + "\n"));
  }

  /**
   * Compares the conditions with the result of the read. Returns 412 if one does not hold.
   *
   * @param nowMillis the time since 1970
   */
  Optional<Response> failure(ReadOutcome outcome, long nowMillis) {
    if (!(outcome instanceof ReadOutcome.Found found)) {
      if (conditions.has(Field.IF_MATCH)) return failed(Field.IF_MATCH);
      if (conditions.has(Field.IF_NOT_MODIFIED)) return failed(Field.IF_NOT_MODIFIED);
      return Optional.empty();
    }
    if (conditions.has(Field.IF_NOT_MODIFIED) && !isUnmodified(found.context()))
      return failed(Field.IF_NOT_MODIFIED);
    if (found.siblings().isDeleted())
      return conditions.has(Field.IF_MATCH) ? failed(Field.IF_MATCH) : Optional.empty();
    return failureOfValue(found, nowMillis);
  }

  /**
   * Evaluates the conditions for an existing value. A date has no effect if there is an {@code
   * If-Match} (RFC 9110, section 13.2.2).
   */
  private Optional<Response> failureOfValue(ReadOutcome.Found found, long nowMillis) {
    ShownState state = new ShownState(found.siblings(), found.context(), nowMillis);
    if (conditions.has(Field.IF_MATCH)) {
      if (!conditions.tags(Field.IF_MATCH).hasStrongly(state.tags())) return failed(Field.IF_MATCH);
    } else if (conditions
        .date(Field.IF_UNMODIFIED_SINCE)
        .filter(date -> state.modified().compareTo(date) > 0)
        .isPresent()) {
      return failed(Field.IF_UNMODIFIED_SINCE);
    }
    return conditions.tags(Field.IF_NONE_MATCH).findWeakly(state.tags()).isPresent()
        ? failed(Field.IF_NONE_MATCH)
        : Optional.empty();
  }

  /**
   * Whether the current context equals that of the request. Riak's header has no precedence in RFC
   * 9110.
   */
  private boolean isUnmodified(Context now) {
    return ParsedWrite.context(request, Field.IF_NOT_MODIFIED.toString())
            instanceof ParsedWrite.Known known
        && known.context().hasSameVersionsAs(now);
  }

  private static Optional<Response> failed(Field field) {
    return Optional.of(failed(field.toString()));
  }

  /** 412 for the condition in a header. */
  static Response failed(String header) {
    return Response.text(412, header + " does not hold; nothing was changed\n")
        .because(
            header.equals(Field.IF_NONE_MATCH.toString())
                ? ErrorReason.EXISTS
                : ErrorReason.CHANGED);
  }
}
