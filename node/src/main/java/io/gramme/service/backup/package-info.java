/** Backups of this node, and the import of records from a backup. */
package io.gramme.service.backup;
