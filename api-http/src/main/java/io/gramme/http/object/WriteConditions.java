package io.gramme.http.object;

import io.gramme.api.keys.KeyChange;
import io.gramme.api.keys.KeyChange.Required;
import io.gramme.core.causality.Tag;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.EntityTags;
import io.gramme.http.exchange.HttpDate;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.Conditions.Field;
import io.gramme.request.consensus.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The conditions of a write or delete (RFC 9110, section 13, and Riak's {@code
 * X-Riak-If-Not-Modified}). They are the checks of a {@link KeyChange}.
 *
 * @param conditions the conditions of {@code request}
 */
record WriteConditions(Request request, Conditions conditions) {

  private static final List<Field> ALL =
      List.of(
          Field.IF_MATCH, Field.IF_NONE_MATCH, Field.IF_UNMODIFIED_SINCE, Field.IF_NOT_MODIFIED);

  /** The tags travel to the coordinator, which compares them in each attempt. */
  private static final int MAX_TAGS = 100;

  static final String TAGS = "* or a list of ETags in quotes";

  static WriteConditions of(Request request) {
    return new WriteConditions(request, Conditions.of(request));
  }

  /** Whether the request has a condition. */
  boolean hasAny() {
    return !conditions.isEmpty() && ALL.stream().anyMatch(conditions::has);
  }

  /**
   * 400 for an invalid condition. A read may ignore such a header, but a write would then lose the
   * protection that the client requests. An invalid {@code If-Match} can never hold, so 412 would
   * make its client read and try again forever.
   */
  Optional<Response> problem() {
    for (Field field : List.of(Field.IF_MATCH, Field.IF_NONE_MATCH))
      if (conditions.tags(field).tags().size() > MAX_TAGS)
        return Optional.of(
            Response.text(
                400, request.nameOf(field.toString()) + " has at most " + MAX_TAGS + " ETags\n"));
    if (conditions.has(Field.IF_MATCH) && !conditions.tags(Field.IF_MATCH).isValid())
      return problem(Field.IF_MATCH, TAGS);
    if (conditions.has(Field.IF_NONE_MATCH) && !protects(conditions.tags(Field.IF_NONE_MATCH)))
      return problem(Field.IF_NONE_MATCH, TAGS);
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

  /** An empty list, an empty tag or a star in quotes is meant as a star, but would always hold. */
  private static boolean protects(EntityTags tags) {
    return tags.isValid()
        && tags.tags().stream().noneMatch(it -> it.text().replace("*", "").isBlank());
  }

  private Optional<Response> problem(Field field, String form) {
    return Optional.of(
        Response.text(400, request.nameOf(field.toString()) + " must be " + form + "\n"));
  }

  /**
   * Each condition with the name of its header. The request must have no {@link #problem}. A date
   * has no effect beside {@code If-Match} (RFC 9110, section 13.2.2).
   */
  List<Required<String>> requirements() {
    List<Required<String>> all = new ArrayList<>();
    if (conditions.has(Field.IF_NOT_MODIFIED)
        && ParsedWrite.context(request, Field.IF_NOT_MODIFIED.toString())
            instanceof ParsedWrite.Known it)
      all.add(required(Field.IF_NOT_MODIFIED, new Check.Unchanged(it.context().seen())));
    if (conditions.has(Field.IF_MATCH)) all.add(required(Field.IF_MATCH, matching()));
    else
      conditions
          .date(Field.IF_UNMODIFIED_SINCE)
          .map(date -> new Check.UnmodifiedSince(lastMillisOf(date)))
          .ifPresent(check -> all.add(required(Field.IF_UNMODIFIED_SINCE, check)));
    if (conditions.has(Field.IF_NONE_MATCH)) all.add(required(Field.IF_NONE_MATCH, differing()));
    return all;
  }

  private static Required<String> required(Field field, Check check) {
    return new Required<>(check, field.toString());
  }

  private Check matching() {
    EntityTags tags = conditions.tags(Field.IF_MATCH);
    if (tags.isAny()) return new Check.HasValue();
    return new Check.TagIn(tagsOf(tags.tags().stream().filter(it -> !it.isWeak()).toList()));
  }

  private Check differing() {
    EntityTags tags = conditions.tags(Field.IF_NONE_MATCH);
    return tags.isAny() ? new Check.HasNoValue() : new Check.TagNotIn(tagsOf(tags.tags()));
  }

  private static List<Tag> tagsOf(List<EntityTags.EntityTag> sent) {
    return sent.stream().map(it -> ShownState.withoutForm(it.text())).distinct().toList();
  }

  /** The end of a date's second, in milliseconds since 1970. */
  static long lastMillisOf(HttpDate date) {
    return TimeUnit.SECONDS.toMillis(date.seconds() + 1) - 1;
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
