/**
 * The fields that many messages have: names, contexts, quorums and the texts of errors.
 *
 * <p>Main types: {@link io.gramme.pb.field.Names}, {@link io.gramme.pb.field.Options}, {@link
 * io.gramme.pb.field.ErrorText}. An invalid field throws a {@link
 * io.gramme.pb.field.RejectedException} before the request has any effect.
 */
package io.gramme.pb.field;
