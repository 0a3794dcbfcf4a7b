/**
 * The result of staged membership changes, and the problems that they would cause.
 *
 * <p>Main types: {@link io.gramme.core.ring.plan.MembershipPlan}, {@link
 * io.gramme.core.ring.plan.PlanChecks}. Rule: a plan changes nothing.
 */
package io.gramme.core.ring.plan;
