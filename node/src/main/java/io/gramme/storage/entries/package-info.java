/** The kinds of entries in the database, their checksums, and their ranges. */
package io.gramme.storage.entries;
