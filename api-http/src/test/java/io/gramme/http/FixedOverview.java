package io.gramme.http;

import io.gramme.service.overview.Overview;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A healthy cluster of one member. */
final class FixedOverview implements Overview {

  @Override
  public SortedMap<String, Object> report() {
    return new TreeMap<>(Map.of("ready", true));
  }

  @Override
  public CompletionStage<SortedMap<String, Object>> cluster() {
    return CompletableFuture.completedStage(
        new TreeMap<>(Map.of("headline", "The only member is up.", "problems", List.of())));
  }
}
