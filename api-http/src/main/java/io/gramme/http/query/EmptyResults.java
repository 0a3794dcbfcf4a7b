package io.gramme.http.query;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.gramme.api.query.ClientQuery;
import io.gramme.api.query.QueryPages;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Excerpt;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Warnings;
import io.gramme.service.query.Queries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Warns of the probable mistakes in a query without results. As in Riak, such a query is no error.
 * Thread-safe.
 */
final class EmptyResults {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** A range needs both ends. In practice, no term lies beyond this one. */
  private static final Term HIGHEST = new Term(PercentCode.decode("%FF".repeat(32)));

  private final Queries queries;

  /**
   * The hashes of indexes that have had entries, so that an ordinary miss needs no second query.
   */
  private final Cache<Integer, Boolean> inUse =
      CacheBuilder.newBuilder().maximumSize(1_000).expireAfterWrite(Duration.ofMinutes(1)).build();

  EmptyResults(Queries queries) {
    this.queries = queries;
  }

  /** The response to a query, with warnings if it has no result. */
  CompletionStage<Response> explained(Response response, ClientQuery asked, QueryPages pages) {
    if (!pages.isEmpty()) return CompletableFuture.completedStage(response);
    Query query = asked.query();
    List<String> sentences = mistakesIn(query.range());
    if (query.range().index().kind() == IndexName.Kind.TEXT
        && query.expression().needsUnfoldedText())
      sentences.add(
          "term_regex has characters that no term of a _text index has, because its terms are folded; write it in lower case");
    return isUnknown(query, pages)
        .thenApply(isUnknown -> {
          if (isUnknown)
            sentences.add(
                "the bucket %s of the type %s has no index %s; check these names"
                    .formatted(
                        new Excerpt(query.bucket().name().text()),
                        query.bucket().type(),
                        new Excerpt(query.range().index().bytes().text())));
          return new Warnings(sentences).addedTo(response);
        });
  }

  private static List<String> mistakesIn(TermRange range) {
    List<String> sentences = new ArrayList<>();
    if (!range.index().hasNumbers()
        && (range.from().bytes().text() + range.to().bytes().text()).contains(" "))
      sentences.add("the term has a space; in a path, + is a space, and %2B a plus sign");
    return sentences;
  }

  /** Whether the index has neither a declaration nor an entry. */
  private CompletionStage<Boolean> isUnknown(Query query, QueryPages pages) {
    IndexName index = query.range().index();
    int hash = Objects.hash(query.bucket(), index);
    Duration timeout = Collections.min(List.of(TIMEOUT, pages.timeLeft()));
    if (!index.hasEntries()
        || !query.declared().isEmpty()
        || inUse.getIfPresent(hash) != null
        || timeout.toMillis() < 1) return CompletableFuture.completedStage(false);
    Query any = new Query(query.bucket(), new TermRange(index, Term.EMPTY, HIGHEST));
    return queries
        .page(
            new Queries.PageRequest(
                any, TermEntry.START, 1, pages.readQuorum(), timeout, Queries.Turn.FIRST))
        .thenApply(outcome -> {
          boolean isEmpty = outcome instanceof Queries.Page page && page.entries().isEmpty();
          if (!isEmpty) inUse.put(hash, true);
          return isEmpty;
        });
  }
}
