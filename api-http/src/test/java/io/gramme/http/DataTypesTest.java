package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counters, sets, maps and HyperLogLogs over HTTP, as Riak's clients use them. */
class DataTypesTest {

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void createTypes() {
    server = RunningServer.start();
    for (String type : new String[] {"counter", "set", "gset", "map", "hll"}) {
      String properties = "{\"props\":{\"datatype\":\"" + type + "\"}}";
      assertThat(post("/types/" + type + "s", properties).status()).isEqualTo(204);
    }
  }

  private static RawResponse post(String path, String body) {
    return server.send("POST " + path + " HTTP/1.1\nContent-Type: application/json\n\n" + body);
  }

  private static RawResponse get(String path) {
    return server.send("GET " + path + " HTTP/1.1");
  }

  private static RawResponse update(String type, String key, String body) {
    return post("/types/" + type + "/buckets/b/datatypes/" + key, body);
  }

  /** The lines update one key of each type in turn. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          counters | 5                              | 5
          counters | -3                             | 2
          counters | "increment"                    | 3
          counters | "decrement"                    | 2
          counters | {"increment":5}                | 7
          counters | {"decrement":-2}               | 9
          counters | 9223372036854775807            | 9223372036854775816
          sets     | {"add":"b"}                    | ["b"]
          sets     | {"add_all":["c","a",""]}       | ["","a","b","c"]
          sets     | {"remove":"b","add":"b"}       | ["","a","b","c"]
          sets     | {"add":"b","remove":"b"}       | ["","a","b","c"]
          sets     | {"remove_all":["a","none",""]} | ["b","c"]
          gsets    | {"add":"x","add_all":["y"]}    | ["x","y"]
          hlls     | {"add_all":["a","b","c","d","e","a"]} | 5
          hlls     | {"add_all":["f","g","h"]}      | 8
          maps     | {"update":{"n_counter":2,"s_set":{"add":"x"}}} | {"n_counter":2,"s_set":["x"]}
          maps     | {"update":{"a_b_register":"text"}} | {"a_b_register":"text","n_counter":2,"s_set":["x"]}
          maps     | {"remove":["n_counter","s_set"],"update":{"n_counter":3}} | {"a_b_register":"text","n_counter":3}
          maps     | {"update":{"n_counter":4},"remove":["n_counter"]} | {"a_b_register":"text","n_counter":4}
          maps     | {"remove":"n_counter","update":{"on_flag":"enable"}} | {"a_b_register":"text","on_flag":true}
          maps     | {"update":{"on_flag":"disable"}} | {"a_b_register":"text","on_flag":false}
          maps     | {"remove":"a_b_register","update":{"m_map":{"update":{"x_register":{"assign":"y"}}}}} | {"m_map":{"x_register":"y"},"on_flag":false}
          maps     | {"remove":["m_map","on_flag"],"update":{"a_flag":"disable","a_set":{"add":"x"},"a_counter":1}} | {"a_counter":1,"a_flag":false,"a_set":["x"]}
          """)
  void appliesOperations(String type, String operation, String value) {
    RawResponse response = update(type, "in-turn?returnbody=true&include_context=false", operation);
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    assertThat(response.body()).endsWith("\"value\":" + value + "}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          counters | 400 | 1.5
          counters | 400 | 9223372036854775808
          counters | 400 | {"increment":1,"decrement":1}
          counters | 400 | {"decrement":-9223372036854775808}
          counters | 400 | [1
          sets     | 400 | {"add":1}
          sets     | 400 | {"add":"a","add":"b"}
          sets     | 400 | {"add_all":"a"}
          sets     | 400 | {"add":"\\ud800"}
          sets     | 400 | {"add":"a","context":"none"}
          sets     | 400 | {"unknown":"a"}
          gsets    | 400 | {"remove":"a"}
          maps     | 400 | {"update":{"untyped":1}}
          maps     | 400 | {"update":{"x_gset":{"add":"a"}}}
          maps     | 400 | {"update":{"x_flag":true}}
          maps     | 400 | {"update":{"x_set":{"add":"a","context":null}}}
          maps     | 400 | {"remove":"untyped"}
          default  | 403 | {"add":"a"}
          siblings | 403 | {"add":"a"}
          unknown  | 404 | {"add":"a"}
          """)
  void refusesInvalidOperations(String type, int status, String operation) {
    RawResponse response = update(type, "refused", operation);
    assertThat(response.status()).as(response.body()).isEqualTo(status);
    assertThat(response.body().strip()).doesNotContain("\n").hasSizeLessThan(200);
  }

  @Test
  void namesCauseAndPlaceOfInvalidJson() {
    assertThat(update("sets", "refused", "{\r\n  \"add\": \"tea\",\r\n}").body())
        .isEqualTo(
            "invalid JSON at line 2, column 15: a trailing comma stands before }; remove it\n");
    assertThat(update("sets", "refused", "{\"add\":\"Z\u00fcrich\"}").body())
        .contains("column 10: the body is not UTF-8");
    assertThat(
            update("maps", "refused", "{\"update\":{\"" + "n".repeat(70_000) + "_counter\":1}}")
                .body())
        .contains("a name at most 50000 characters");
  }

  @Test
  void removesOnlyWhatTheContextCovers() {
    update("sets", "cart", "{\"add\":\"bread\"}");
    String read = get("/types/sets/buckets/b/datatypes/cart").body();
    String context = read.substring(read.indexOf("\"context\""), read.length() - 1);
    update("sets", "cart", "{\"remove\":\"bread\"}");
    update("sets", "cart", "{\"add\":\"bread\"}");
    update("sets", "cart", "{\"remove\":\"bread\"," + context + "}");
    assertThat(get("/types/sets/buckets/b/datatypes/cart").body()).contains("[\"bread\"]");
  }

  @Test
  void refusesToRemoveACounterThatHasChangedSinceTheContext() {
    update("maps", "changed", "{\"update\":{\"hits_counter\":1000}}");
    String read = get("/types/maps/buckets/b/datatypes/changed").body();
    String context = read.substring(read.indexOf("\"context\""), read.length() - 1);
    update("maps", "changed", "{\"update\":{\"hits_counter\":1}}");

    String remove = "{\"remove\":[\"hits_counter\"]," + context + "}";

    assertThat(update("maps", "changed", remove).status()).isEqualTo(412);
    assertThat(get("/types/maps/buckets/b/datatypes/changed").body()).contains(":1001");
  }

  @Test
  void deletesAndCreatesKeysAgain() {
    String missing = get("/types/sets/buckets/b/datatypes/gone").body();
    assertThat(missing).isEqualTo("{\"type\":\"set\",\"error\":\"notfound\"}");
    update("sets", "gone", "{\"add_all\":[\"a\",\"b\"]}");
    RawResponse deleted = server.send("DELETE /types/sets/buckets/b/keys/gone HTTP/1.1");
    assertThat(deleted.status()).isEqualTo(204);
    RawResponse read = get("/types/sets/buckets/b/datatypes/gone");
    assertThat(read.status()).isEqualTo(404);
    assertThat(read.header("X-Riak-Deleted")).isEqualTo("true");
    assertThat(server.send("DELETE /types/sets/buckets/b/keys/gone HTTP/1.1").status())
        .isEqualTo(404);
    update("sets", "gone", "{\"add\":\"c\"}");
    assertThat(get("/types/sets/buckets/b/datatypes/gone").body()).contains("[\"c\"]");
  }

  @Test
  void namesNewKeysAsRiakDoes() {
    RawResponse created = post("/types/counters/buckets/b/datatypes?returnbody=true", "7");
    assertThat(created.status()).isEqualTo(201);
    assertThat(created.body()).isEqualTo("{\"type\":\"counter\",\"value\":7}");
    String location = created.header("Location");
    assertThat(location).startsWith("/types/counters/buckets/b/keys/");
    RawResponse read = get(location);
    assertThat(read.body()).isEqualTo("{\"type\":\"counter\",\"value\":7}");
    assertThat(read.header("X-Riak-Vclock")).isNotEmpty();
    RawResponse silent = post("/types/counters/buckets/b/datatypes", "7");
    assertThat(silent.status()).isEqualTo(201);
    assertThat(get(silent.header("Location")).status()).isEqualTo(200);
  }

  @Test
  void acceptsOperationsOnly() {
    String put = "PUT /types/sets/buckets/b/keys/k HTTP/1.1\nContent-Type: text/plain\n\ntext";
    assertThat(server.send(put).status()).isEqualTo(403);
    assertThat(post("/types/sets/buckets/b/keys", "{}").status()).isEqualTo(403);
    RawResponse deleted = server.send("DELETE /types/sets/buckets/b/datatypes/k HTTP/1.1");
    assertThat(deleted.status()).isEqualTo(405);
    assertThat(deleted.header("Allow")).isEqualTo("HEAD, GET, POST");
    for (String header : new String[] {"", "Content-Type: text/plain\n"}) {
      String post = "POST /types/sets/buckets/b/datatypes/k HTTP/1.1\n" + header;
      assertThat(server.send(post + "\n{\"add\":\"a\"}").status()).isEqualTo(415);
    }
  }

  @Test
  void createsTypeWithAnyPrecision() {
    for (int precision : new int[] {4, 16}) {
      String path = "/types/precision-" + precision;
      String properties = "{\"props\":{\"datatype\":\"hll\",\"hll_precision\":" + precision + "}}";
      assertThat(post(path, properties).status()).isEqualTo(204);
      assertThat(get(path + "/props").body()).contains("\"hll_precision\":" + precision);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "datatype":"graph"                    | counter, set, gset, map, hll
          "datatype":"register"                 | counter, set, gset, map, hll
          "datatype":7                          | counter, set, gset, map, hll
          "datatype":"set","allow_mult":false   | allow_mult
          "datatype":"set","gramme_expires_in":-9 | gramme_expires_in
          "datatype":"hll","hll_precision":17   | hll_precision
          """)
  void createsNoTypeWithInvalidProperties(String properties, String named) {
    RawResponse response = post("/types/invalid", "{\"props\":{" + properties + "}}");
    assertThat(response.status()).as(response.body()).isEqualTo(400);
    assertThat(response.body()).contains(named);
    assertThat(get("/types/invalid/props").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          sets | {"datatype":"set"}       | 204
          sets | {"datatype":"counter"}   | 400
          sets | {"allow_mult":false}     | 400
          sets | {"last_write_wins":true} | 400
          sets | {"gramme_expires_in":-1} | 400
          sets | {"n_val":2}              | 204
          hlls | {"hll_precision":15}     | 400
          hlls | {"hll_precision":12}     | 204
          hlls | {"hll_precision":13}     | 400
          siblings | {"datatype":"set"}   | 400
          """)
  void keepsPropertiesThatTheDataTypeNeeds(String type, String properties, int status) {
    String path = "/types/" + type + "/props";
    String body = "{\"props\":" + properties + "}";
    RawResponse response =
        server.send("PUT " + path + " HTTP/1.1\nContent-Type: application/json\n\n" + body);
    assertThat(response.status()).as(response.body()).isEqualTo(status);
  }
}
