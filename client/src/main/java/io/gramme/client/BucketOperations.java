package io.gramme.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * The operations of {@link Bucket} and {@link AsyncBucket}, on the calling thread. Immutable and
 * thread-safe.
 *
 * @param <T> the type of the values
 */
final class BucketOperations<T> {

  private static final List<Header> SIBLINGS_AS_PARTS =
      List.of(new BasicHeader("Accept", "multipart/mixed, */*;q=0.9"));

  private final RequestExecutor requests;
  private final Limits limits;
  private final BucketName name;
  private final Codec<T> codec;
  private final Resolver<T> resolver;
  private final Indexing<T> indexing;
  private final Options options;

  // Parts that all requests for the bucket share.
  private final String keysPath;
  private final String readQuery;
  private final String writeQuery;
  private final boolean hasTokens;
  private final List<Header> valueHeaders = new ArrayList<>();

  BucketOperations(
      RequestExecutor requests,
      Limits limits,
      BucketName name,
      Codec<T> codec,
      Resolver<T> resolver,
      Indexing<T> indexing,
      Options options) {
    this.requests = requests;
    this.limits = limits;
    this.name = name;
    this.codec = codec;
    this.resolver = resolver;
    this.indexing = indexing;
    this.options = options;
    this.keysPath = name.path() + "/keys/";
    this.readQuery = query(options.reading());
    this.writeQuery = query(options.writing());
    this.hasTokens = options.reading().containsKey(OwnWrites.PARAMETER);
    valueHeaders.add(new BasicHeader("Content-Type", codec.contentType()));
    options.saying().forEach((header, value) -> valueHeaders.add(new BasicHeader(header, value)));
  }

  /** The type and name of the bucket. */
  BucketName name() {
    return name;
  }

  BucketOperations<T> resolving(Resolver<T> other) {
    return new BucketOperations<>(requests, limits, name, codec, other, indexing, options);
  }

  BucketOperations<T> indexing(
      String index, Function<? super T, ? extends Collection<Term>> terms) {
    return new BucketOperations<>(
        requests, limits, name, codec, resolver, indexing.with(index, terms), options);
  }

  BucketOperations<T> with(Options other) {
    return new BucketOperations<>(requests, limits, name, codec, resolver, indexing, other);
  }

  Found<T> get(Name key) {
    return found(read(key));
  }

  /** Decodes the response to a read. */
  Found<T> found(Response read) {
    return found(EncodedValues.of(read), read.revision());
  }

  Found<T> found(EncodedValues stored, long revision) {
    List<T> values;
    if (stored.values().size() == 1) {
      values = List.of(decoded(stored.values().get(0)));
    } else {
      values = new ArrayList<>(stored.values().size());
      for (byte[] each : stored.values()) values.add(decoded(each));
    }
    return new Found<>(values, stored.context(), stored.secondsLeft(), resolver, revision);
  }

  Response read(Name key) {
    return send(key, reading(key));
  }

  /** The request of a read. */
  PreparedRequest reading(Name key) {
    return PreparedRequest.get(path(key, readQuery), SIBLINGS_AS_PARTS, limits.answerBytes());
  }

  void put(Name key, EncodedWrite value, Context seen) {
    requireSuccess(send(key, putting(key, value, seen)));
  }

  /** The request of a write. */
  PreparedRequest putting(Name key, EncodedWrite value, Context seen) {
    return new PreparedRequest(
        "PUT",
        path(key, writeQuery),
        headers(value, contextHeader(seen)),
        value.body(),
        limits.answerBytes(),
        isRepeatable(seen));
  }

  void delete(Name key, Context seen) {
    requireAbsent(send(key, deleting(key, seen)));
  }

  /** The request of a delete. */
  PreparedRequest deleting(Name key, Context seen) {
    return new PreparedRequest(
        "DELETE",
        path(key, writeQuery),
        contextHeader(seen),
        PreparedRequest.NO_BODY,
        limits.answerBytes(),
        isRepeatable(seen));
  }

  /** The request that deletes a key only if it still has the versions of a read. */
  PreparedRequest deletingUnchanged(Name key, Found<T> read) {
    return new PreparedRequest(
        "DELETE",
        path(key, writeQuery),
        Condition.unchanged(read).headers(),
        PreparedRequest.NO_BODY,
        limits.answerBytes(),
        true);
  }

  /** See {@link Options#readingAtLeastQuorum}. */
  BucketOperations<T> readingAtLeastQuorum() {
    return with(options.readingAtLeastQuorum());
  }

  /** See {@link Options#checkingAtPrimaries}. */
  BucketOperations<T> checkingAtPrimaries() {
    return with(options.checkingAtPrimaries());
  }

  private boolean isRepeatable(Context seen) {
    return !seen.isNone() || options.repeatsBlindWrites();
  }

  boolean putIf(Condition condition, Name key, EncodedWrite value) {
    return confirmation(condition, key, value).isPresent();
  }

  /**
   * Writes if a condition holds.
   *
   * @return the response to the write or, if that was lost, to a read of the written value; empty
   *     if the condition has failed
   */
  Optional<Response> confirmation(Condition condition, Name key, EncodedWrite value) {
    Optional<Response> confirmation = conditionalWrite(condition, key, value);
    if (condition.isOnExpiringValue()) confirmation.ifPresent(it -> warnIfPermanent(key, it));
    return confirmation;
  }

  /** A lease without a lifetime blocks all other clients if its holder ends. */
  private void warnIfPermanent(Name key, Response confirmation) {
    if (!confirmation.isConsistent()
        || options.saying().containsKey(EncodedValues.EXPIRES_IN)
        || EncodedValues.left(confirmation.header(EncodedValues.EXPIRES_IN)) > 0) return;
    System.getLogger(Bucket.class.getName())
        .log(
            System.Logger.Level.WARNING,
            "The value at "
                + path(key, "")
                + " had a TTL, and now never expires. To renew a lease, write with"
                + " Options.expiring. If this is intended, write with Options.neverExpiring.");
  }

  private Optional<Response> conditionalWrite(Condition condition, Name key, EncodedWrite value) {
    WriteTag tag = WriteTag.random();
    List<Header> headers = headers(value, condition.headers());
    headers.add(new BasicHeader(WriteTag.HEADER, tag.text()));
    Response response = send("PUT", key, readingAndWriting(), headers, value.body(), true);
    boolean hasFailed = response.hasFailedCondition();
    // An ordinary read also returns a write that has failed, so it is evidence only after a 412.
    // A repeat gets one only while a member runs 0.6.0, and after the key has reached its quorum.
    if (response.isRepeated() && response.status() / 100 != 2)
      return Optional.of(
          evidence(key, read -> (hasFailed || read.isConsistent()) && tag.isOn(read, value)));
    if (hasFailed) return Optional.empty();
    requireSuccess(response);
    return Optional.of(response);
  }

  /** In a consistent type, an absent key is no evidence: only one of two deletes may succeed. */
  boolean deleteIf(Condition condition, Name key) {
    Response response =
        send(
            "DELETE", key, readingAndWriting(), condition.headers(), PreparedRequest.NO_BODY, true);
    if (!response.hasFailedCondition()) requireAbsent(response);
    else if (!response.isRepeated()) return false;
    else if (response.isConsistent()) throw unknown();
    else evidence(key, read -> EncodedValues.of(read).values().isEmpty());
    return true;
  }

  /**
   * A read which shows that an earlier attempt without a response has succeeded.
   *
   * @throws UnavailableException if there is none. Another client may have replaced the evidence
   */
  private Response evidence(Name key, Predicate<Response> showsSuccess) {
    try {
      Response read = read(key);
      if (showsSuccess.test(read)) return read;
    } catch (GrammeException e) {
      // The exception of a read would state that the operation had no effect.
      UnavailableException unknown = unknown();
      unknown.addSuppressed(e);
      throw unknown;
    }
    throw unknown();
  }

  private static UnavailableException unknown() {
    return new UnavailableException(
        "the last attempt changed nothing, and the outcome of an earlier one is unknown", true);
  }

  /** A plain write where siblings keep a concurrent one, because it needs no majority. */
  T update(Name key, T ifAbsent, UnaryOperator<T> change) {
    return atomic().update(key, ifAbsent, change, Response::keepsSiblings);
  }

  AtomicOperations<T> atomic() {
    return new AtomicOperations<>(this, requests);
  }

  PatchOperations<T> patches() {
    return new PatchOperations<>(this, limits, options);
  }

  BucketListings listings() {
    return new BucketListings(requests, limits, name, options);
  }

  DeclaredIndexes indexes() {
    return new DeclaredIndexes(requests, limits, name);
  }

  /** The same bucket and options, with values that cannot fail to decode. */
  BucketOperations<byte[]> asBytes() {
    return new BucketOperations<>(
        requests, limits, name, Codec.bytes(), Resolver.refusing(), Indexing.none(), options);
  }

  Batches<T> batches() {
    return new Batches<>(this, requests, limits, options);
  }

  WaitingOperations<T> waiting() {
    return new WaitingOperations<>(this, requests, limits, options);
  }

  /** A conditional write first reads, so it uses the parameters of both. */
  private String readingAndWriting() {
    SortedMap<String, String> both = new TreeMap<>(options.reading());
    both.putAll(options.writing());
    return query(both);
  }

  private Response send(
      String method,
      Name key,
      String query,
      List<Header> headers,
      byte[] body,
      boolean isRepeatable) {
    return send(
        key,
        new PreparedRequest(
            method, path(key, query), headers, body, limits.answerBytes(), isRepeatable));
  }

  Response send(Name key, PreparedRequest request) {
    return hasTokens
        ? requests.sendWithTokens(name.at(key), request)
        : requests.send(name.at(key), request);
  }

  /** Unlike the operator {@code +}, {@code concat} is also fast before the JVM has compiled it. */
  String path(Name key, String query) {
    return keysPath.concat(key.encoded()).concat(query);
  }

  /**
   * Encodes a value with its index entries.
   *
   * @param seen the context of the write
   * @throws UnreadableValueException if the codec cannot encode it
   * @throws TooLargeException if it exceeds the client's limit
   */
  EncodedWrite encoded(T value, Context seen) {
    return new EncodedWrite(
        body(value, List.of()), IndexHeaders.of(indexing.entries(value, seen)), List.of());
  }

  /** Like {@link #encoded}, with everything of a read that the value does not represent. */
  EncodedWrite encodedUpdate(T value, Response read) {
    EncodedValues stored = EncodedValues.of(read);
    return new EncodedWrite(
        body(value, stored.values()),
        IndexHeaders.of(indexing.entries(value, stored.context())),
        new KeptHeaders(codec, options).of(read));
  }

  private byte[] body(T value, List<byte[]> updated) {
    byte[] body;
    try {
      body = codec.encode(value);
      if (codec instanceof JsonCodec<T> json)
        for (byte[] stored : updated) body = json.keepingUnknown(stored, body);
    } catch (IOException | RuntimeException e) {
      throw new UnreadableValueException("the codec cannot encode the value", e);
    }
    if (body.length > limits.valueBytes())
      throw new TooLargeException(
          "a value has %d bytes; the limit is %d".formatted(body.length, limits.valueBytes()));
    return body;
  }

  private T decoded(byte[] bytes) {
    try {
      return codec.decode(bytes);
    } catch (IOException | RuntimeException e) {
      throw new UnreadableValueException("the codec cannot decode the stored value", e);
    }
  }

  private static List<Header> contextHeader(Context seen) {
    return seen.isNone() ? List.of() : List.of(new BasicHeader("X-Riak-Vclock", seen.encoded()));
  }

  /** The headers of a value, and others. */
  private List<Header> headers(EncodedWrite value, List<Header> others) {
    List<Header> headers = new ArrayList<>(valueHeaders);
    for (Header kept : value.keptHeaders())
      headers.removeIf(it -> it.getName().equalsIgnoreCase(kept.getName()));
    headers.addAll(value.keptHeaders());
    headers.addAll(value.indexHeaders());
    headers.addAll(others);
    return headers;
  }

  static void requireSuccess(Response response) {
    if (response.status() / 100 == 2) return;
    throw response.isRepeated() && response.isConsistent() ? unknown() : response.problem();
  }

  /** Requires success, or that the key had no value to delete. */
  static void requireAbsent(Response response) {
    boolean isAbsent =
        response.status() == HttpStatus.SC_NOT_FOUND
            && EncodedValues.of(response).values().isEmpty();
    if (!isAbsent) requireSuccess(response);
  }

  static String query(SortedMap<String, String> parameters) {
    if (parameters.isEmpty()) return "";
    StringBuilder query = new StringBuilder();
    parameters.forEach((name, value) ->
        query.append(query.length() == 0 ? '?' : '&').append(name).append('=').append(value));
    return query.toString();
  }
}
