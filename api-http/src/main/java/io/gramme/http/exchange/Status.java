package io.gramme.http.exchange;

/**
 * The status codes with which this module compares a response. Code that creates a response writes
 * the number, as the manual does.
 */
public final class Status {

  public static final int OK = 200;
  public static final int PARTIAL_CONTENT = 206;
  public static final int NOT_MODIFIED = 304;
  public static final int UNAUTHORIZED = 401;
  public static final int FORBIDDEN = 403;
  public static final int NOT_FOUND = 404;
  public static final int CONFLICT = 409;
  public static final int PRECONDITION_FAILED = 412;
  public static final int UPGRADE_REQUIRED = 426;
  public static final int INTERNAL_ERROR = 500;
  public static final int UNAVAILABLE = 503;

  private Status() {}

  /** Whether a status is 2xx. */
  public static boolean isSuccess(int status) {
    return status / 100 == 2;
  }

  /** Whether a status is 4xx. */
  public static boolean isClientError(int status) {
    return status / 100 == 4;
  }

  /** Whether a status is 5xx. */
  public static boolean isServerError(int status) {
    return status / 100 == 5;
  }
}
