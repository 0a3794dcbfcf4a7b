package io.gramme.simulation;

import io.gramme.causality.Events;
import io.gramme.datatypes.RandomUpdate;
import java.util.Optional;

/**
 * What the oracle knows about a write that a client has sent. No node receives it.
 *
 * @param seen exact set of writes that the client has read
 * @param update expected effect on a map
 */
record PendingWrite(boolean hasContext, Events seen, Optional<RandomUpdate> update) {}
