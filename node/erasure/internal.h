/* The steps of an erasure pass, and the helpers that they share. Paths are relative to the home,
 * and the report keeps its own copies of paths and texts. */
#ifndef FC_NODE_ERASURE_INTERNAL_H
#define FC_NODE_ERASURE_INTERNAL_H

#include "node/erasure/pass.h"

/* The steps, in the order in which they run. Each has a file of its name. */
void fc_erasure_store(struct fc_erasure_pass *pass);
void fc_erasure_counters(struct fc_erasure_pass *pass);   /* sets `feed_behind` */
void fc_erasure_old_stores(struct fc_erasure_pass *pass); /* reads `feed_behind` */
void fc_erasure_sources(struct fc_erasure_pass *pass);
void fc_erasure_leftovers(struct fc_erasure_pass *pass);

/* Reports that `path` was erased; `text` says how. */
void fc_erasure_report_done(struct fc_erasure_pass *pass, const char *path, const char *text);

/* Reports that `path` was not erased; `text` gives the reason and the remedy. */
void fc_erasure_report_left(struct fc_erasure_pass *pass, const char *path, const char *text);

/* Reports that `err` kept `path` from being erased. For FC_E_IO, errno gives the reason. */
void fc_erasure_report_error(struct fc_erasure_pass *pass, const char *path, enum fc_err err);

/* Calls `visit` with the path (relative to the home) and name of everything in `folder`; "" is the
 * home itself. */
void fc_erasure_each_file(struct fc_erasure_pass *pass, const char *folder,
                          void (*visit)(struct fc_erasure_pass *pass, const char *path,
                                        const char *name));

/* Removes a file or directory, and reports it with `text`. */
void fc_erasure_remove(struct fc_erasure_pass *pass, const char *path, const char *text);

/* The length of NAME if `name` has the form NAME.XXXXXX of a temporary file (store/util/os/file.h),
 * else 0. */
size_t fc_erasure_temporary_stem_len(const char *name);

#endif
