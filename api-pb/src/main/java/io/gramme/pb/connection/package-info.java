/**
 * The connections of the Protocol Buffers port. A {@link io.gramme.pb.connection.PbConversation}
 * has at most one request at a time, and nothing blocks its thread.
 */
package io.gramme.pb.connection;
