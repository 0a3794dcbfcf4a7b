/**
 * What the catalogs have in common that all nodes store.
 *
 * <p>Main types: {@link io.gramme.cluster.catalog.CatalogKeeper}, {@link
 * io.gramme.cluster.catalog.CatalogRules}. Rule: this package knows no entry; a catalog defines its
 * entries and messages.
 */
package io.gramme.cluster.catalog;
