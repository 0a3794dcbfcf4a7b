// Gives a node the faults of a machine, as a preloaded library; see io.gramme.soak.Machine. It concerns only a process
// with -Dconfig.file, and uses these files beside that configuration, if they exist:
//
//   boot-id       replaces the kernel's
//   syncs         receives a line for each sync of a database's log: "synced" or "failed", the length, and the path
//   stall         no sync of such a log begins
//   fail-NAME     the next sync of a log in data/NAME fails with EIO, and deletes this file; NAME is db, hints or journal
//
// With GRAMME_SYNC_MICROS in the environment, each sync of any file takes that much longer.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static const char OPTION[] = "-Dconfig.file=";
static char folder[PATH_MAX / 2];
static int delay_micros;

__attribute__((constructor)) static void find_folder(int count, char **words) {
  for (int i = 1; i < count; i++) {
    if (strncmp(words[i], OPTION, strlen(OPTION)) != 0 || !strchr(words[i], '/')) continue;
    snprintf(folder, sizeof folder, "%s", words[i] + strlen(OPTION));
    *strrchr(folder, '/') = 0;
    if (getenv("GRAMME_SYNC_MICROS")) delay_micros = atoi(getenv("GRAMME_SYNC_MICROS"));
  }
}

static const char *beside(char *path, const char *name) {
  snprintf(path, PATH_MAX, "%s/%s", folder, name);
  return path;
}

static bool exists(const char *name) {
  char path[PATH_MAX];
  return *folder && access(beside(path, name), F_OK) == 0;
}

// Only one thread deletes the file.
static bool consume(const char *name) {
  char path[PATH_MAX];
  return *folder && unlink(beside(path, name)) == 0;
}

static void note(const char *outcome, long long bytes, const char *log) {
  char path[PATH_MAX], line[PATH_MAX + 64];
  int syncs = open(beside(path, "syncs"), O_WRONLY | O_APPEND | O_CLOEXEC);
  if (syncs < 0) return;
  int length = snprintf(line, sizeof line, "%s %lld %s\n", outcome, bytes, log);
  if (write(syncs, line, length) != length) abort();
  close(syncs);
}

static int sync_file(long call, int fd) {
  char entry[32], file[PATH_MAX] = {0};
  struct stat before;
  if (delay_micros > 0) usleep(delay_micros);
  snprintf(entry, sizeof entry, "/proc/self/fd/%d", fd);
  if (!*folder || readlink(entry, file, sizeof file - 1) < 0 || fnmatch("*/db/*[0-9].log", file, 0) != 0)
    return syscall(call, fd);
  while (exists("stall")) usleep(2000);
  if (fstat(fd, &before) != 0) return -1;
  if (consume(strstr(file, "/hints/db/") ? "fail-hints" : "fail-db")) {
    note("failed", before.st_size, file);
    errno = EIO;
    return -1;
  }
  if (syscall(call, fd) != 0) return -1;
  note("synced", before.st_size, file);
  return 0;
}

int fsync(int fd) { return sync_file(SYS_fsync, fd); }
int fdatasync(int fd) { return sync_file(SYS_fdatasync, fd); }

// Beside RocksDB, only the journal writes through mapped memory.
int msync(void *address, size_t bytes, int flags) {
  if (delay_micros > 0) usleep(delay_micros);
  if (!consume("fail-journal")) return syscall(SYS_msync, address, bytes, flags);
  errno = EIO;
  return -1;
}

int open64(const char *name, int flags, ...) {
  char path[PATH_MAX];
  va_list rest;
  va_start(rest, flags);
  int mode = va_arg(rest, int);
  va_end(rest);
  if (strcmp(name, "/proc/sys/kernel/random/boot_id") == 0 && exists("boot-id")) name = beside(path, "boot-id");
  return syscall(SYS_openat, AT_FDCWD, name, flags, mode);
}
