package io.gramme.request.coordination;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The events of one request as this node observes them, for a client that requests an explanation.
 * Other requests use {@link #NONE}, which records nothing.
 *
 * <p>Thread-safe: the request's actor writes it, and the HTTP thread reads it. It holds at most
 * {@link #MAX_EVENTS} events and counts the others.
 */
public final class Trace {

  /** The maximum number of recorded events. */
  public static final int MAX_EVENTS = 200;

  /** The trace of a request without an explanation. */
  public static final Trace NONE = new Trace(false);

  /**
   * An event of the request.
   *
   * @param nanos time since the request arrived
   * @param type kind of event, as clients receive it: lower case, with underscores
   * @param node node that the event concerns
   * @param detail explanation; may be empty
   */
  public record Event(long nanos, String type, NodeId node, String detail) {}

  private final boolean isOn;
  private final long beganNanos = System.nanoTime();
  private final List<Event> events = new ArrayList<>();
  private final CompletableFuture<Trace> ended = new CompletableFuture<>();
  private int omitted;

  private Trace(boolean isOn) {
    this.isOn = isOn;
  }

  /** A trace of a request that arrives now. */
  public static Trace begin() {
    return new Trace(true);
  }

  /** Whether events are recorded. Check it before costly preparations. */
  public boolean isOn() {
    return isOn;
  }

  /** Records an event that happens now. */
  public void note(String type, NodeId node, String detail) {
    if (!isOn) return;
    Event event = new Event(System.nanoTime() - beganNanos, type, node, detail);
    synchronized (events) {
      if (events.size() < MAX_EVENTS) events.add(event);
      else omitted++;
    }
  }

  /** The recorded events in order. */
  public List<Event> events() {
    synchronized (events) {
      return List.copyOf(events);
    }
  }

  /** The number of events beyond the limit. */
  public int omitted() {
    synchronized (events) {
      return omitted;
    }
  }

  /**
   * Marks the request as complete. For a forwarded write, this node does not see the events of the
   * coordinator.
   */
  public void end() {
    if (isOn) ended.complete(this);
  }

  /** Completes when the request ends; never if it was lost. */
  public CompletionStage<Trace> whenEnded() {
    return ended;
  }
}
