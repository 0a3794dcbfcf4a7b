package io.gramme.http;

import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.service.query.Queries;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Filters the records of a {@link MemoryStore}, in short pages. */
final class MemoryQueries implements Queries {

  /** The largest page, so that few keys need several. */
  static final int PAGE = 3;

  private final MemoryStore store;
  private final Map<String, Function<PageRequest, CompletionStage<Outcome>>> chosen =
      new ConcurrentHashMap<>();

  /** The requests so far. */
  final List<PageRequest> requests = new CopyOnWriteArrayList<>();

  MemoryQueries(MemoryStore store) {
    this.store = store;
  }

  /** Lets a test choose the pages of a bucket. */
  void choose(String bucket, Function<PageRequest, CompletionStage<Outcome>> pages) {
    chosen.put(bucket, pages);
  }

  @Override
  public CompletionStage<Outcome> page(PageRequest request) {
    requests.add(request);
    return chosen.getOrDefault(request.query().bucket().name().text(), this::filter).apply(request);
  }

  private CompletionStage<Outcome> filter(PageRequest request) {
    Query query = request.query();
    long now = store.nowMillis();
    List<TermEntry> rest =
        store
            .keys()
            .filter(key -> key.bucket().equals(query.bucket()))
            .flatMap(key -> query.entriesOf(key.name(), store.siblings(key), now).stream())
            .filter(entry -> query.range().order().compare(entry, request.after()) > 0)
            .filter(entry -> query.expression().matches(query.range().subject(entry)))
            .sorted(query.range().order())
            .toList();
    int size = Math.min(rest.size(), Math.min(PAGE, request.max()));
    return CompletableFuture.completedFuture(new Page(rest.subList(0, size), size == rest.size()));
  }
}
