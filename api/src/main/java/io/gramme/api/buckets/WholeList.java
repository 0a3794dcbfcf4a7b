package io.gramme.api.buckets;

import io.gramme.api.limits.ByteBudget;
import io.gramme.coordination.Refusal;
import io.gramme.model.Blob;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Page;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A list that is sent in one piece. It reads the list page by page, and reserves the memory of the
 * response until {@link #close}. It serves one request.
 */
public final class WholeList {

  /** The separators of a name in a response. */
  private static final int BYTES_PER_NAME = 3;

  /** The response that receives the names. It is called for one page at a time. */
  public interface Document {

    /** Adds names, and returns the memory that all names so far occupy, in bytes. */
    long add(List<Blob> names);
  }

  /** The end of a list. */
  public sealed interface Outcome {}

  /** The document has all names. */
  public record Complete() implements Outcome {}

  /** A page failed. */
  public record Refused(Refusal why) implements Outcome {}

  /** Some partitions cannot be read. The client requests the whole list, so a part is wrong. */
  public record Incomplete(List<Integer> uncovered) implements Outcome {

    /** The cause, for the client. */
    public String sentence() {
      return "no verified replica responded for the partitions " + uncovered;
    }
  }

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

  private final NamePages pages;
  private final Document document;
  private final long maxNameBytes;
  private final ByteBudget.Reservation reservation;
  private final CompletableFuture<Outcome> end = new CompletableFuture<>();
  private long nameBytes;

  /**
   * @param maxNameBytes the maximum size of all names; a longer list is rejected
   * @param budget the memory budget for responses
   */
  public WholeList(NamePages pages, Document document, long maxNameBytes, ByteBudget budget) {
    this.pages = pages;
    this.document = document;
    this.maxNameBytes = maxNameBytes;
    this.reservation = budget.take(0).orElseThrow();
  }

  /** Reads the whole list into the document. */
  public CompletionStage<Outcome> gather() {
    next();
    return end;
  }

  /** Stops reading and releases the memory. Any thread can call it, also several times. */
  public void close() {
    endWith(new Closed());
    pages.end();
  }

  private void next() {
    pages
        .next(Listing.MAX_NAMES)
        .thenAccept(this::onPage)
        .whenComplete(
            (added, failure) -> {
              if (failure != null) fail(failure);
            });
  }

  private void onPage(Listing.Outcome outcome) {
    if (end.isDone()) return;
    if (outcome instanceof Listing.Refused refused) {
      endWith(new Refused(refused.why()));
      return;
    }
    Page page = (Page) outcome;
    for (Blob name : page.names()) nameBytes += name.size() + BYTES_PER_NAME;
    if (!page.next().isWhole()) endWith(new Incomplete(page.uncovered()));
    else if (nameBytes > maxNameBytes) endWith(new TooLong(maxNameBytes));
    else if (!reservation.resize(document.add(page.names()))) endWith(new Overloaded());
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
