/**
 * The drill: seeded sequences of the manual's steps, with the real commands, against a model.
 *
 * <p>A {@link io.gramme.drill.Run} performs steps of each {@link io.gramme.drill.Kind} in a {@link
 * io.gramme.drill.World}, and an {@link io.gramme.drill.Audit} follows each. The {@link
 * io.gramme.drill.Model} and its checks use no code of the product.
 */
package io.gramme.drill;
