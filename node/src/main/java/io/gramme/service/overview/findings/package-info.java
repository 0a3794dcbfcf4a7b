/**
 * The state of all members in sentences for operators.
 *
 * <p>Main types: {@link io.gramme.service.overview.findings.ClusterState}, {@link
 * io.gramme.service.overview.findings.Headline}, {@link
 * io.gramme.service.overview.findings.Findings}. Rule of the package: results depend on arguments
 * only.
 */
package io.gramme.service.overview.findings;
