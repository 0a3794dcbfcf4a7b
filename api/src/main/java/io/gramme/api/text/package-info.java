/**
 * The texts that describe a stored value.
 *
 * <p>Main type: {@link io.gramme.api.text.WarningText}. Rule: each text is the same on all nodes,
 * ports and versions.
 */
package io.gramme.api.text;
