package io.gramme.reactor;

/**
 * A command that its actor performs in microseconds, unless it waits for the disk. Only such a
 * command lets an actor of {@link VnodeExecutor} run on the threads of the {@link Reactor}.
 */
public interface ShortCommand {}
