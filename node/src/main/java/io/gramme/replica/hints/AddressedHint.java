package io.gramme.replica.hints;

import io.gramme.replica.hints.HintRules.Recipient;
import io.gramme.storage.records.HintStore.Hint;

/**
 * A hint with its recipient.
 *
 * @param bytes the size by {@link HintRules#bytesOf}
 */
public record AddressedHint(HintPosition position, Hint hint, long bytes, Recipient to) {}
