package io.gramme.pb.route;

import io.gramme.pb.exchange.Reply;

/** What a connection does with the message of a frame whose head has arrived. */
public sealed interface Admission {

  /** Read the message, if the budget allows it. */
  record Read() implements Admission {}

  /**
   * Drop the message, then send an error. A client that does not read while it sends would not find
   * an earlier error.
   */
  record Drop(Reply error) implements Admission {}

  /** Send an error and close: the next frame is too far away, or the bytes are no frames. */
  record Close(Reply error) implements Admission {}
}
