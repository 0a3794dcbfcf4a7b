package io.gramme.client;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** All results of a query. It holds one page, and reads the next when that one is consumed. */
final class MatchSequence<R> implements Spliterator<R> {

  private static final int PAGE_SIZE = 1_000;

  /** Reads one page of the query. */
  @FunctionalInterface
  interface Pages {
    MatchPage read(int max, String continuation);
  }

  /** Results of any kind; the continuation is empty after the last ones. */
  record Page<R>(List<R> results, String continuation) {}

  private final BiFunction<Integer, String, Page<R>> pages;
  private Iterator<R> page = Collections.emptyIterator();
  private String continuation = "";
  private boolean isLastPage;
  private int pageSize = PAGE_SIZE;

  private MatchSequence(BiFunction<Integer, String, Page<R>> pages) {
    this.pages = pages;
  }

  static Stream<Match> stream(Pages pages) {
    return of((max, from) -> {
      MatchPage page = pages.read(max, from);
      return new Page<>(page.matches(), page.continuation());
    });
  }

  static <R> Stream<R> of(BiFunction<Integer, String, Page<R>> pages) {
    return StreamSupport.stream(new MatchSequence<>(pages), false);
  }

  @Override
  public boolean tryAdvance(Consumer<? super R> consumer) {
    while (!page.hasNext()) {
      if (isLastPage) return false;
      Page<R> next = nextPage();
      isLastPage = next.continuation().isEmpty();
      continuation = next.continuation();
      page = next.results().iterator();
    }
    consumer.accept(page.next());
    return true;
  }

  /** Long terms and keys need smaller pages. */
  private Page<R> nextPage() {
    while (true) {
      try {
        return pages.apply(pageSize, continuation);
      } catch (TooLargeException e) {
        if (pageSize == 1) throw e;
        pageSize /= 2;
      }
    }
  }

  /** A split would read pages in advance, without a limit. */
  @Override
  public Spliterator<R> trySplit() {
    return null;
  }

  @Override
  public long estimateSize() {
    return Long.MAX_VALUE;
  }

  @Override
  public int characteristics() {
    return ORDERED | NONNULL;
  }
}
