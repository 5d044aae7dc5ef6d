/* The bodies of pages: files by their numbers in a source's folder, under pages/. */
#ifndef FC_NODE_INGEST_CRAWL_PAGE_FILES_H
#define FC_NODE_INGEST_CRAWL_PAGE_FILES_H

#include "node/ingest/crawl/crawl.h"
#include "store/os/file.h"

/* Errors of files. */
FC_MUST_USE enum fc_err fc_page_files_create(const char *folder);
/* For a body that arrives; it is there once the draft was closed as whole. */
FC_MUST_USE enum fc_err fc_page_file_open(const char *folder, unsigned file,
                                          struct fc_file_draft *draft);
/* How many bytes a body may have, so that the node that shares the disk can go on; never 0. */
uint64_t fc_page_file_room(const char *folder);
/* `body` is empty. */
FC_MUST_USE enum fc_err fc_page_file_read(const char *folder, unsigned file,
                                          struct fc_spill_text *body);
void fc_page_file_remove(const char *folder, unsigned file);
bool fc_page_file_is(const char *folder, unsigned file);
/* Lets all go but those of some pages; first the list of what was got, which names them. */
FC_MUST_USE enum fc_err fc_page_files_keep(const char *folder, const struct fc_crawl_page *pages,
                                           size_t count);

#endif
