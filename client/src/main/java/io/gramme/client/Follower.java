package io.gramme.client;

/**
 * A consumer that keeps a mirror of a bucket, for {@link Bucket#follow}. All methods run on the
 * thread of that call. An exception from one of them ends the call.
 *
 * @param <T> the type of the values
 */
public interface Follower<T> {

  /**
   * Discards the mirror <b>and the stored cursor</b>. All keys of the bucket follow through {@link
   * #apply}, and the next {@link #commit} marks their end. A program that ends before that must
   * start without a cursor: with the old one, it could continue with a part of the keys.
   */
  void beginAgain();

  /** Replaces or deletes one key of the mirror. A change can arrive more than once. */
  void apply(Change<T> change);

  /**
   * Makes the changes so far durable, and stores the cursor after them or with them. Pages without
   * changes have a new cursor too, because an old one expires.
   */
  void commit(String cursor);

  /**
   * Receives a failure before the client tries again: an {@link UnavailableException}, a {@link
   * BusyClientException}, or the {@link MissingChangesException} that causes a new beginning.
   */
  default void onRetry(GrammeException failure) {}

  /** Whether to return from {@link Bucket#follow}. The client asks before each request. */
  default boolean isStopped() {
    return false;
  }
}
