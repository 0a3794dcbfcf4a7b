package io.gramme.documents;

import java.util.List;

/**
 * {@code GET /admin/security/ca}: the CAs that a node trusts, and that its clients need.
 *
 * @param pem the content of {@code ca.pem}
 * @param fingerprints the SHA-256 of each certificate, as browsers show it
 */
public record TrustedAuthorities(String pem, List<String> fingerprints) {}
