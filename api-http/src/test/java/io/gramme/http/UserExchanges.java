package io.gramme.http;

import static io.gramme.http.Exchange.ANY;
import static io.gramme.http.Exchange.JSON;
import static io.gramme.http.Exchange.PART;
import static io.gramme.http.Exchange.get;
import static io.gramme.http.Exchange.with;

import java.util.stream.Stream;

/** Requests of operators that change users, grants and levels. */
final class UserExchanges {

  private static final String SECRET = "x".repeat(43);

  private UserExchanges() {}

  private static Exchange post(String path, String document, int status, String body) {
    return with(
        "POST " + path + " HTTP/1.1\nContent-Type: application/json\n\n" + document, status, body);
  }

  private static Exchange echo(String path, String document, String what) {
    return post(path, document, 200, "{\"request\":\"[" + what + "]\"}");
  }

  private static Exchange grant(String permissions, String on, int status, String body) {
    return post(
        "/admin/grants",
        "{\"user\":\"shop\",\"permissions\":" + permissions + ",\"on\":\"" + on + "\"}",
        status,
        body);
  }

  static Stream<Exchange> requests() {
    return Stream.of(
        get("/admin/users", 200, "{\"users\":[]}", JSON),
        echo("/admin/users", "{\"name\":\"shop\"}", "add, shop, [], false, false"),
        echo(
            "/admin/users",
            "{\"name\":\"shop\",\"from\":[\"10.1.2.3/16\"],\"password\":\"a b\"}",
            "add, shop, [10.1.0.0/16], false, true"),
        with(
            "POST /admin/users HTTP/1.1\n" + JSON + "\n\n{\"name\":\"shop\",\"form\":[\"::1\"]}",
            400,
            "the field form has no effect here; the nearest field is from\n"),
        echo("/admin/users/remove", "{\"name\":\"shop\"}", "remove, shop"),
        echo(
            "/admin/users",
            "{\"name\":\"shop\",\"secret\":\"" + SECRET + "\"}",
            "add, shop, [], true, false"),
        echo("/admin/users/secrets", "{\"name\":\"shop\"}", "add secret, shop, false"),
        echo(
            "/admin/users/secrets",
            "{\"name\":\"shop\",\"secret\":\"" + SECRET + "\"}",
            "add secret, shop, true"),
        echo("/admin/users/secrets/remove", "{\"name\":\"shop\"}", "remove secret, shop"),
        grant("[\"riak_kv.get\",\"put\"]", "siblings/carts*", 200, PART + "[GET, PUT], siblings/"),
        echo(
            "/admin/grants/revoke",
            "{\"user\":\"shop\",\"permissions\":[\"get\"],\"on\":\"any\"}",
            "revoke, shop, [GET], any"),
        get("/admin/security", 200, PART + "\"nodes\":\"off\"", JSON));
  }

  static Stream<Exchange> invalid() {
    return Stream.of(
        post(
            "/admin/users/remove", "{\"name\":\"a\",\"change_id\":\"1\"}", 400, PART + "16 random"),
        post("/admin/users", "{}", 400, PART + "\"name\" is required"),
        post("/admin/users", "{\"name\":\"a\",\"from\":[\"home\"]}", 400, PART + "not a network"),
        post("/admin/users", "{\"name\":\"a\",\"from\":\"::1\"}", 400, PART + "a list of texts"),
        post("/admin/users", "{\"name\":\"a\",\"password\":\"\"}", 400, PART + "\"password\""),
        post("/admin/users", "{\"name\":\"a\",\"password\":7}", 400, PART + "\"password\""),
        post(
            "/admin/users", "{\"name\":\"a\",\"secret\":\"short\"}", 400, PART + "32 random bytes"),
        post(
            "/admin/users",
            "{\"name\":\"a\",\"password\":\"b\",\"secret\":\"" + SECRET + "\"}",
            400,
            PART + "not both"),
        grant("[\"fly\"]", "any", 400, PART + "\"fly\" is not a permission; use get, put"),
        grant("[]", "any", 400, PART + "a list of texts"),
        grant("[\"get\"]", "a/b/c", 400, PART + "TYPE/BUCKET"),
        post("/admin/security", "{}", 400, PART + "one of"),
        post("/admin/security", "{\"nodes\":\"off\",\"access\":\"off\"}", 400, PART + "one of"),
        post("/admin/security", "{\"access\":\"on\"}", 400, PART + "use off, watch, enforce"),
        post("/admin/security", "{\"nodes\":\"speak\"}", 409, PART + "no certificate"),
        post("/admin/security", "{\"clients\":\"require\"}", 409, PART + "has no certificate"),
        post("/admin/security", "{\"access\":\"enforce\"}", 409, PART + "ann has no certificate"),
        with("DELETE /admin/users HTTP/1.1", 405, ANY));
  }
}
