package io.gramme.documents.overview;

import java.util.Optional;

/**
 * The settings of a member for nightly backups.
 *
 * @param at the time of day in UTC, such as {@code 02:30}
 * @param keep the number of complete runs that stay
 * @param error the reason why the last run that the member has started is incomplete; empty after a
 *     complete run
 */
public record BackupSchedule(String at, int keep, Optional<String> error) {}
