package io.gramme.recipes;

import io.gramme.client.UnavailableException;
import java.util.function.Supplier;

/** Repeats a step that is safe to repeat. The client sends each attempt to a node that works. */
interface Retry {

  static <T> T thrice(Supplier<T> step) {
    for (int attempt = 1; ; attempt++) {
      try {
        return step.get();
      } catch (UnavailableException e) {
        if (attempt == 3) throw e;
      }
    }
  }
}
