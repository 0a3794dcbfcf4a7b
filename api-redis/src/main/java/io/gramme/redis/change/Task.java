package io.gramme.redis.change;

import io.gramme.cluster.access.Permission;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.redis.command.KeyCommands;
import io.gramme.redis.command.RefusedCommand;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Commands for one key that take effect together: one command, or the key's share of a block.
 *
 * @param permissions those of the sender on the bucket
 */
public record Task(List<Command> commands, Set<Permission> permissions) {

  /** The permissions that a task can need. The position of each is its bit in a change. */
  public static final List<Permission> PERMISSIONS =
      List.of(Permission.GET, Permission.PUT, Permission.DELETE);

  /**
   * What a task returns.
   *
   * @param replies that of each command, or one error for all
   * @param callNeeds the permissions that the calls of its scripts have needed, granted or not
   * @param refused its refused commands and calls. Their replies no longer show that
   */
  public record Result(
      List<Reply> replies, Set<Permission> callNeeds, List<RefusedCommand> refused) {

    /** The result of a task that has not run, or whose replies are lost. */
    public static Result failed(Reply error) {
      return new Result(List.of(error), Set.of(), List.of());
    }
  }

  public Task {
    commands = List.copyOf(commands);
  }

  /** Whether a command may change the key. */
  public boolean canWrite() {
    for (Command command : commands) if (KeyCommands.canWrite(command)) return true;
    return false;
  }

  /** The memory of the commands, which is more than their size in a change. */
  public long bytes() {
    long bytes = 0;
    for (Command command : commands) bytes += command.memoryBytes();
    return bytes;
  }

  void writeTo(ByteWriter out) {
    out.writeByte(bitsOf(permissions))
        .writeList(commands, it -> out.writeList(it.words(), out::writeBlob));
  }

  static Task readFrom(ByteReader in) {
    Set<Permission> permissions = permissionsIn(in.readByte());
    return new Task(in.readList(it -> new Command(it.readList(ByteReader::readBlob))), permissions);
  }

  static int bitsOf(Set<Permission> permissions) {
    int bits = 0;
    for (int i = 0; i < PERMISSIONS.size(); i++)
      if (permissions.contains(PERMISSIONS.get(i))) bits |= 1 << i;
    return bits;
  }

  static Set<Permission> permissionsIn(int bits) {
    Set<Permission> permissions = EnumSet.noneOf(Permission.class);
    for (int i = 0; i < PERMISSIONS.size(); i++)
      if ((bits & (1 << i)) != 0) permissions.add(PERMISSIONS.get(i));
    return permissions;
  }
}
