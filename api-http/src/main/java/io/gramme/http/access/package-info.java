/**
 * Access control over HTTP: it describes requests for the check and the audit log of both ports.
 *
 * <p>Main types: {@link io.gramme.http.access.RequestCheck}, {@link
 * io.gramme.http.access.RequestAudit}. Rule: a request without what its route needs is rejected,
 * before its body is read and before anything is looked up.
 */
package io.gramme.http.access;
