package io.gramme.redis.keys;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.redis.change.Task;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.script.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * The scripts that clients can name by their digests: the last ones in the memory of this node, and
 * those of {@code SCRIPT LOAD} in a bucket, because the connections of one pool end at different
 * nodes. Thread-safe.
 */
public final class ScriptTexts {

  static final int MAX_IN_MEMORY = 1_000;

  private static final Bucket BUCKET = new Bucket(Database.TYPE, Blob.utf8("scripts"));
  private static final Duration LIFETIME = Duration.ofDays(1);
  private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{40}");

  /** Clients need no grant on the bucket: they can write a text only under its digest. */
  private static final Set<Permission> PERMISSIONS = Set.of(Permission.GET, Permission.PUT);

  private final Cache<String, Script> recent =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(MAX_IN_MEMORY).build();

  /** The script with a digest, if it is in memory. */
  public Optional<Script> inMemory(String digest) {
    return Optional.ofNullable(recent.getIfPresent(digest));
  }

  /** Keeps a script in memory, or returns why it does not compile. */
  public Optional<Reply.Failure> keep(Script script) {
    String digest = script.digest();
    if (inMemory(digest).filter(script::equals).isPresent()) return Optional.empty();
    Optional<Reply.Failure> problem = script.problem();
    if (problem.isEmpty()) recent.put(digest, script);
    return problem;
  }

  /** Keeps a script, and stores it for all nodes. The reply is its digest, or an error. */
  public CompletionStage<Reply> load(Script script, Database database) {
    Optional<Reply.Failure> problem = keep(script);
    if (problem.isPresent()) return CompletableFuture.completedFuture(problem.get());
    Blob digest = Blob.utf8(script.digest());
    Blob seconds = Blob.utf8(Long.toString(LIFETIME.toSeconds()));
    return run(new Command(List.of(Blob.utf8("setex"), digest, seconds, script.text())), database)
        .thenApply(reply -> reply instanceof Reply.Failure ? reply : new Reply.Bulk(digest));
  }

  /**
   * The script with a digest, from memory or from the bucket. It is also empty if the bucket does
   * not respond, because a client can then continue with the text.
   */
  public CompletionStage<Optional<Script>> find(String digest, Database database) {
    Optional<Script> known = inMemory(digest);
    if (known.isPresent() || !DIGEST.matcher(digest).matches())
      return CompletableFuture.completedFuture(known);
    return run(Command.of("get", digest), database).thenApply(reply -> verified(digest, reply));
  }

  /** Other ports can write any text to the bucket, which would run with the caller's grants. */
  private Optional<Script> verified(String digest, Reply stored) {
    if (!(stored instanceof Reply.Bulk text)) return Optional.empty();
    Script script = new Script(text.bytes());
    boolean isValid = script.digest().equals(digest) && keep(script).isEmpty();
    return isValid ? Optional.of(script) : Optional.empty();
  }

  private static CompletionStage<Reply> run(Command command, Database database) {
    return database
        .queues()
        .run(
            new Key(BUCKET, command.word(1)),
            new Task(List.of(command), PERMISSIONS),
            database.client())
        .thenApply(result -> result.replies().get(0));
  }
}
