/** What a node reports about itself, its ring and its background work. */
package io.gramme.service.status;
