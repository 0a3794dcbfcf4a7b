/**
 * Scripts for one key, with an interpreter for a part of Lua 5.1.
 *
 * <p>Main types: {@link io.gramme.redis.script.Eval}, {@link io.gramme.redis.script.Script}. Rule:
 * a run is a pure function, and counts each step, level and byte before it uses them.
 */
package io.gramme.redis.script;
