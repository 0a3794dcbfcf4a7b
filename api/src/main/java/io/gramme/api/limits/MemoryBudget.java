package io.gramme.api.limits;

/**
 * The limit of the memory that clients can occupy with requests and responses.
 *
 * <p>The following count if they have more than 16 KiB:
 *
 * <ul>
 *   <li>the body of a request, until the response exists: a value, properties, a document about the
 *       ring, records of a restore, the update of a data type with its parsed elements;
 *   <li>a response, until the client has received it: a value, siblings, properties, a document of
 *       {@code /admin}, a list;
 *   <li>a list that is sent in one piece, from its first name, as JSON text;
 *   <li>the records of an export or import that are read, while other reads of their page run;
 *   <li>a range that is deleted, until its last batch has ended;
 *   <li>the documents of a streamed list that the client has not received.
 * </ul>
 *
 * <p>Half is for requests and half is for responses. Slow readers therefore do not block writes.
 * Each half is a {@link SharedLimit}. Without room, the node reports overload. The limit is {@code
 * gramme.http.bytes-in-flight-limit}. {@code auto} is an eighth of the maximum heap, and at least 8
 * MiB. {@link io.gramme.config.HeapFraction} lists the other uses of the heap.
 *
 * @param requests the half for requests
 * @param responses the half for responses
 * @param connections a further half, for connections that wait for their client
 */
public record MemoryBudget(
    ByteBudget requests, ByteBudget responses, ConnectionBudget connections) {

  /** Some handshakes must fit, whatever the limit is. */
  private static final long MIN_CONNECTION_BYTES = 1 << 20;

  /** A budget with a limit of {@code bytes} for requests and responses together. */
  public static MemoryBudget of(long bytes) {
    return new MemoryBudget(
        new ByteBudget(bytes / 2),
        new ByteBudget(bytes / 2),
        new ConnectionBudget(Math.max(MIN_CONNECTION_BYTES, bytes / 2)));
  }

  /** The bytes that requests and responses have reserved. */
  public long taken() {
    return requests.taken() + responses.taken();
  }

  /** The number of requests and responses that were rejected at the limit. */
  public long rejected() {
    return requests.rejected() + responses.rejected();
  }
}
