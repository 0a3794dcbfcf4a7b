package io.gramme.cli.riak;

/** The requests of an import. None changes Riak. */
enum Code {
  GET(9, 10),
  LIST_BUCKETS(15, 16),
  LIST_KEYS(17, 18),
  GET_BUCKET(19, 20),
  QUERY(25, 26),
  GET_TYPE(31, 20),
  GET_OLD_COUNTER(52, 53),
  GET_DATA_TYPE(80, 81),
  LOG_IN(253, 254),
  START_TLS(255, 255);

  private final int request;
  private final int response;

  Code(int request, int response) {
    this.request = request;
    this.response = response;
  }

  int request() {
    return request;
  }

  int response() {
    return response;
  }
}
