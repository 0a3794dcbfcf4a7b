/** The programs that {@code packaging/test-chart} runs beside its Kubernetes. */
package io.gramme.chart;
