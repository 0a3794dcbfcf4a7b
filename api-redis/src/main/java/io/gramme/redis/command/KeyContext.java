package io.gramme.redis.command;

import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Lifetime;
import io.gramme.core.patch.ChangeTime;
import java.util.Set;

/**
 * All that a command needs beside its words and the value.
 *
 * @param key the name of the only key that it may use
 * @param permissions those of the sender on the bucket
 * @param lifetime that of a key that is created or replaced without one; not {@link
 *     Lifetime#DEFAULT}
 * @param maxValueBytes the size of a string, or of a whole hash or set
 */
public record KeyContext(
    Blob key, ChangeTime time, Set<Permission> permissions, Lifetime lifetime, int maxValueBytes) {}
