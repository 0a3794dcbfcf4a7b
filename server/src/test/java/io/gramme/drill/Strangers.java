package io.gramme.drill;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Clients without credentials, over http and over https. */
final class Strangers {

  /** A node that lacks the users of its ring is not ready for anybody. */
  private static final int NOT_READY = 503;

  private static final int NEEDS_USER = 401;
  private static final int NEEDS_TLS = 426;

  private record Request(String method, String path, String body) {}

  /** An open node serves this in every state. */
  private static final Request SELF = new Request("GET", "/internal/self", "");

  private static final List<Request> ALL =
      List.of(
          SELF,
          new Request("GET", Bucket.PLAIN.keys().get(0).path(), ""),
          new Request("PUT", Bucket.PLAIN.keys().get(0).path(), "{}"),
          new Request("POST", "/admin/security/token", "{}"));

  private Strangers() {}

  /** For a node in any state: without a ring, without its key, or after its leave. */
  static void requireClosed(Host host) {
    send(Caller.PLAIN, host, SELF, Set.of(NEEDS_TLS, NOT_READY));
    send(encrypted(host), host, SELF, Set.of(NEEDS_USER, NOT_READY));
  }

  static void requireRefused(Host host) {
    for (Request request : ALL) {
      send(Caller.PLAIN, host, request, Set.of(NEEDS_TLS));
      send(encrypted(host), host, request, Set.of(NEEDS_USER));
    }
  }

  private static Caller encrypted(Host host) {
    return Caller.trusting(host.certificates().authorities());
  }

  private static void send(Caller caller, Host host, Request request, Set<Integer> refusals) {
    Response response =
        Response.of(caller, request.method(), host, request.path(), Map.of(), request.body());
    Fault.require(
        refusals.contains(response.status()),
        "%s %s without credentials over %s at %s returns %s",
        request.method(),
        request.path(),
        caller.sockets().isPresent() ? "https" : "http",
        host.name(),
        response);
  }
}
