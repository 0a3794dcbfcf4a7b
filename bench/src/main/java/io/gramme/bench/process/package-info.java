/** The CPU time and memory of processes of this machine. */
package io.gramme.bench.process;
