// Makes a process ill, as a preloaded library. Files in the folder $GRAMME_ILL switch the illnesses on:
//
//   disk-PID   each sync, and each write to the log of a database, takes 400 ms longer
//   link-PID   bytes for the 80 ports from $GRAMME_ILL_PORT on leave 200 ms later, and no thread waits for that
#define _GNU_SOURCE
#include <errno.h>
#include <fnmatch.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { DISK_MICROS = 400000, LINK_MICROS = 200000, PORTS = 80, MAX_PIECES = 4096 };

struct piece { int socket; long due; size_t size; char *bytes; };

static struct piece pieces[MAX_PIECES];
static _Atomic unsigned long added, sent;
static pthread_mutex_t adding = PTHREAD_MUTEX_INITIALIZER;

static bool has(const char *illness) {
  char flag[4096];
  snprintf(flag, sizeof flag, "%s/%s-%d", getenv("GRAMME_ILL"), illness, getpid());
  return access(flag, F_OK) == 0;
}

static long micros(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static bool is_database_log(int fd) {
  char entry[32], file[4096] = {0};
  snprintf(entry, sizeof entry, "/proc/self/fd/%d", fd);
  return readlink(entry, file, sizeof file - 1) > 0 && fnmatch("*[0-9][0-9].log", file, 0) == 0;
}

// Both address families have the port at the same place.
static bool leads_to_node(int fd) {
  struct sockaddr_in6 peer = {0};
  socklen_t size = sizeof peer;
  if (getpeername(fd, (struct sockaddr *) &peer, &size) != 0 || peer.sin6_family == AF_UNIX) return false;
  int offset = ntohs(peer.sin6_port) - atoi(getenv("GRAMME_ILL_PORT"));
  return offset >= 0 && offset < PORTS;
}

static void *send_when_due(void *unused) {
  for (;; sent++) {
    while (sent == added) usleep(LINK_MICROS / 4);
    struct piece next = pieces[sent % MAX_PIECES];
    while (micros() < next.due && has("link")) usleep(2000);
    for (size_t done = 0; done < next.size;) {
      ssize_t count = send(next.socket, next.bytes + done, next.size - done, MSG_NOSIGNAL);
      if (count >= 0) done += count;
      else if (errno == EAGAIN) usleep(1000);
      else break;
    }
    close(next.socket);
    free(next.bytes);
  }
  return unused;
}

static ssize_t send_later(int fd, const void *bytes, size_t size) {
  pthread_t sender;
  pthread_mutex_lock(&adding);
  if (added == 0) pthread_create(&sender, NULL, send_when_due, NULL);
  while (added - sent == MAX_PIECES) usleep(1000);
  pieces[added % MAX_PIECES] = (struct piece) {dup(fd), micros() + LINK_MICROS, size, memcpy(malloc(size), bytes, size)};
  added++;
  pthread_mutex_unlock(&adding);
  return size;
}

// While pieces wait, later ones must not overtake them.
ssize_t write(int fd, const void *bytes, size_t size) {
  if ((added != sent || has("link")) && leads_to_node(fd)) return send_later(fd, bytes, size);
  if (has("disk") && is_database_log(fd)) usleep(DISK_MICROS);
  return syscall(SYS_write, fd, bytes, size);
}

static int sync_slowly(long call, int fd) {
  if (has("disk")) usleep(DISK_MICROS);
  return syscall(call, fd);
}

int fsync(int fd) { return sync_slowly(SYS_fsync, fd); }
int fdatasync(int fd) { return sync_slowly(SYS_fdatasync, fd); }
