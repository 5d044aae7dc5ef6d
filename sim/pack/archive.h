/* Archives of results: a .tar.gz file with one folder, whose SHA256SUMS lists all its files. */
#ifndef FC_SIM_STUDY_ARCHIVE_H
#define FC_SIM_STUDY_ARCHIVE_H

#include "store/util/bytes.h"

/* The version of the archive's layout, as its manifest states it, and the most files in one
 * archive. */
enum { FC_ARCHIVE_FORMAT = 1, FC_ARCHIVE_FILES_MAX = 200000 };

/* An archive being written. The fc_archive_ functions print a message when they fail. */
struct fc_archive;

/* Returns NULL on failure. `path` is borrowed until the archive is closed. */
struct fc_archive *fc_archive_create(const char *path);

/* Adds a file. Adding the same name again does nothing if the content is the same, and otherwise
 * fails. */
bool fc_archive_add(struct fc_archive *archive, const char *name, struct fc_span bytes);

/* Frees the writer. If `complete` is true, first writes SHA256SUMS and gives the file its final
 * name. Otherwise the file is discarded. Returns true only if the archive was written. */
bool fc_archive_close(struct fc_archive *archive, bool complete);

/* Unpacks the archive's folder into the empty folder `into`. Refuses anything but regular files and
 * folders, paths that lead outside, and more than `bytes_max` of content. */
bool fc_archive_unpack(const char *path, const char *into, uint64_t bytes_max);

/* Copies a file name with '_' for each character that some system or tool would mishandle. */
void fc_archive_portable_name(const char *name, char *out, size_t size);

/* Whether a path is relative and has no "..". */
bool fc_archive_path_is_safe(const char *path);

#endif
