package io.gramme.pb.frame;

import java.util.Arrays;
import java.util.Optional;

/** The requests that a node serves, with the codes of their frames and of their responses. */
public enum Code {
  PING(1, 2),
  GET_CLIENT_ID(3, 4),
  SET_CLIENT_ID(5, 6),
  SERVER_INFO(7, 8),
  GET(9, 10),
  PUT(11, 12),
  DELETE(13, 14),
  LIST_BUCKETS(15, 16),
  LIST_KEYS(17, 18),
  GET_BUCKET(19, 20),
  SET_BUCKET(21, 22),
  INDEX(25, 26),
  RESET_BUCKET(29, 30),
  GET_TYPE(31, 20),
  SET_TYPE(32, 22),
  PREFLIST(33, 34),
  UPDATE_COUNTER(50, 51),
  GET_COUNTER(52, 53),
  GET_DATA_TYPE(80, 81),
  UPDATE_DATA_TYPE(82, 83),
  LOG_IN(253, 254),
  START_TLS(255, 255);

  private final int request;
  private final int response;

  Code(int request, int response) {
    this.request = request;
    this.response = response;
  }

  /** The request with a code; empty if nodes do not serve it. */
  public static Optional<Code> ofRequest(int code) {
    return Arrays.stream(values()).filter(each -> each.request == code).findFirst();
  }

  public int request() {
    return request;
  }

  /** The code of each response that is not an error. */
  public int response() {
    return response;
  }
}
