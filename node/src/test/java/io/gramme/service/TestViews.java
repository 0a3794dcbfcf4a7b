package io.gramme.service;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.SteadyClock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Creates the {@link NodeView} of a node with the clock of the machine and without TLS. */
public final class TestViews {

  private static final long MAX_DRIFT_MILLIS = 10_000;

  private TestViews() {}

  public static NodeView create() {
    NodeView view = beforeFormat6();
    view.publishFormat6();
    return view;
  }

  /** The view of a node whose ring can still have members of version 0.6.0. */
  public static NodeView beforeFormat6() {
    var sources =
        new SteadyClock.Sources(
            System::currentTimeMillis, System::currentTimeMillis, OptionalLong::empty, List::of);
    var time = new SteadyClock(sources, new NoMemory(), MAX_DRIFT_MILLIS, MAX_DRIFT_MILLIS);
    return new NodeView(time, new HybridClock(time, MAX_DRIFT_MILLIS), Optional.empty());
  }

  private static final class NoMemory implements SteadyClock.Memory {

    @Override
    public OptionalLong passedMillis() {
      return OptionalLong.empty();
    }

    @Override
    public void remember(long millis) {}

    @Override
    public OptionalLong offsetMillis() {
      return OptionalLong.empty();
    }

    @Override
    public boolean isNew() {
      return true;
    }

    @Override
    public void store(long offsetMillis) {}
  }
}
