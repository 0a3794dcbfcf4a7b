/**
 * Backup and restore of a data directory.
 *
 * <p>Main types: {@link io.gramme.storage.backup.NodeBackup}, {@link
 * io.gramme.storage.backup.BackupRestore}, {@link io.gramme.storage.backup.BackupSet}. Rule: a
 * backup is complete when its manifest exists.
 */
package io.gramme.storage.backup;
