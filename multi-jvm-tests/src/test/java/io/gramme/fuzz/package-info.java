/**
 * Random requests that no well-behaved client sends.
 *
 * <p>Main types: {@link io.gramme.fuzz.FuzzRun}, {@link io.gramme.fuzz.Mutation} for HTTP, {@link
 * io.gramme.fuzz.FrameMutation} for Protocol Buffers. Rule: a seed always gives the same sequence
 * of requests for each thread.
 */
package io.gramme.fuzz;
