package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A success means that each part of the request has had its effect. */
class PartsWithoutEffectTest {

  private static final String JSON = " HTTP/1.1\nContent-Type: application/json\n";

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
    server.send("POST /types/sets" + JSON + "\n{\"props\":{\"datatype\":\"set\"}}");
    server.send("POST /types/locks" + JSON + "\n{\"props\":{\"gramme_consistent\":true}}");
    server.send("PUT /buckets/b/keys/k" + JSON + "\n1");
    server.send("PUT /buckets/other/keys/k" + JSON + "\n1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT /buckets/b/keys/k?dW=1            |                        | 2 | nearest parameter is dw
          PUT /buckets/b/keys/k?ttl=60          |                        | 2 | header X-Gramme-Expires-In
          PUT /buckets/b/keys/k?w=1&w=3         |                        | 2 | w has two values
          PUT /buckets/b/keys/k?returnbody=True |                        | 2 | must be true or false
          PUT /buckets/b/keys/k?asis=true       |                        | 2 | parameter asis
          PUT /buckets/b/keys/k?wait=5          |                        | 2 | parameter wait
          PUT /buckets/b/keys/k                 | X-Gramme-Expires: 60   | 2 | header X-Gramme-Expires-In
          PUT /buckets/b/keys/k                 | X-Gramme-Revision: 5   | 2 | header X-Gramme-Revision
          PUT /buckets/b/keys/k                 | X-Riak-Vclok: a        | 2 | nearest header is X-Riak-Vclock
          PUT /buckets/b/keys/k                 | If-Non-Match: *        | 2 | nearest header is If-None-Match
          PUT /buckets/b/keys/k                 | If-Match: a            | 2 | ETags in quotes
          GET /buckets/b/keys/k                 | If-Match: a            |   | ETags in quotes
          GET /buckets/b/keys/k                 | X-Gramme-Expires-In: 9 |   | header X-Gramme-Expires-In has no
          PATCH /buckets/b/keys/k               | X-Riak-Meta-A: b       |   | header X-Riak-Meta-A
          PATCH /buckets/b/keys/k               | Link: </riak/b/k>      |   | header Link
          DELETE /buckets/b/keys/k              |                        | 2 | body of a DELETE
          DELETE /buckets/b/props               | If-Match: "a"          |   | header If-Match
          GET /buckets/b/keys?keys=yes          |                        |   | keys query parameter
          GET /buckets/b/index/a_int/9/1        |                        |   | lower end comes first
          GET /buckets/b/index/a_int/1?limit=1  |                        |   | parameter limit
          POST /buckets/b/batch?returnbody=true |                        | {"get":["k"]} | parameter returnbody
          POST /types/sets/buckets/b/datatypes/k | X-Riak-Index-a_bin: b | {"add":"a"} | header X-Riak-Index-a_bin
          PUT /types/locks/buckets/b/keys/k?w=3 |                        | 2 | w above 2 has no effect
          PUT /buckets/b/keys/k                 | X-Riak-Indx-a_bin: b   | 2 | nearest header is X-Riak-Index-
          POST /types/sets/buckets/b/datatypes/k | | {"add":"a","remove_al":["b"]} | nearest field is remove_all
          POST /buckets/b/batch | | {"write":[{"key":"k","value":2,"expire_in":5}]} | nearest field is expires_in
          PUT /buckets/b/indexes/c_bin          |       | {"feild":"/c"}     | nearest field is field
          PUT /buckets/b/props                  |       | {"prop":{"r":1}}   | nearest field is props
          PUT /buckets/b/props | | {"props":{"gramme_index":{}}} | nearest property is gramme_indexes
          POST /admin/ring/commit?force=true    |                        | {"plan":"a"} | parameter force
          POST /admin/ring/commit               |          | {"plan":"a","forse":true} | nearest field is force
          POST /admin/ring/changes | | {"change":"leave","node":"a","zone":"b"} | field zone
          """)
  void refusesAndNamesThePart(String line, String header, String body, String expected) {
    RawResponse response = send(line, header, body);
    assertThat(response.status()).as(response.body()).isEqualTo(400);
    assertThat(response.body()).contains(expected);
    assertThat(server.send("GET /buckets/b/keys/k HTTP/1.1").body()).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /buckets/other/keys/k?_=17&w=2                 | X-Request-Id: a    |
          PUT /buckets/other/keys/k?r=2&w=2&w=2&asis=false   | X-Riak-ClientId: a | 2
          POST /buckets/other/batch?quorum=true&r=quorum     |                    | {"get":["k"]}
          GET /buckets/other/keys?keys=true&props=false      |                    |
          GET /buckets/other/props?props=true&keys=false     |                    |
          PUT /buckets/other/props | | {"props":{"small_vclock":9,"dvv_enabled":false,"precommit":[]}}
          """)
  void acceptsPartsThatCannotMislead(String line, String header, String body) {
    RawResponse response = send(line, header, body);
    assertThat(response.status()).as(response.body()).isIn(200, 204);
  }

  private static RawResponse send(String line, String header, String body) {
    return server.send(
        line + JSON + (header == null ? "" : header + "\n") + "\n" + (body == null ? "" : body));
  }
}
