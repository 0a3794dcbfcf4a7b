package io.gramme.pb.datatype;

import com.google.protobuf.MessageLite;
import io.gramme.api.datatypes.DataTypeRead;
import io.gramme.api.datatypes.UpdateOutcome;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.core.causality.Context;
import io.gramme.core.model.DataType;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.ErrorText;
import io.gramme.pb.wire.DataValue;
import java.util.function.BiFunction;

/**
 * Converts the outcomes of one request to its reply.
 *
 * @param withoutValue the response if the key is absent, or the client has not asked for its value
 * @param withValue makes the response from the value and its context
 */
record Replies(
    DataType type,
    MessageLite withoutValue,
    BiFunction<DataValue, Context, MessageLite> withValue) {

  Reply of(DataTypeRead read) {
    if (read instanceof DataTypeRead.NotFound || read instanceof DataTypeRead.Deleted)
      return Reply.of(withoutValue, RequestOutcome.ABSENT);
    return read instanceof DataTypeRead.Found found
        ? found(found, ValueMessage.TOO_LARGE)
        : new ErrorText(((DataTypeRead.Refused) read).why()).reply();
  }

  /** A value without a quorum is returned too: clients take an empty response for 0. */
  Reply of(UpdateOutcome outcome) {
    if (outcome instanceof UpdateOutcome.Applied) return Reply.of(withoutValue);
    if (outcome instanceof UpdateOutcome.Returned returned)
      return returned.after() instanceof DataTypeRead.Found found
          ? found(found, "the update is stored, but " + ValueMessage.TOO_LARGE)
          : Reply.of(withoutValue);
    if (outcome instanceof UpdateOutcome.NotRepeated repeat)
      return Reply.refused(repeat.sentence());
    if (outcome instanceof UpdateOutcome.NotPermitted notPermitted)
      return Reply.error(notPermitted.sentence(), RequestOutcome.CONFLICT);
    UpdateOutcome.Refused refused = (UpdateOutcome.Refused) outcome;
    ErrorText error = new ErrorText(refused.why());
    return refused.isRepeatable() ? error.reply() : error.replyToIncrement();
  }

  private Reply found(DataTypeRead.Found found, String tooLarge) {
    ValueMessage value = new ValueMessage(type, found.value());
    return value.fits()
        ? Reply.of(withValue.apply(value.message(), found.context()))
        : Reply.refused(tooLarge);
  }
}
