/**
 * Backup and restore of a data directory.
 *
 * <p>Main types: {@link io.gramme.service.backup.files.NodeBackup}, {@link
 * io.gramme.service.backup.files.BackupRestore}, {@link io.gramme.service.backup.files.BackupSet}.
 * Rule: a backup is complete when its manifest exists.
 */
package io.gramme.service.backup.files;
