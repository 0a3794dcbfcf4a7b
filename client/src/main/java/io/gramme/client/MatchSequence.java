package io.gramme.client;

import java.util.Collections;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** All results of a query. It holds one page, and reads the next when that one is consumed. */
final class MatchSequence implements Spliterator<Match> {

  private static final int PAGE_SIZE = 1_000;

  /** Reads one page of the query. */
  @FunctionalInterface
  interface Pages {
    MatchPage read(int max, String continuation);
  }

  private final Pages pages;
  private Iterator<Match> page = Collections.emptyIterator();
  private String continuation = "";
  private boolean isLastPage;
  private int pageSize = PAGE_SIZE;

  private MatchSequence(Pages pages) {
    this.pages = pages;
  }

  static Stream<Match> stream(Pages pages) {
    return StreamSupport.stream(new MatchSequence(pages), false);
  }

  @Override
  public boolean tryAdvance(Consumer<? super Match> consumer) {
    while (!page.hasNext()) {
      if (isLastPage) return false;
      MatchPage next = nextPage();
      isLastPage = next.isLast();
      continuation = next.continuation();
      page = next.matches().iterator();
    }
    consumer.accept(page.next());
    return true;
  }

  /** Long terms and keys need smaller pages. */
  private MatchPage nextPage() {
    while (true) {
      try {
        return pages.read(pageSize, continuation);
      } catch (TooLargeException e) {
        if (pageSize == 1) throw e;
        pageSize /= 2;
      }
    }
  }

  /** A split would read pages in advance, without a limit. */
  @Override
  public Spliterator<Match> trySplit() {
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
