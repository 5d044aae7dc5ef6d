/* The rule for files that a user names as output: a command replaces only its own earlier output,
 * and only if nobody has changed it. Any other file is first kept as PATH.HASH.bak, unless it is
 * empty or equals the new one. The copy is the original file, with its owner and permissions.
 *
 * An output is recognised by its mark, a hash of its contents and of the command's name. The mark
 * is an extended attribute or, on file systems without those, the file .NAME.fedcat beside it.
 *
 * Symbolic links are followed. "-", devices, pipes and open descriptors such as /dev/stdout are
 * written to as they are. All functions return the errors of fc_file_write. */
#ifndef FC_STORE_UTIL_OS_OUTPUT_FILE_H
#define FC_STORE_UTIL_OS_OUTPUT_FILE_H

#include <limits.h>

#include "store/util/os/file.h"

/* What the caller knows of the old file's contents. */
enum fc_old_contents {
    FC_OLD_UNKNOWN,   /* the mark decides */
    FC_OLD_NEEDED,    /* it is kept, even if it is the command's own output */
    FC_OLD_REDUNDANT, /* all of it exists elsewhere, so it is not kept */
};

struct fc_output_rule {
    const char *command;
    unsigned mode; /* of the new file */
    enum fc_old_contents old;
    const void *ctx;
    /* Tells the user that the old file is now called `copy`. */
    void (*kept)(const struct fc_output_rule *rule, const char *path, const char *copy);
};

/* A file that takes the old one's place only once it is complete. */
struct fc_output_file {
    struct fc_file_draft draft; /* write to its stream */
    struct fc_output_rule rule;
    char path[PATH_MAX]; /* after following links */
};
enum fc_err fc_output_file_open(const char *path, struct fc_output_rule rule,
                                struct fc_output_file *file);
/* Unless `is_complete`, the old file stays, and the result is FC_OK. */
enum fc_err fc_output_file_close(struct fc_output_file *file, bool is_complete);
enum fc_err fc_output_file_write(const char *path, struct fc_output_rule rule,
                                 struct fc_span bytes);

/* Removes an outdated output, if there is one, under the same rule. */
enum fc_err fc_output_file_remove(const char *path, struct fc_output_rule rule);

/* A log grows in place, so that it is of use after an interruption. The old file is moved to its
 * copy's name at the start. If it needs no copy, it is deleted once the log is complete. */
struct fc_output_log {
    FILE *stream;
    struct fc_output_rule rule;
    char path[PATH_MAX];    /* without links; empty unless it is a regular file */
    char earlier[PATH_MAX]; /* the old file to delete, or empty */
};
/* With `appends`, the old file is continued instead. The caller has checked its contents. */
enum fc_err fc_output_log_open(const char *path, struct fc_output_rule rule, bool appends,
                               struct fc_output_log *log);
/* Does nothing if the log is closed or all zero. */
enum fc_err fc_output_log_close(struct fc_output_log *log, bool is_complete);

/* Marks a file that the command has just rewritten by other means. */
void fc_output_file_mark(const char *path, struct fc_output_rule rule);

#endif
