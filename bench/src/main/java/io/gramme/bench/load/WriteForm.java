package io.gramme.bench.load;

import java.nio.charset.StandardCharsets;

/** The request with which a scenario writes a key. */
enum WriteForm {
  /** Stores random bytes, or updates a set. */
  PUT("PUT", "", "Content-Type: application/octet-stream\r\n"),
  /** Replaces a value on the condition that it exists, which holds and takes a whole round. */
  PUT_CONDITIONAL("PUT", "", PUT.headers + "If-Match: *\r\n"),
  /** Reads a value, and replaces it if it is unchanged. It repeats both until that succeeds. */
  UPDATE("PUT", "", PUT.headers),
  /** Stores random bytes for a day. */
  PUT_EXPIRING("PUT", "-expiring", PUT.headers + "X-Gramme-Expires-In: 86400\r\n"),
  /** Renews such a value, which needs no write in its first two hours. */
  RENEWAL("PATCH", "-expiring", "X-Gramme-Expires-In: 86400\r\n"),
  /** Stores a JSON object with one field. */
  PUT_OBJECT("PUT", "-objects", "Content-Type: application/json\r\n"),
  /** Gives that field another text of the same length. */
  MERGE_PATCH("PATCH", "-objects", "Content-Type: application/merge-patch+json\r\n"),
  /** Adds 1 to a counter in a map. */
  CART_INCREMENT("POST", "-carts", "Content-Type: application/json\r\n"),
  /** Adds 1. */
  INCREMENT("PATCH", "-numbers", "Content-Type: application/vnd.gramme.increment\r\n");

  private final String method;
  private final String bucketSuffix;
  private final String headers;

  WriteForm(String method, String bucketSuffix, String headers) {
    this.method = method;
    this.bucketSuffix = bucketSuffix;
    this.headers = headers;
  }

  /**
   * The form with a name such as {@code merge-patch}.
   *
   * @throws IllegalArgumentException if there is none
   */
  static WriteForm named(String name) {
    for (WriteForm form : values())
      if (form.name().replace('_', '-').equalsIgnoreCase(name)) return form;
    throw new IllegalArgumentException("invalid write: " + name);
  }

  String method() {
    return method;
  }

  /** Forms with the same kind of values share a bucket. */
  String bucketSuffix() {
    return bucketSuffix;
  }

  /** Lines of the request head, each with its end. */
  String headers() {
    return headers;
  }

  /** The form that creates the keys for this one. */
  WriteForm loading() {
    return switch (this) {
      case PUT_CONDITIONAL, UPDATE -> PUT;
      case RENEWAL -> PUT_EXPIRING;
      case MERGE_PATCH -> PUT_OBJECT;
      case PUT, PUT_EXPIRING, PUT_OBJECT, CART_INCREMENT, INCREMENT -> this;
    };
  }

  Bodies bodies(int valueBytes) {
    return switch (this) {
      case PUT, PUT_CONDITIONAL, UPDATE, PUT_EXPIRING -> Bodies.random(valueBytes);
      case PUT_OBJECT, MERGE_PATCH -> Bodies.objects(valueBytes);
      case RENEWAL -> Bodies.always(new byte[0]);
      case CART_INCREMENT ->
          Bodies.always("{\"update\":{\"milk_counter\":1}}".getBytes(StandardCharsets.US_ASCII));
      case INCREMENT -> Bodies.always(new byte[] {'1'});
    };
  }
}
