/**
 * The process: reads the configuration, runs one node with its ports for HTTP, Protocol Buffers and
 * Redis, and ends with the node.
 *
 * <p>Main types: {@link io.gramme.process.NodeProgram}, {@link io.gramme.process.FrontEnd}. Rule:
 * if the start fails, one sentence states what to change.
 */
package io.gramme.process;
