/* Whole files: read under a bound, written so that a crash leaves the old or the new one. */
#ifndef FC_STORE_UTIL_OS_FILE_H
#define FC_STORE_UTIL_OS_FILE_H

#include <stdio.h>

#include "store/util/bytes.h"

/* Appends the file's bytes; "-" is standard input. FC_E_MISSING, FC_E_BOUND, FC_E_IO (errno says
 * more), FC_E_NOMEM. */
enum fc_err fc_file_read(const char *path, size_t bytes_max, struct fc_buf *out);
/* As fc_err_text, but names the limit if this thread's last fc_file_read found a file too large. */
const char *fc_file_err_text(enum fc_err err);
/* Writes a new file beside it, syncs it, and renames it over `path`; "-" is standard output. A link
 * stays, and what it leads to is replaced; devices and pipes are written to. With `exclusive`,
 * FC_E_KNOWN when the file is there. FC_E_MISSING: its directory is not there; FC_E_FULL, FC_E_IO,
 * FC_E_NOMEM. */
enum fc_err fc_file_write(const char *path, struct fc_span bytes, unsigned mode,
                          bool exclusive);
/* A file that is written piece by piece and takes its place as with fc_file_write, once it is
 * whole. The same errors. */
struct fc_file_draft {
    FILE *stream; /* to write to */
    int fd;
    char *path, *beside; /* NULL: written into where it is */
};
enum fc_err fc_file_draft_open(const char *path, struct fc_file_draft *draft);
/* Not `whole`: what was there before stays, and FC_OK. */
enum fc_err fc_file_draft_close(struct fc_file_draft *draft, unsigned mode, bool whole);
/* Deletes a file so that it stays deleted after a power cut. FC_E_MISSING, FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_file_remove(const char *path);
/* Syncs the directory that holds `path`, so that a new name in it outlives a power cut. */
enum fc_err fc_file_sync_directory(const char *path);
/* All bytes, whatever write(2) takes at a time. FC_E_FULL, FC_E_IO. */
enum fc_err fc_file_write_all(int fd, struct fc_span bytes);
/* For who writes gigabytes in a row, after each piece: has the disk take them as they come. All at
 * once, at the sync in the end, they would keep it from everybody else's for seconds. `*sent` is 0
 * at first. FC_E_FULL, FC_E_IO: that sync may not say it again. */
enum fc_err fc_file_trickle(int fd, uint64_t *sent);
/* What may still be written to the disk that `path` is on; 0: it cannot be told. */
uint64_t fc_file_free_bytes(const char *path);
/* The same with the disk's size, and for root with the part that only root may use. False if the
 * file system does not say. */
bool fc_file_disk_space(const char *path, uint64_t *free_bytes, uint64_t *total_bytes);
/* FC_E_FULL for ENOSPC and EDQUOT, FC_E_MISSING for ENOENT, FC_E_KNOWN for EEXIST, else FC_E_IO. */
enum fc_err fc_file_error(int error);

#endif
