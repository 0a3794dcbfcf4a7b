/**
 * What the handlers of all message codes share: each receives a message and its {@link
 * io.gramme.pb.exchange.Call}, and returns a {@link io.gramme.pb.exchange.Reply}. Nothing here uses
 * a socket or an actor.
 */
package io.gramme.pb.exchange;
