/* One erasure pass over a node's home: its steps, and the report that they share. A step that fails
 * reports what it left and does not stop the others. Every step can be interrupted and repeated. */
#ifndef FC_NODE_CMD_NODE_ERASE_PASS_H
#define FC_NODE_CMD_NODE_ERASE_PASS_H

#include "node/control/cli/client.h"
#include "node/state/erasure/erasure.h"

struct fc_erase_item {
    char *path; /* relative to the home */
    char *text; /* what was done, or why not and what to do */
    bool erased;
};
struct fc_erase_pass {
    struct fc_cli *cli;
    struct fc_client *client;
    uint64_t now_ms;
    uint64_t keep_after_ms; /* stores set aside after this time wait for a later pass */
    bool feed_behind;       /* a key here has signed a version that the store lacks */
    bool out_of_memory;     /* the report is incomplete */
    struct fc_erase_item *items;
    size_t count, cap;
};

void fc_erase_done(struct fc_erase_pass *pass, const char *path, const char *text);
void fc_erase_left(struct fc_erase_pass *pass, const char *path, const char *text);
void fc_erase_failed(struct fc_erase_pass *pass, const char *path, enum fc_err err);
void fc_erase_pass_finish(struct fc_erase_pass *pass);

/* Calls `visit` with the path (relative to the home) and name of everything in `folder`; "" is the
 * home itself. */
void fc_erase_each(struct fc_erase_pass *pass, const char *folder,
                   void (*visit)(struct fc_erase_pass *pass, const char *path, const char *name));
/* Removes a file or directory, and reports it with `text`. */
void fc_erase_remove(struct fc_erase_pass *pass, const char *path, const char *text);

/* The length of NAME if `name` has the form NAME.XXXXXX of a temporary file (store/util/os/file.h),
 * else 0. */
size_t fc_erase_draft_stem(const char *name);

#endif
