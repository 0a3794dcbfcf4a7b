/**
 * The rules for properties and lists that both ports apply.
 *
 * <p>Main types: {@link io.gramme.api.buckets.PropertyChanges}, {@link
 * io.gramme.api.buckets.NamePages}, {@link io.gramme.api.buckets.WholeList}. Rule: they return
 * outcomes, and each port turns these into its responses.
 */
package io.gramme.api.buckets;
