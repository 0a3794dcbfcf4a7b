/**
 * The metadata of a value as bytes, and the attributes that store them.
 *
 * <p>Main types: {@link io.gramme.api.metadata.Metadata}, {@link
 * io.gramme.api.metadata.EscapedEntry}. An attribute that earlier versions send as a header is
 * always a valid header. Everything else is escaped, and they ignore it.
 */
package io.gramme.api.metadata;
