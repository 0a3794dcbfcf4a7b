package io.gramme.client;

import java.util.List;
import org.apache.hc.core5.http.Header;

/**
 * A value as a write sends it.
 *
 * @param body the bytes from the codec
 * @param indexHeaders the index entries
 * @param keptHeaders see {@link KeptHeaders}; empty unless the write is that of an update
 */
record EncodedWrite(byte[] body, List<Header> indexHeaders, List<Header> keptHeaders) {}
