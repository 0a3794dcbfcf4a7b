/**
 * The metrics of a node over HTTP: {@code /metrics}, and the outcomes of responses.
 *
 * <p>Main types: {@link io.gramme.http.metrics.MetricsResource}, {@link
 * io.gramme.http.metrics.MeasuredRequest}. Rule: the status of a response decides its outcome.
 */
package io.gramme.http.metrics;
