package io.gramme.http.datatype;

import io.gramme.api.datatypes.DataTypeDocument;
import io.gramme.api.datatypes.DataTypeRead;
import io.gramme.api.datatypes.DataTypeRules;
import io.gramme.api.datatypes.UpdateOutcome;
import io.gramme.core.model.DataType;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.ExpiresInHeader;
import io.gramme.http.object.RefusalResponse;
import io.gramme.http.object.WriteHeader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The responses for a key with a convergent data type.
 *
 * @param hasContext whether a set or map shows its context
 * @param nowMillis the clock for the expiry of the key
 */
record DataTypeResponse(DataType type, boolean hasContext, LongSupplier nowMillis) {

  private static final String DELETED = "X-Riak-Deleted";

  Response of(DataTypeRead read) {
    if (read instanceof DataTypeRead.NotFound) return notFound();
    if (read instanceof DataTypeRead.Deleted) return notFound().with(DELETED, "true");
    if (!(read instanceof DataTypeRead.Found found))
      return new RefusalResponse(((DataTypeRead.Refused) read).why()).responseToRead();
    Map<String, Object> document = new DataTypeDocument(type, found.value()).tree();
    if (hasContext && DataTypeRules.hasContext(type))
      document.put("context", found.context().encoded());
    return ExpiresInHeader.addedTo(
        Response.json(200, document), found.siblings().stateExpiry(), nowMillis.getAsLong());
  }

  Response of(UpdateOutcome outcome) {
    return WriteHeader.raising(
        outcome instanceof UpdateOutcome.Returned returned && returned.hasQuorum()
            ? of(returned.after())
            : withoutValue(outcome, Response.JSON),
        outcome.raiseTo());
  }

  /** The response to an update that has failed or returns no value. */
  static Response withoutValue(UpdateOutcome outcome, String contentType) {
    if (outcome instanceof UpdateOutcome.Applied || outcome instanceof UpdateOutcome.Returned)
      return Response.noContent(contentType);
    if (outcome instanceof UpdateOutcome.NotRepeated repeat)
      return Response.text(400, repeat.sentence() + "\n").because(ErrorReason.NOT_REPEATED);
    if (outcome instanceof UpdateOutcome.NotPermitted notPermitted)
      return Response.text(409, notPermitted.sentence());
    UpdateOutcome.Refused refused = (UpdateOutcome.Refused) outcome;
    RefusalResponse refusal = new RefusalResponse(refused.why());
    return refused.isRepeatable() ? refusal.response() : refusal.responseToIncrement();
  }

  private Response notFound() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("type", type.text());
    document.put("error", "notfound");
    return Response.json(404, document).because(ErrorReason.NOT_FOUND);
  }
}
