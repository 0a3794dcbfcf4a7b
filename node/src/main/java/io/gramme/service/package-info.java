/**
 * The services of a node for its front ends, with futures instead of actors.
 *
 * <p>Main types: {@link io.gramme.service.data.KeyValue}, {@link io.gramme.service.data.Buckets},
 * {@link io.gramme.service.status.Admin}. Rule of the package: only these types use Pekko's ask
 * pattern.
 */
package io.gramme.service;
