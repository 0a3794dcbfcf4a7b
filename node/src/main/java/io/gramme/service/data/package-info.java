/** Reads and writes of keys and of bucket properties, as futures. */
package io.gramme.service.data;
