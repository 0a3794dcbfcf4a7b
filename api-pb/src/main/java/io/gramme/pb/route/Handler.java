package io.gramme.pb.route;

import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.RejectedException;
import java.util.concurrent.CompletionStage;

/**
 * Performs the requests of one message code. It runs after the access check, and must not block.
 *
 * @param <M> the message of the request
 */
@FunctionalInterface
interface Handler<M> {

  /**
   * Starts a request. A stage that fails means a bug, and the client receives an internal error.
   *
   * @param request its fields of bytes share the memory of the frame; copy what outlasts the call
   * @throws RejectedException if the request is invalid; the client receives its text
   */
  CompletionStage<Reply> handle(M request, Call call) throws RejectedException;
}
