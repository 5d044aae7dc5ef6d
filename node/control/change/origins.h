/* Which sheet each entry came from. This is local knowledge, kept in imports/sheets-PARTICIPANT in
 * the node's home. A sheet is only a number, because files are renamed. If the file is lost, the
 * origins are unknown, which holds nothing and deletes nothing. */
#ifndef FC_NODE_CONTROL_CHANGE_ORIGINS_H
#define FC_NODE_CONTROL_CHANGE_ORIGINS_H

#include "node/state/home/home.h"
#include "store/util/crypto.h"
#include "store/util/os/spill.h"

struct fc_origin_row {
    struct fc_hash key_hash;
    uint32_t sheet; /* 0: forget the entry */
};

struct fc_sheet_origins { /* all zero knows nothing */
    char *folder, *path;
    struct fc_spill_text stored; /* rows, sorted by key hash */
    struct fc_origin_row *changes;
    size_t change_count, change_cap;
};

/* Fails only with FC_E_NOMEM, as fc_sheet_origins_set does. */
enum fc_err fc_sheet_origins_load(struct fc_sheet_origins *origins, const struct fc_home *home,
                                  const struct fc_hash *participant);
void fc_sheet_origins_finish(struct fc_sheet_origins *origins);

/* These three answer for the origins as they were loaded. An unknown origin is 0. */
uint32_t fc_sheet_origin_of(const struct fc_sheet_origins *origins, const struct fc_hash *key_hash);
const struct fc_origin_row *fc_sheet_origins_rows(const struct fc_sheet_origins *origins,
                                                  size_t *count);
uint32_t fc_sheet_origins_highest(const struct fc_sheet_origins *origins);

enum fc_err fc_sheet_origins_set(struct fc_sheet_origins *origins, const struct fc_hash *key_hash,
                                 uint32_t sheet);
/* Writes the changes, if there are any. Returns file errors. */
enum fc_err fc_sheet_origins_save(struct fc_sheet_origins *origins);

#endif
