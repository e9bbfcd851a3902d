// A FUSE file system that passes calls on to a folder, with the habits of a network file system. It reports no types of
// entries, caches nothing, and prefers transfers of 1 MiB. Usage: network-folder FOLDER MOUNTPOINT
//
// Files in FOLDER steer it:
//   hang    while it exists, no call about a segment returns; `hung` is created for the first
//   during  a script that runs once, after a folder of segments has been read
//   stall   while it exists, no sync returns
//   slow    while it exists, a sync takes 0.7 s
//   delay   while it exists, a read takes as many milliseconds as it says
//   local   if it exists at the start, the kernel caches as for a local disk
//   roomy   while it exists, the free space is that of FOLDER, and not 4 MB

#define FUSE_USE_VERSION 31
#include <dirent.h>
#include <errno.h>
#include <fuse.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int outcome(long result) { return result < 0 ? -errno : result; }

static const char *local(const char *path) {
  while (strstr(path, "/segments/") && access("hang", F_OK) == 0) {
    close(creat("hung", 0600));
    usleep(100000);
  }
  return path[1] ? path + 1 : ".";
}

static void *start(struct fuse_conn_info *connection, struct fuse_config *config) {
  if (access("local", F_OK) == 0) connection->want &= ~FUSE_CAP_AUTO_INVAL_DATA, config->kernel_cache = 1;
  else config->entry_timeout = config->attr_timeout = config->negative_timeout = 0;
  return NULL;
}

static int list(const char *path, void *out, fuse_fill_dir_t add, off_t at, struct fuse_file_info *file,
                enum fuse_readdir_flags flags) {
  DIR *folder = opendir(local(path));
  if (!folder) return -errno;
  for (struct dirent *entry; (entry = readdir(folder));) add(out, entry->d_name, NULL, 0, 0);
  closedir(folder);
  if (strstr(path, "/segments") && rename("during", "running") == 0 && system("sh running") != 0) return -EIO;
  return 0;
}

static int space(const char *path, struct statvfs *out) {
  if (access("roomy", F_OK) == 0) return outcome(statvfs(".", out));
  *out = (struct statvfs){.f_bsize = 1 << 20, .f_frsize = 4096, .f_blocks = 2000, .f_bfree = 1000, .f_bavail = 1000};
  return 0;
}

static int create(const char *path, mode_t mode, struct fuse_file_info *file) {
  int descriptor = outcome(open(local(path), file->flags, mode));
  file->fh = descriptor;
  return descriptor < 0 ? descriptor : 0;
}

static int open_file(const char *path, struct fuse_file_info *file) { return create(path, 0, file); }
static int release(const char *path, struct fuse_file_info *file) { return outcome(close(file->fh)); }
static int make_folder(const char *path, mode_t mode) { return outcome(mkdir(local(path), mode)); }
static int remove_name(const char *path) { return outcome(remove(local(path))); }
static int move(const char *from, const char *to, unsigned flags) { return outcome(rename(local(from), local(to))); }
static int resize(const char *path, off_t size, struct fuse_file_info *file) { return outcome(truncate(local(path), size)); }

static int look(const char *path, struct stat *out, struct fuse_file_info *file) {
  return outcome(lstat(local(path), out));
}

static int get(const char *path, char *bytes, size_t size, off_t at, struct fuse_file_info *file) {
  int ms = 0;
  FILE *delay = fopen("delay", "r");
  if (delay && fscanf(delay, "%d", &ms) == 1) usleep(ms * 1000);
  if (delay) fclose(delay);
  return outcome(pread(file->fh, bytes, size, at));
}

static int put(const char *path, const char *bytes, size_t size, off_t at, struct fuse_file_info *file) {
  return outcome(pwrite(file->fh, bytes, size, at));
}

static int flush_to_disk(const char *path, int only_data, struct fuse_file_info *file) {
  while (access("stall", F_OK) == 0) usleep(100000);
  return access("slow", F_OK) == 0 ? usleep(700000) : 0;
}

static struct fuse_operations operations = {
    .init = start,     .readdir = list,    .statfs = space,      .create = create,      .open = open_file,
    .release = release, .mkdir = make_folder, .unlink = remove_name, .rmdir = remove_name, .rename = move,
    .truncate = resize, .getattr = look,    .read = get,          .write = put,         .fsync = flush_to_disk};

int main(int count, char **words) {
  struct fuse_args arguments = FUSE_ARGS_INIT(1, words);
  struct fuse *fuse = fuse_new(&arguments, &operations, sizeof operations, NULL);
  if (count != 3 || !fuse || fuse_mount(fuse, words[2]) != 0 || chdir(words[1]) != 0) return 1;
  puts("mounted");
  fflush(stdout);
  return fuse_loop_mt(fuse, 0);
}
