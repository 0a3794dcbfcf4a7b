/** The port for Riak's Protocol Buffers clients. */
package io.gramme.pb;
