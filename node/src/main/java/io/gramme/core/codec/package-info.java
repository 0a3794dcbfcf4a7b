/**
 * Writes and reads the primitive values of all disk and wire formats.
 *
 * <p>Main types: {@link io.gramme.core.codec.ByteWriter}, {@link io.gramme.core.codec.ByteReader}.
 * No format depends on the byte order of a buffer. No input makes a reader read beyond its end or
 * allocate more memory than the input has bytes.
 */
package io.gramme.core.codec;
