/**
 * Random requests that no well-behaved client sends.
 *
 * <p>Main types: {@link io.gramme.bench.fuzz.FuzzRun}, {@link io.gramme.bench.fuzz.Mutation} for
 * HTTP, {@link io.gramme.bench.fuzz.FrameMutation} for Protocol Buffers. Rule: a seed always gives
 * the same sequence of requests for each thread.
 */
package io.gramme.bench.fuzz;
