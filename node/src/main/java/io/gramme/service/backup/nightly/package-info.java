/**
 * The schedule of backups. {@link io.gramme.service.backup.nightly.NightlyRound} decides when this
 * node backs up the ring, and {@link io.gramme.service.backup.nightly.NightlyBackups} does it. The
 * schedule stores nothing: the backups themselves show whether a night is done.
 */
package io.gramme.service.backup.nightly;
