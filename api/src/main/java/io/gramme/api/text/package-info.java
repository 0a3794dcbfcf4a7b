/**
 * The texts that describe a stored value.
 *
 * <p>Main types: {@link io.gramme.api.text.Tag}, {@link io.gramme.api.text.HeaderText}. Rule: each
 * text is the same on all nodes, ports and versions.
 */
package io.gramme.api.text;
