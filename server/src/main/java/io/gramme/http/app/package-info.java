/**
 * The log classes of {@code io.gramme.process}. Operators keep the {@code logback.xml} that names
 * them.
 *
 * <p>Rule: no class joins or leaves this package.
 */
package io.gramme.http.app;
