package io.gramme.http.route;

import io.gramme.api.limits.Limits;
import java.util.function.Function;
import java.util.function.Supplier;

/** The resources for the current limits, which an operator can change. Thread-safe. */
public final class CurrentResources implements Supplier<Resources> {

  private record Latest(Limits limits, Resources resources) {}

  private final Supplier<Limits> limits;
  private final Function<Limits, Resources> create;
  private volatile Latest latest;

  /**
   * @param limits the current limits
   * @param create creates the resources for other limits
   */
  public CurrentResources(Supplier<Limits> limits, Function<Limits, Resources> create) {
    this.limits = limits;
    this.create = create;
    Limits first = limits.get();
    latest = new Latest(first, create.apply(first));
  }

  @Override
  public Resources get() {
    Latest known = latest;
    Limits now = limits.get();
    if (known.limits() == now) return known.resources();
    Latest next = new Latest(now, create.apply(now));
    latest = next;
    return next.resources();
  }
}
