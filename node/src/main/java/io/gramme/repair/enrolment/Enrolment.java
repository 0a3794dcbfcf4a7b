package io.gramme.repair.enrolment;

import io.gramme.core.ring.RingId;

/**
 * One attempt of a replica to enrol, with the conditions under which it holds.
 *
 * @param number of the attempt on this node; its requests and their responses have it
 * @param ring the ring version at its beginning
 * @param stamp the ring stamp of the partition at its beginning
 * @param lossCount the number of times that the replica had lost records or promises by then
 */
record Enrolment(long number, int partition, RingId ring, long stamp, long lossCount) {}
