/** Records and hints in the database, with their keys, indexes and trees. */
package io.gramme.storage.records;
