/* Storage for page bodies: numbered files under pages/ in a source's folder. */
#ifndef FC_NODE_INGEST_CRAWL_PAGE_FILES_H
#define FC_NODE_INGEST_CRAWL_PAGE_FILES_H

#include "node/ingest/crawl/crawl.h"
#include "store/util/os/file.h"

/* Creates pages/ unless it exists. Returns file errors. */
enum fc_err fc_page_files_create(const char *folder);

/* Opens a temporary file for an incoming body. It becomes pages/<file> when fc_file_draft_close is
 * told that it is complete. */
enum fc_err fc_page_file_open(const char *folder, unsigned file, struct fc_file_draft *draft);

/* The size limit for a body, which leaves disk space for the node; never 0. */
uint64_t fc_page_file_size_limit(const char *folder);

/* Maps a stored body into `body`, which must be empty. The caller finishes it. */
enum fc_err fc_page_file_read(const char *folder, unsigned file, struct fc_spill_text *body);
void fc_page_file_remove(const char *folder, unsigned file);
bool fc_page_file_exists(const char *folder, unsigned file);

/* Deletes all bodies except those of `pages`. First deletes pages/got.ndjson, the list with which
 * an interrupted crawl would reuse them. */
enum fc_err fc_page_files_keep_only(const char *folder, const struct fc_crawl_page *pages,
                                    size_t count);

#endif
