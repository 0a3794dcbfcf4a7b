/**
 * The decision whether a request is permitted, and the audit log.
 *
 * <p>Main types: {@link io.gramme.api.access.AccessCheck}, {@link io.gramme.api.access.AuditLog}.
 * Rule: a port describes a request as an {@link io.gramme.api.access.Attempt}, and decides nothing
 * itself.
 */
package io.gramme.api.access;
