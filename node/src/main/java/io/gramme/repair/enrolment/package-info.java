/**
 * The enrolment of a replica that is new or has lost data: it takes over the promises and records
 * of the other replicas, and then begins to vote.
 *
 * <p>Main types: {@link io.gramme.repair.enrolment.Enrolments} (the worker, which decides which
 * partitions enrol) and {@link io.gramme.repair.enrolment.EnrolmentRound} (the enrolment of one).
 * Rule of the package: a replica does not vote before its round has ended.
 */
package io.gramme.repair.enrolment;
