package io.gramme.api.access;

import java.net.InetAddress;
import java.util.Optional;

/**
 * Identifies the sender of a request.
 *
 * @param address the address of the connection, which can be that of a proxy
 * @param isEncrypted whether the request is protected on the network
 * @param certificate the identity in the valid certificate of the client, for example {@code
 *     gramme:node:n1}; empty if the client has none
 */
public record Peer(InetAddress address, boolean isEncrypted, Optional<String> certificate) {}
