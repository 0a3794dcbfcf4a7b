package io.gramme.soak;

import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.SessionAction;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Optional;

/**
 * A client of one node for the sessions of users, and for the key that all clients increment. It
 * sends each request once, and appends it to the history.
 */
record PatchClient(Nodes nodes, int node, HistoryFile history) {

  private static final String LIFETIME = "X-Gramme-Expires-In";
  private static final long FIRST_LIFETIME_SECONDS = 30 * 86_400;

  /** A renewal writes only if the expiry moves by a tenth of the lifetime. */
  private static final double GROWTH = 1.25;

  Exchange increment(Key key, int timeoutMillis) throws InterruptedException {
    HttpRequest.Builder request =
        request(key, "timeout=" + timeoutMillis)
            .header("Content-Type", "application/vnd.gramme.increment")
            .method("PATCH", BodyPublishers.ofString("1"));
    long beginMicros = history.nowMicros();
    Response response = nodes.send(request);
    boolean hasNumber = response.status() == 200 && response.json().isIntegralNumber();
    Outcome outcome = hasNumber ? Outcome.SUCCEEDED : failure(key, response);
    Exchange exchange = response.exchange(node, history.since(beginMicros), outcome);
    history.append(new Entry.Increment(key, exchange, hasNumber ? response.json().asLong() : 0));
    return exchange;
  }

  Entry.SessionStep logIn(Key key) throws InterruptedException {
    HttpRequest.Builder request =
        request(key).header(LIFETIME, Long.toString(FIRST_LIFETIME_SECONDS));
    return send(key, SessionAction.LOGIN, Nodes.withJson(request, "PUT", '"' + key.name() + '"'));
  }

  /**
   * Renews a session.
   *
   * @param number grows with each renewal of the key, from 1 to at most 30
   */
  void renew(Key key, int number) throws InterruptedException {
    long seconds = (long) (FIRST_LIFETIME_SECONDS * Math.pow(GROWTH, number));
    send(
        key,
        SessionAction.RENEWAL,
        request(key, "returnbody=true&timeout=" + ConsistentClient.TIMEOUT_MILLIS)
            .header(LIFETIME, Long.toString(seconds))
            .method("PATCH", BodyPublishers.noBody()));
  }

  void logOut(Key key) throws InterruptedException {
    send(key, SessionAction.LOGOUT, request(key).DELETE());
  }

  Entry.SessionStep audit(Key key) throws InterruptedException {
    return send(key, SessionAction.AUDIT, request(key, "r=all&pr=all"));
  }

  private Entry.SessionStep send(Key key, SessionAction action, HttpRequest.Builder request)
      throws InterruptedException {
    long beginMicros = history.nowMicros();
    Response response = nodes.send(request);
    Outcome outcome = outcome(key, action, response);
    var step =
        new Entry.SessionStep(
            key, response.exchange(node, history.since(beginMicros), outcome), action);
    history.append(step);
    return step;
  }

  private static Outcome outcome(Key key, SessionAction action, Response response) {
    if (response.header("X-Gramme-Reason").equals(Optional.of("not_found")))
      return Outcome.NOT_FOUND;
    if (!response.isSuccess()) return failure(key, response);
    boolean isRead = action == SessionAction.RENEWAL || action == SessionAction.AUDIT;
    return !isRead || response.text().equals(key.name()) ? Outcome.SUCCEEDED : Outcome.INVALID;
  }

  private static Outcome failure(Key key, Response response) {
    boolean isUnchanged =
        key.kind() == Key.Kind.CONSISTENT && response.status() == 503 && response.asksForRetry();
    return isUnchanged ? Outcome.REJECTED : response.failure();
  }

  private HttpRequest.Builder request(Key key) {
    return request(key, "timeout=" + ConsistentClient.TIMEOUT_MILLIS);
  }

  /** The bucket has no feed and no queries, whose checks know only the other keys. */
  private HttpRequest.Builder request(Key key, String query) {
    String bucket = "/types/" + Buckets.type(key.kind()) + "/buckets/soak-patched";
    return nodes.request(node, bucket + "/keys/" + key.name() + "?" + query);
  }
}
