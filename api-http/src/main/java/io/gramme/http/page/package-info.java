/**
 * The page for operators and developers. Its scripts read everything that they show from the other
 * routes.
 *
 * <p>Main type: {@link io.gramme.http.page.OperatorsPage}. Rule: the page only reads, and loads
 * nothing from another host.
 */
package io.gramme.http.page;
