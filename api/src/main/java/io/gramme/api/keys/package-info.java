/**
 * The rules for reads, writes and deletes of single keys that hold at both ports.
 *
 * <p>Main types: {@link io.gramme.api.keys.KeyChange}, {@link io.gramme.api.keys.ConsistentChange},
 * {@link io.gramme.api.keys.KeyRules}, {@link io.gramme.api.keys.RefusalText}. They return outcomes
 * and sentences, never the response of a protocol. A sentence has no line break.
 */
package io.gramme.api.keys;
