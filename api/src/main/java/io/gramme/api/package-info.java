/** What the HTTP port and the Protocol Buffers port share, so that no rule exists twice. */
package io.gramme.api;
