// Makes each sync of a process longer, as a preloaded library. The file $GRAMME_SYNC_DELAY has the microseconds, and can
// change while the process runs.
#define _GNU_SOURCE
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int delayed(long result) {
  int error = errno;
  unsigned micros = 0;
  FILE *file = fopen(getenv("GRAMME_SYNC_DELAY"), "re");
  if (file != NULL) {
    if (fscanf(file, "%u", &micros) != 1) micros = 0;
    fclose(file);
  }
  if (micros > 0) usleep(micros);
  errno = error;
  return result;
}

int fsync(int fd) { return delayed(syscall(SYS_fsync, fd)); }
int fdatasync(int fd) { return delayed(syscall(SYS_fdatasync, fd)); }

// Cassandra maps its commit log into memory.
int msync(void *address, size_t size, int flags) { return delayed(syscall(SYS_msync, address, size, flags)); }
