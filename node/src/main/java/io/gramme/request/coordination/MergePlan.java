package io.gramme.request.coordination;

import io.gramme.core.causality.Siblings;

/**
 * A write that creates no version: the primaries of a key merge versions that follow from a read.
 *
 * @param write the replicas, counts and durability of an ordinary write of the key
 * @param untilMillis the deadline for the replicas, in milliseconds since 1970. It counts from
 *     before the read, so that the versions cannot arrive after a later delete is reaped
 */
public record MergePlan(WritePlan write, Siblings versions, long untilMillis) {}
