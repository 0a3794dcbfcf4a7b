package io.gramme.documents;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * Why a request over HTTP has failed. Programs decide by this value, so that the sentences can
 * change.
 */
public enum ErrorReason {
  NOT_FOUND,
  UNKNOWN_TYPE,
  UNKNOWN_ROUTE,
  PERMISSION_DENIED,
  /** A batch cannot store some metadata or terms of a value. */
  UNSUPPORTED_METADATA,
  WRONG_DATA_TYPE,
  /** A patch needs a consistent type, or a bucket without siblings. */
  WRONG_BUCKET_TYPE,
  /** A patch does not apply to the stored value. */
  WRONG_VALUE,
  TOO_MANY_SIBLINGS,
  /** A member has a version without the function. */
  NEEDS_UPGRADE,
  /** {@code If-None-Match} does not hold. */
  EXISTS,
  /** Another condition does not hold. */
  CHANGED,
  /** The request has had no effect, as with the next three. */
  OVERLOADED,
  DISK_ERROR,
  NOT_READY,
  TOKEN_UNSATISFIED,
  /** Too few replicas have responded. A write may have taken effect, as with the next two. */
  NO_QUORUM,
  TIMED_OUT,
  OUTCOME_UNKNOWN,
  /** This attempt has had no effect, but an earlier one may have. */
  NOT_REPEATED,
  INDEX_BUILDING,
  /** The request names another {@link Recipient}, and has had no effect. */
  WRONG_RECIPIENT,
  /** Only the status applies. Programs treat a reason of a later version in the same way. */
  OTHER;

  public static final String HEADER = "X-Gramme-Reason";

  private final String text = name().toLowerCase(Locale.ROOT);

  /** The reason with this {@link #text}, or {@link #OTHER}. */
  public static ErrorReason parse(String text) {
    return Stream.of(values()).filter(it -> it.text.equals(text)).findAny().orElse(OTHER);
  }

  /** The name in responses. It never changes. */
  public String text() {
    return text;
  }
}
