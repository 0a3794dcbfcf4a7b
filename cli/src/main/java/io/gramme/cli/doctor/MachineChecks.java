package io.gramme.cli.doctor;

import io.gramme.cli.terminal.Quantity;
import io.gramme.config.MemoryBudget;
import io.gramme.config.MemoryPlan;
import io.gramme.config.NodeSettings;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The checks of the machine for {@code gramme doctor}.
 *
 * @param machine the machine
 * @param heapBytes the maximum heap of the node
 */
record MachineChecks(Machine machine, long heapBytes) {

  private static final long MIN_FILES = 65_536;
  private static final long MIN_THREADS = 4_096;
  private static final long MIN_FREE_BYTES = 10_000_000_000L;
  private static final int MIN_FREE_DIVISOR = 10;

  /**
   * The disk of a data directory.
   *
   * @param type the type of the file system, for example {@code ext4}
   * @param isWritable whether this user can create files there
   */
  record Disk(long freeBytes, long sizeBytes, String type, boolean isWritable) {

    /** Returns the disk of a folder, which need not exist yet. */
    static Disk of(Path folder) throws IOException {
      Path existing = folder.toAbsolutePath();
      while (!Files.exists(existing)) existing = existing.getParent();
      FileStore store = Files.getFileStore(existing);
      return new Disk(
          store.getUsableSpace(),
          store.getTotalSpace(),
          store.type(),
          Files.isDirectory(existing) && Files.isWritable(existing));
    }

    private boolean isTemporary() {
      return type.matches("tmpfs|ramfs");
    }

    private boolean isRemote() {
      return type.matches("(nfs|cifs|smb|afs|ceph|9p|fuse[.]sshfs).*");
    }
  }

  List<Diagnosis> limits() {
    return List.of(
        limit("open files", "Max open files", MIN_FILES, "ulimit -n 65536 (LimitNOFILE=65536)"),
        limit("threads", "Max processes", MIN_THREADS, "ulimit -u 4096 (LimitNPROC=4096)"));
  }

  private Diagnosis limit(String check, String name, long min, String command) {
    OptionalLong limit = machine.limit(name);
    if (limit.isEmpty()) return Diagnosis.good(check, "The system reports no limit.");
    String text = limit.getAsLong() == Long.MAX_VALUE ? "no limit" : "limit " + limit.getAsLong();
    return Diagnosis.of(
        check, text, limit.getAsLong() < min, "Raise the limit, then restart the node: " + command);
  }

  /** Checks the disk of the data directory. */
  Diagnosis disk(Path folder) {
    try {
      return disk(folder, Disk.of(folder));
    } catch (IOException e) {
      return new Diagnosis("disk", e.toString(), "Check the disk of " + folder + ".");
    }
  }

  Diagnosis disk(Path folder, Disk disk) {
    String free = new Quantity(disk.freeBytes()).bytes() + " free on " + disk.type();
    if (!disk.isWritable())
      return new Diagnosis(
          "disk",
          "This user cannot write to " + folder + ".",
          "Run the command as the user of the node, or change the owner: chown -R USER " + folder);
    if (disk.isTemporary() || disk.isRemote())
      return new Diagnosis(
          "disk",
          folder + " is on " + disk.type() + (disk.isTemporary() ? ", in memory." : ", remote."),
          "Set gramme.data-dir to a local disk.");
    boolean isFull =
        disk.freeBytes() < MIN_FREE_BYTES || disk.freeBytes() < disk.sizeBytes() / MIN_FREE_DIVISOR;
    return Diagnosis.of("disk", free, isFull, "Free disk space, or use a larger disk.");
  }

  /** Checks the division of the memory, if the settings are valid, and the swap space. */
  List<Diagnosis> memory(Optional<NodeSettings> settings) {
    return Stream.concat(settings.map(it -> memory(it.memory())).stream(), Stream.of(swap()))
        .toList();
  }

  private Diagnosis memory(MemoryBudget budget) {
    MemoryPlan plan = budget.plan(heapBytes);
    return plan.warning()
        .map(warning -> new Diagnosis("memory", plan.summary(), warning + "."))
        .orElseGet(() ->
            Diagnosis.of(
                "memory",
                plan.summary(),
                heapBytes > budget.limits().memoryBytes() / 2,
                "The page cache has too little room. Remove -Xmx from jvm.options."));
  }

  private Diagnosis swap() {
    long bytes = machine.swapBytes();
    return Diagnosis.of(
        "swap",
        new Quantity(bytes).bytes() + " in use",
        bytes > 0,
        "Requests wait for swapped memory. Turn it off: swapoff -a");
  }

  Diagnosis hugePages() {
    String mode = machine.hugePages().orElse("not supported");
    return Diagnosis.of(
        "huge pages",
        mode,
        mode.equals("never"),
        "Requests need up to 25% more CPU. As root: echo madvise"
            + " >/sys/kernel/mm/transparent_hugepage/enabled");
  }

  Diagnosis timeService() {
    if (machine.isContainer())
      return Diagnosis.good("time service", "The host of this container sets the clock.");
    Optional<String> service = machine.timeService();
    return Diagnosis.of(
        "time service",
        service.map(name -> name + " runs").orElse("none runs"),
        service.isEmpty(),
        "Install one: apt install chrony");
  }
}
