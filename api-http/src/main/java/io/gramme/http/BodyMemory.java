package io.gramme.http;

import io.gramme.api.limits.ByteBudget;
import io.gramme.http.batch.BatchResource;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Route;

/**
 * The memory that the body of a request occupies. The update of a data type is parsed, and then
 * takes many times its size if its elements are short. A batch has copies of its keys and of the
 * values in flight.
 */
record BodyMemory(long bytes) {
  /** The objects of a parsed element or field. */
  private static final int ITEM_BYTES = 128;

  static BodyMemory of(Request request) {
    long bytes = request.body().size();
    if (BatchResource.serves(request.route())) return new BodyMemory(2 * bytes);
    if (bytes > ByteBudget.LARGE_BYTES && isUpdate(request.route()))
      for (byte each : request.body().bytes())
        if (each == ',' || each == '{' || each == '[') bytes += ITEM_BYTES;
    return new BodyMemory(bytes);
  }

  private static boolean isUpdate(Route route) {
    return (route instanceof Route.OfKey key && key.content() == Route.OfKey.Content.DATA_TYPE)
        || (route instanceof Route.OfBucket all && all.part() == Route.OfBucket.Part.DATATYPES);
  }
}
