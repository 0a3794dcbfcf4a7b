package io.gramme.http;

import static io.gramme.http.Exchange.ANY;
import static io.gramme.http.Exchange.JSON;
import static io.gramme.http.Exchange.PART;
import static io.gramme.http.Exchange.get;
import static io.gramme.http.Exchange.with;

import java.util.stream.Stream;

/** Requests of operators that change the ring. */
final class RingExchanges {

  private RingExchanges() {}

  private static Exchange post(String path, String document, int status, String body) {
    return with(
        "POST " + path + " HTTP/1.1\nContent-Type: application/json\n\n" + document, status, body);
  }

  private static Exchange echo(String path, String document, String what) {
    return with(
        "POST " + path + " HTTP/1.1\nContent-Type: application/json\n\n" + document,
        200,
        "{\"request\":\"" + what + "\"}",
        JSON);
  }

  private static Exchange change(String fields, String what) {
    return echo("/admin/ring/changes", "{\"change\":" + fields + "}", "stage " + what);
  }

  private static Exchange invalid(String path, String document, String text) {
    return post(path, document, 400, PART + text);
  }

  static Stream<Exchange> requests() {
    return Stream.of(
        echo("/admin/ring/create", "{\"members\":[\"h1:1\",\"h2:1\"]}", "create [h1:1, h2:1]"),
        echo("/admin/ring/join", "{\"seed\":\"h1:8098\"}", "join h1:8098"),
        change("\"join\",\"by\":\"h4:1\"", "Join[by=h4:1]"),
        change("\"leave\",\"node\":\"n2\"", "Leave[node=n2]"),
        change("\"replace\",\"node\":\"n2\",\"by\":\"h4:1\"", "Replace[node=n2, by=h4:1]"),
        change("\"force-remove\",\"node\":\"n2\"", "ForceRemove[node=n2]"),
        change("\"capacity\",\"node\":\"n2\",\"capacity\":200", "Capacity[node=n2, capacity=200]"),
        change("\"zone\",\"node\":\"n2\",\"zone\":\"east\"", "Zone[node=n2, zone=east]"),
        change("\"zone\",\"node\":\"n2\",\"zone\":\"\"", "Zone[node=n2, zone=]"),
        get("/admin/ring/changes", 200, "{\"request\":\"staged \"}", JSON),
        with("DELETE /admin/ring/changes HTTP/1.1", 200, "{\"request\":\"clear \"}"),
        get("/admin/plan", 200, "{\"request\":\"plan \"}"),
        echo("/admin/ring/commit", "{\"plan\":\"abc\"}", "commit abc false"),
        echo("/admin/ring/commit", "{\"plan\":\"abc\",\"force\":true}", "commit abc true"),
        get("/admin/transfers", 200, PART + "\"paused\":false", JSON),
        echo("/admin/transfers/pause", "{}", "pause "),
        echo("/admin/transfers/resume", "{}", "resume "),
        get("/internal/ring", 200, "{\"request\":\"shared \"}"),
        echo("/internal/ring", "{\"charter\":\"AQID\",\"later\":1}", "received AQID"),
        post(
            "/internal/ring",
            "{\"newcomer\":7}",
            400,
            "the JSON is not the expected document: the field \"newcomer\" is invalid\n"));
  }

  static Stream<Exchange> refusals() {
    return Stream.of(
        post(
            "/admin/ring/changes",
            "{\"change\":\"leave\",\"node\":\"eve\"}",
            409,
            "{\"refused\":[\"eve is excluded\",\"eve has no disk\"]}"),
        with(
            "POST /admin/ring/join HTTP/1.1\nContent-Type: application/json\n\n"
                + "{\"seed\":\"mute:1\"}",
            503,
            "the node at mute:1 did not respond in time; check the state before a retry\n",
            "Retry-After: 1"),
        get("/admin/ring/create", 405, ANY, "Allow: POST"),
        get("/admin/ring/commit", 405, ANY, "Allow: POST"),
        with("PUT /admin/ring/changes HTTP/1.1\n\n{}", 405, ANY, "Allow: GET, HEAD, POST, DELETE"),
        with("POST /admin/plan HTTP/1.1\n\n{}", 405, ANY, "Allow: GET, HEAD"),
        with("DELETE /admin/transfers HTTP/1.1", 405, ANY, "Allow: GET, HEAD"),
        with("PUT /internal/ring HTTP/1.1\n\n{}", 405, ANY, "Allow: GET, HEAD, POST"),
        get("/admin/ring/nosuch", 404, ANY),
        get("/admin/plan/more", 404, ANY),
        with("POST /admin/transfers/pause HTTP/1.1\n\n{}", 415, ANY),
        with("POST /admin/ring/commit HTTP/1.1\nContent-Type: text/plain\n\n{}", 415, ANY),
        with(
            "POST /admin/ring/commit HTTP/1.1\nContent-Type: application/json\n"
                + "Referer: http://evil.example/\n\n{\"plan\":\"a\"}",
            403,
            ANY),
        with("DELETE /admin/ring/changes HTTP/1.1\nOrigin: null", 403, ANY),
        post("/internal/ring", "{\"a\":\"" + "x".repeat(600_000) + "\"}", 413, ANY));
  }

  static Stream<Exchange> invalid() {
    String create = "/admin/ring/create";
    String changes = "/admin/ring/changes";
    return Stream.of(
        invalid(create, "not json", "line 1, column 1: expected a value"),
        invalid(create, "{\"members\":[\"h\u00f6:1\"]}", "column 15: the body is not UTF-8"),
        invalid(create, "[]", "must be a JSON object"),
        invalid(create, "null", "must be a JSON object"),
        invalid(create, "{}", "\"members\" is required"),
        invalid(create, "{\"members\":[]}", "\"members\" is required"),
        invalid(create, "{\"members\":[\"h1\"]}", "'h1' is not host:port"),
        invalid(create, "{\"members\":[null]}", "'null' is not host:port"),
        invalid(create, "{\"members\":[\"h1:1\",\"h1:1\"]}", "contains h1:1 twice"),
        invalid("/admin/ring/join", "{\"seed\":7}", "\"seed\" is required, and must be a text"),
        invalid("/admin/ring/commit", "{\"plan\":\"\"}", "\"plan\" is required"),
        invalid("/admin/ring/commit", "{\"plan\":\"a\",\"force\":1}", "\"force\" must be true or"),
        invalid(changes, "{\"change\":\"dance\"}", "\"dance\" is not a change"),
        invalid(changes, "{\"change\":\"leave\"}", "\"node\" is required"),
        invalid(
            changes,
            "{\"change\":\"leave\",\"node\":\"" + "n".repeat(60_000) + "\"}",
            "\"node\" has at most 300 characters"),
        invalid(
            changes,
            "{\"change\":\"leave\",\"node\":\"n\\n1\"}",
            "\"node\" has at most 300 characters"),
        invalid(create, "{\"members\":[\"\\ud800\"]}", "column 13: an unpaired surrogate"),
        invalid(create, "{\"members\":[\"\\u00e4\"]}", "\"members\" has at most"),
        invalid(create, "{\"members\":[],\"members\":[]}", "a name stands more than once"),
        invalid(changes, "{\"change\":\"leave\",\"node\":\"a b\"}", "'a b' is not a node id"),
        invalid(changes, "{\"change\":\"join\",\"by\":\"n4\"}", "'n4' is not host:port"),
        invalid(
            changes,
            "{\"change\":\"capacity\",\"node\":\"n2\",\"capacity\":0}",
            "\"capacity\" is required, and must be 1 to 1000"),
        invalid(
            changes,
            "{\"change\":\"capacity\",\"node\":\"n2\",\"capacity\":1.5}",
            "\"capacity\" is required"),
        invalid(
            changes,
            "{\"change\":\"zone\",\"node\":\"n2\",\"zone\":\"a b\"}",
            "\"zone\" is required"));
  }
}
