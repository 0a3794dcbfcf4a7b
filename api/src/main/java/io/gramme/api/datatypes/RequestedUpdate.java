package io.gramme.api.datatypes;

import io.gramme.causality.Context;
import io.gramme.coordination.ReadOptions;
import io.gramme.coordination.WriteOptions;
import io.gramme.datatypes.Operation;
import java.util.Optional;

/**
 * An update of a convergent data type, as a client has sent it.
 *
 * @param seen what the client has read; {@link Context#NONE} for a generated key. If it is empty, a
 *     remove concerns what the node reads before it
 * @param returnsValue whether the outcome contains the new value
 * @param reading the options of the reads before and after the update
 */
public record RequestedUpdate(
    Operation operation,
    Optional<Context> seen,
    boolean returnsValue,
    ReadOptions reading,
    WriteOptions writing) {}
