/** Reads requests from bytes, and rejects those that are malformed or too large. */
package io.gramme.http.parser;
