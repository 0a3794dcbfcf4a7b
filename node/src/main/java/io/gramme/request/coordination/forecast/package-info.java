/**
 * Predicts whether reads and writes succeed while some nodes fail.
 *
 * <p>Main types: {@link io.gramme.request.coordination.forecast.Forecast}, {@link
 * io.gramme.request.coordination.forecast.NodeConditions}. Rule: a forecast runs the rounds of real
 * requests, and sends no message.
 */
package io.gramme.request.coordination.forecast;
