package io.gramme.http.object;

import io.gramme.api.keys.ConsistentChange.Required;
import io.gramme.api.keys.Revision;
import io.gramme.http.exchange.EntityTags;
import io.gramme.http.exchange.GzipEncoding;
import io.gramme.http.exchange.HttpDate;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.Conditions.Field;
import io.gramme.request.consensus.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The headers of a write or delete as the conditions of a consistent type. They mean the same as in
 * {@link WriteConditions}, and the context is a condition too.
 *
 * @param conditions the conditions of {@code request}
 */
record ConsistentConditions(Request request, Conditions conditions) {

  static ConsistentConditions of(Request request) {
    return new ConsistentConditions(request, Conditions.of(request));
  }

  /** 400 for an invalid condition. */
  Optional<Response> problem() {
    if (ParsedWrite.context(request) instanceof ParsedWrite.Unreadable unreadable)
      return Optional.of(unreadable.response());
    return new WriteConditions(request, conditions).problem();
  }

  /** Each condition with the name of its header. The request must have no {@link #problem}. */
  List<Required<String>> requirements() {
    List<Required<String>> all = new ArrayList<>();
    addContext(Field.IF_NOT_MODIFIED.toString(), all);
    if (conditions.has(Field.IF_MATCH)) all.add(required(Field.IF_MATCH, matching()));
    else
      conditions
          .date(Field.IF_UNMODIFIED_SINCE)
          .ifPresent(date -> all.add(required(Field.IF_UNMODIFIED_SINCE, until(date))));
    if (conditions.has(Field.IF_NONE_MATCH)) all.add(required(Field.IF_NONE_MATCH, differing()));
    addContext(ParsedWrite.CONTEXT, all);
    return all;
  }

  private static Required<String> required(Field field, Condition condition) {
    return new Required<>(condition, field.toString());
  }

  private void addContext(String header, List<Required<String>> all) {
    if (request.header(header).isPresent()
        && ParsedWrite.context(request, header) instanceof ParsedWrite.Known known)
      all.add(new Required<>(Revision.requiredBy(known.context()), header));
  }

  private Condition matching() {
    EntityTags tags = conditions.tags(Field.IF_MATCH);
    if (tags.isAny()) return Condition.HAS_VALUE;
    return Condition.revisionIn(
        revisions(tags.tags().stream().filter(it -> !it.isWeak()).toList()));
  }

  private Condition differing() {
    EntityTags tags = conditions.tags(Field.IF_NONE_MATCH);
    return tags.isAny() ? Condition.HAS_NO_VALUE : Condition.revisionNotIn(revisions(tags.tags()));
  }

  private static Condition until(HttpDate date) {
    return Condition.unmodifiedSince(WriteConditions.lastMillisOf(date));
  }

  private static List<Long> revisions(List<EntityTags.EntityTag> tags) {
    return tags.stream()
        .flatMap(tag -> Revision.parse(GzipEncoding.plainTagOf(tag.text())).stream())
        .map(Revision::number)
        .toList();
  }
}
