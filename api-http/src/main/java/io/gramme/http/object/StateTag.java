package io.gramme.http.object;

import io.gramme.api.datatypes.DataTypeRead;
import io.gramme.core.causality.Tag;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.Conditions.Field;

/**
 * The entity tag in a read of a data type. Each update changes it. Of the conditions, only {@code
 * If-None-Match} applies to such a read.
 */
public record StateTag(Request request, DataTypeRead read) {

  /** The response to the read with its tag, or 304 if the client has that state. */
  public Response applyTo(Response shown) {
    if (!(read instanceof DataTypeRead.Found found)) return shown;
    Response full = shown.with("ETag", Tag.of(found.context().seen()).quoted());
    Conditions conditions = Conditions.of(request);
    return conditions.has(Field.IF_NONE_MATCH)
        ? new ReadConditions(request, conditions).unlessMatching(full)
        : full;
  }
}
