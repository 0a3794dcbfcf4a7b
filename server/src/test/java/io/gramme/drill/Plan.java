package io.gramme.drill;

import java.util.List;
import java.util.Optional;

/** The source of a run's steps. */
interface Plan {

  /** The next step in this world; empty at the end. */
  Optional<Step> next(World world, List<Step> done);

  /** The plan that repeats given steps. */
  static Plan of(List<Step> steps) {
    return (world, done) -> steps.stream().skip(done.size()).findFirst();
  }
}
