/**
 * One backup of all members: {@link io.gramme.service.backup.run.RingBackup}. The command line and
 * the nightly schedule both run it, each with its own {@link
 * io.gramme.service.backup.run.NodeLink}. It needs no running node in its process, and its calls
 * block.
 */
package io.gramme.service.backup.run;
