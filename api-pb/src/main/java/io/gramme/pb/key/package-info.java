/**
 * The messages that read, write and delete a key.
 *
 * <p>Main types: {@link io.gramme.pb.key.KeyReads}, {@link io.gramme.pb.key.KeyWrites}. They check
 * a whole message before they call the store, and copy a value at most once.
 */
package io.gramme.pb.key;
