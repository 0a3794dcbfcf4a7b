package io.gramme.service;

import io.gramme.model.JournalError;
import java.util.List;
import java.util.SortedMap;

/** The result of an operator's command. */
public sealed interface AdminResult {

  /**
   * The command succeeded.
   *
   * @param document the response, for {@link io.gramme.documents.Documents#tree}
   */
  record Done(Object document) implements AdminResult {

    /** The response of a service that has no record for it. */
    @SuppressWarnings("unchecked") // The names of a JSON object are texts.
    public SortedMap<String, Object> tree() {
      return (SortedMap<String, Object>) document;
    }
  }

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

  /** A rejection with one reason. */
  static AdminResult refused(String reason) {
    return new Refused(List.of(reason));
  }
}
