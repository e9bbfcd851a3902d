// Loaded with LD_PRELOAD, it kills its process at one of the system calls that change files, in whichever thread.
//
//   KILL_PATHS       a pattern for fnmatch(3): only calls for these paths count
//   KILL_FROM_BYTES  counting begins with the first write of at least this size; by default at once
//   KILL_CALL        the call, from 1, before which the process dies
//   KILL_WITHIN      if set, only writes count, and the process dies after a part of that one: `block` ends it with
//                    a block of the file, as the kernel does, and `byte` in the middle of its bytes that are not zero
//   KILL_HOLD        while a file with this path exists, writes wait
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

enum { block_bytes = 4096 };

static atomic_long counted;

static long number(const char *name) { return getenv(name) ? atol(getenv(name)) : 0; }

static int counts(const char *path) { return getenv("KILL_PATHS") && fnmatch(getenv("KILL_PATHS"), path, 0) == 0; }

static const char *path_of(int descriptor, char *path) {
  char link[32];
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  path[length < 0 ? 0 : length] = 0;
  return path;
}

static int is_last(size_t bytes) {
  return (counted > 0 || (long)bytes >= number("KILL_FROM_BYTES")) && ++counted == number("KILL_CALL");
}

static void die(const char *call, const char *path) {
  dprintf(2, "{\"level\":\"info\",\"msg\":\"killed at a system call\",\"call\":\"%s\",\"path\":\"%s\"}\n", call, path);
  kill(getpid(), SIGKILL);
  for (;;) pause();
}

static void before(const char *call, const char *path) {
  if (counts(path) && !getenv("KILL_WITHIN") && is_last(0)) die(call, path);
}

static void before_on(const char *call, int descriptor) {
  char path[PATH_MAX];
  before(call, path_of(descriptor, path));
}

static void write_part(int descriptor, const struct iovec *parts, int count, size_t bytes, off64_t at) {
  char *whole = malloc(bytes), *end = whole;
  for (int each = 0; each < count; each++) end = mempcpy(end, parts[each].iov_base, parts[each].iov_len);
  while (end > whole && end[-1] == 0) end--;
  long kept = (end - whole) / 2;
  // A record that lacks a single bit is refused, because that bit may have flipped.
  while (kept > 0 && __builtin_popcount((unsigned char)whole[kept]) < 2) kept--;
  if (strcmp(getenv("KILL_WITHIN"), "block") == 0) kept = (at + bytes / 2) / block_bytes * block_bytes - at;
  if (kept > 0) REAL(pwrite64)(descriptor, whole, kept, at);
}

static void before_write(int descriptor, const struct iovec *parts, int count, off64_t at) {
  char path[PATH_MAX];
  if (!counts(path_of(descriptor, path))) return;
  while (getenv("KILL_HOLD") && access(getenv("KILL_HOLD"), F_OK) == 0) usleep(1000);
  size_t bytes = 0;
  for (int each = 0; each < count; each++) bytes += parts[each].iov_len;
  if (!is_last(bytes)) return;
  if (getenv("KILL_WITHIN")) write_part(descriptor, parts, count, bytes, at);
  die("write", path);
}

ssize_t pwrite64(int descriptor, const void *source, size_t bytes, off64_t at) {
  before_write(descriptor, &(struct iovec){(void *)source, bytes}, 1, at);
  return REAL(pwrite64)(descriptor, source, bytes, at);
}

ssize_t pwritev64(int descriptor, const struct iovec *parts, int count, off64_t at) {
  before_write(descriptor, parts, count, at);
  return REAL(pwritev64)(descriptor, parts, count, at);
}

ssize_t pwritev(int descriptor, const struct iovec *parts, int count, off_t at) {
  return pwritev64(descriptor, parts, count, at);
}

int open64(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  mode_t mode = va_arg(rest, mode_t);
  va_end(rest);
  if (flags & O_CREAT) before("create", path);
  return REAL(open64)(path, flags, mode);
}

int ftruncate64(int descriptor, off64_t size) {
  return before_on("truncate", descriptor), REAL(ftruncate64)(descriptor, size);
}
int fdatasync(int descriptor) { return before_on("sync", descriptor), REAL(fdatasync)(descriptor); }
int fsync(int descriptor) { return before_on("sync", descriptor), REAL(fsync)(descriptor); }
int rename(const char *from, const char *to) { return before("rename", from), REAL(rename)(from, to); }
int mkdir(const char *path, mode_t mode) { return before("mkdir", path), REAL(mkdir)(path, mode); }
int unlink(const char *path) { return before("unlink", path), REAL(unlink)(path); }
int rmdir(const char *path) { return before("rmdir", path), REAL(rmdir)(path); }
