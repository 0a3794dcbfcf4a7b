package io.gramme.service;

import io.gramme.core.model.JournalError;
import io.gramme.documents.Confirmation;
import java.util.List;

/** The result of an operator's command. */
public sealed interface AdminResult {

  /**
   * The command succeeded.
   *
   * @param document the response, a record of {@code io.gramme.documents}
   */
  record Done(Record document) implements AdminResult {}

  /**
   * The command was rejected and changed nothing.
   *
   * @param reasons messages for the operator, at least one
   */
  record Refused(List<String> reasons) implements AdminResult {

    public Refused {
      reasons = List.copyOf(reasons);
      if (reasons.isEmpty()) throw new IllegalArgumentException("a refusal without a reason");
    }
  }

  /**
   * A component did not answer in time. The command may have succeeded.
   *
   * @param who name of the component, for the operator
   */
  record NoAnswer(String who) implements AdminResult {}

  /** The journal of the node did not store the change. */
  record NotStored(JournalError why) implements AdminResult {}

  /** A success whose response is a message for the operator. */
  static AdminResult done(String message) {
    return new Done(new Confirmation(message));
  }

  /** A rejection with one reason. */
  static AdminResult refused(String reason) {
    return new Refused(List.of(reason));
  }
}
