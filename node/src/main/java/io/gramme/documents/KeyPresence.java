package io.gramme.documents;

/** Whether the ring stores a key in a type or bucket: {@code GET /admin/restore/keys}. */
public record KeyPresence(boolean hasKeys) {}
