/**
 * The way of a frame to its handler. {@link io.gramme.pb.route.CodeTable} is the only list of
 * handlers. An {@link io.gramme.pb.route.Exchange} applies limits, access check and metrics to each
 * of them, so that no handler can omit one.
 */
package io.gramme.pb.route;
