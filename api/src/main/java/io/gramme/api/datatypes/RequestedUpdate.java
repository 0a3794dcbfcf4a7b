package io.gramme.api.datatypes;

import io.gramme.core.causality.Context;
import io.gramme.core.datatypes.Operation;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.WriteOptions;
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
