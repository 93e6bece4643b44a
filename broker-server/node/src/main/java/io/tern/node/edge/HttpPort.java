package io.tern.node.edge;

import io.tern.node.connections.ConnectionRoom;
import io.tern.node.tls.PortTls;
import org.jspecify.annotations.Nullable;

/**
 * What {@link HttpDoor} knows of a port.
 *
 * @param tls null for plain text
 */
public record HttpPort(ConnectionRoom room, @Nullable PortTls tls) {}
