/* The pages of an LMDB data file, read without LMDB: the library trusts what it maps, and a damaged
 * page can end the process that asked for it. Reads the file by bounded steps. */
#ifndef FC_STORE_KV_LMDB_PAGES_H
#define FC_STORE_KV_LMDB_PAGES_H

#include "store/kv/journal/journal.h"
#include "store/util/bytes.h"

enum fc_lmdb_pages_depth {
    FC_LMDB_PAGES_HEAD, /* metas, free lists, table roots and some branches: cheap */
    FC_LMDB_PAGES_ALL,  /* every page is read, in its place, and used exactly once */
};
/* FC_E_CORRUPT; FC_E_VERSION for another version of the library's format; FC_E_IO; FC_E_NOMEM.
 * No one may commit to the file meanwhile. */
enum fc_err fc_lmdb_pages_check(const char *path, enum fc_lmdb_pages_depth depth);

/* The head is what the file's first two pages say of the last two commits: all else is found from
 * there. */
enum { FC_LMDB_HEAD_BYTES = 136 };
/* Of the last commit in the file. The same errors. */
enum fc_err fc_lmdb_pages_head(int fd, uint64_t *number,
                               uint8_t head[FC_LMDB_HEAD_BYTES]);
/* Like fc_lmdb_pages_check, for the commit of `head`. */
enum fc_err fc_lmdb_pages_check_head(int fd, const uint8_t head[FC_LMDB_HEAD_BYTES],
                                     enum fc_lmdb_pages_depth depth);
/* Makes an earlier commit the last again, all of whose pages are as they were; not synced. Also
 * FC_E_FULL. */
enum fc_err fc_lmdb_pages_return(int fd, const uint8_t head[FC_LMDB_HEAD_BYTES]);

/* The journal's mark is the format version in the first page. The library refuses
 * to open a marked file; it neither reads nor writes that field once the file is open, and
 * its compacted copies carry no mark. */
enum fc_err fc_lmdb_pages_marked(int fd, enum fc_journal_mark *mark);
/* Not synced. Returns 0 or an errno. */
[[nodiscard]] int fc_lmdb_pages_mark(int fd, enum fc_journal_mark mark);

#endif
