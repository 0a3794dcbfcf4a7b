/**
 * The conversion of a stopped node's data directory from LevelDB to RocksDB.
 *
 * <p>Main types: {@link io.gramme.storage.convert.Conversion}, {@link
 * io.gramme.storage.convert.ConversionRemains}. Rule: a start finds the old or the new files of
 * each database, and both have the same entries.
 */
package io.gramme.storage.convert;
