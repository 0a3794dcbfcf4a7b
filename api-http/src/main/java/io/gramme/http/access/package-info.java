/**
 * Access control over HTTP: who may send a request, and the audit log.
 *
 * <p>Main types: {@link io.gramme.api.access.AccessCheck}, {@link io.gramme.api.access.AuditLog}.
 * Rule: a request without what its route needs is rejected, before its body is read and before
 * anything is looked up.
 */
package io.gramme.http.access;
