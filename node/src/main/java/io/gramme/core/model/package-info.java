/**
 * Keys, values, node ids and partitions. These types depend on no other package.
 *
 * <p>Main types: {@link io.gramme.core.model.Key}, {@link io.gramme.core.model.Value}, {@link
 * io.gramme.core.model.NodeId}. Their constructors reject invalid values.
 */
package io.gramme.core.model;
