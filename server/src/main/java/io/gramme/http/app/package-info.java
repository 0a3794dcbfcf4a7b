/**
 * The classes of {@code io.gramme.process} whose released names stand in the files of operators:
 * {@link io.gramme.http.app.Main}, and those of {@code logback.xml}.
 *
 * <p>Rule: no class joins or leaves this package.
 */
package io.gramme.http.app;
