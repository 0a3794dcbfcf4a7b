package io.gramme.api.buckets;

import io.gramme.api.limits.ByteBudget;
import io.gramme.documents.ErrorReason;
import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * A list or the results of a query, sent in one piece. It reads the list page by page, and reserves
 * the memory of the response until {@link #close}. It serves one request.
 */
public final class WholeList {

  /** The separators of a name in a response. */
  private static final int BYTES_PER_NAME = 3;

  /**
   * The response that receives the names. It is called for one page at a time.
   *
   * @param <T> a name, or a result of a query
   */
  public interface Document<T> {

    /** Adds names, and returns the memory that all names so far occupy, in bytes. */
    long add(List<T> names);
  }

  /**
   * The pages of a list.
   *
   * @param next reads the next page into a document
   * @param end stops the read in progress, and all later ones
   */
  public record Source(Supplier<CompletionStage<Step>> next, Runnable end) {}

  /** The result of the read of one page. */
  public sealed interface Step {}

  /**
   * A page is in the document.
   *
   * @param nameBytes the size of its names, with their separators
   * @param memoryBytes the memory that the whole document occupies
   */
  public record Added(long nameBytes, long memoryBytes, boolean isEnd) implements Step {

    /** Adds the names of a page to a document. */
    public static <T> Added to(
        Document<T> document, List<T> names, ToIntFunction<T> size, boolean isEnd) {
      long nameBytes = 0;
      for (T name : names) nameBytes += size.applyAsInt(name) + BYTES_PER_NAME;
      return new Added(nameBytes, document.add(names), isEnd);
    }
  }

  /** The end of a list. */
  public sealed interface Outcome extends Step {}

  /** The document has all names. */
  public record Complete() implements Outcome {}

  /** A page failed. */
  public record Refused(Refusal why) implements Outcome {}

  /** Some partitions cannot be read. The client requests the whole list, so a part is wrong. */
  public record Incomplete(ErrorReason reason, String sentence) implements Outcome {

    /** The outcome for partitions without a verified replica. */
    public static Incomplete of(List<Integer> uncovered) {
      return new Incomplete(
          ErrorReason.NO_QUORUM, "no verified replica responded for the partitions " + uncovered);
    }
  }

  /** The client must change its query. */
  public record Invalid(String sentence) implements Outcome {}

  /** The names exceed their limit. */
  public record TooLong(long maxNameBytes) implements Outcome {

    /** The limit, for the client. */
    public String sentence() {
      return "a complete list has at most " + maxNameBytes + " bytes of names";
    }
  }

  /** The memory budget has no room for the response. */
  public record Overloaded() implements Outcome {}

  /** The list was closed before its end, because its client has disconnected. */
  public record Closed() implements Outcome {}

  private final Source pages;
  private final long maxNameBytes;
  private final ByteBudget.Reservation reservation;
  private final CompletableFuture<Outcome> end = new CompletableFuture<>();
  private long nameBytes;

  /**
   * @param maxNameBytes the maximum size of all names; a longer list is rejected
   * @param reservation an empty part of the memory for responses
   */
  public WholeList(Source pages, long maxNameBytes, ByteBudget.Reservation reservation) {
    this.pages = pages;
    this.maxNameBytes = maxNameBytes;
    this.reservation = reservation;
  }

  /** Reads the whole list into the document. */
  public CompletionStage<Outcome> gather() {
    next();
    return end;
  }

  /** Stops reading and releases the memory. Any thread can call it, also several times. */
  public void close() {
    endWith(new Closed());
    pages.end().run();
  }

  private void next() {
    pages
        .next()
        .get()
        .thenAccept(this::onPage)
        .whenComplete((added, failure) -> {
          if (failure != null) fail(failure);
        });
  }

  private void onPage(Step step) {
    if (end.isDone()) return;
    if (step instanceof Outcome failure) {
      endWith(failure);
      return;
    }
    Added page = (Added) step;
    nameBytes += page.nameBytes();
    if (nameBytes > maxNameBytes) endWith(new TooLong(maxNameBytes));
    else if (!reservation.resize(page.memoryBytes())) endWith(new Overloaded());
    else if (page.isEnd()) end.complete(new Complete());
    else next();
  }

  private void endWith(Outcome withoutNames) {
    reservation.release();
    end.complete(withoutNames);
  }

  private void fail(Throwable failure) {
    reservation.release();
    end.completeExceptionally(failure);
  }
}
