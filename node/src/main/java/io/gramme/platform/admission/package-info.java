/**
 * Admission control: background work asks for slices of the node's time. It receives fewer slices
 * while client requests are slow (Dynamo, DeCandia et al. 2007, section 6.5).
 *
 * <p>Main types: {@link io.gramme.platform.admission.Admission}, the actor that grants slices, and
 * {@link io.gramme.platform.admission.SlicePlan}, which determines their number. Rule of the
 * package: background work never falls below its minimum rate, because replicas must converge.
 */
package io.gramme.platform.admission;
