package io.gramme.request.coordination.running;

/** Runs one request after the other on a host. Not thread-safe. */
public final class RequestRunner {

  private final RequestHost host;
  private long request;

  /** Null between requests, so that nothing of an ended request stays in memory. */
  private Coordinator coordinator;

  public RequestRunner(RequestHost host) {
    this.host = host;
  }

  /** Processes an event. Late events of an ended request have no effect. */
  public void on(RequestEvent event) {
    if (event instanceof RequestEvent.Begin begin) {
      request = begin.request();
      coordinator = begin.coordinator().apply(host);
      coordinator.begin();
    } else if (coordinator != null && event instanceof RequestEvent.Input input) {
      input.applyTo(coordinator);
    }
    if (coordinator == null || !coordinator.isFinished()) return;
    coordinator.end();
    coordinator = null;
    host.end(request);
  }
}
