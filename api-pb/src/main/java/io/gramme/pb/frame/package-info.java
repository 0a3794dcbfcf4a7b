/**
 * The frames of Riak's Protocol Buffers interface: a length of 4 bytes, a code of 1 byte, and a
 * message. {@link io.gramme.pb.frame.FrameReader} reads them, and {@link io.gramme.pb.frame.Frame}
 * writes one. {@link io.gramme.pb.frame.Code} is the only list of codes. Nothing here performs
 * input or output.
 */
package io.gramme.pb.frame;
