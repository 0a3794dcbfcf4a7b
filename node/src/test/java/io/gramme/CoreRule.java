package io.gramme;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Slow properties of a rule that the first tier must check too. They run there with a tenth of
 * their tries, and in the fixed part of CI with all.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("cluster")
@Tag("core-rule")
@AddLifecycleHook(value = CoreRule.FewerTries.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
public @interface CoreRule {

  /** Reduces the tries in the first tier. */
  final class FewerTries implements AroundPropertyHook {

    private static final int DEFAULT_TRIES = 1_000;

    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      if ("first".equals(System.getProperty("test.part"))) {
        int tries = context.attributes().tries().orElse(DEFAULT_TRIES);
        context.attributes().setTries(Math.max(1, tries / 10));
      }
      return property.execute();
    }
  }
}
