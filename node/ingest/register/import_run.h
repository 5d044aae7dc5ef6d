/* The state of a register's import, and its steps. Private to this folder.
 *
 * Each row of a register says that a holder is certified under a scheme, and may list its offers,
 * each with the digests that it had at that time. A "line" is a row as read from the sheet. A row
 * "counts" if it attests something. */
#ifndef FC_NODE_INGEST_REGISTER_IMPORT_RUN_H
#define FC_NODE_INGEST_REGISTER_IMPORT_RUN_H

#include "node/ingest/register/offer_lookup.h"
#include "node/ingest/register/register_import.h"
#include "node/ingest/register/row_key.h"

struct fc_line_plan {
    struct fc_register_line *line;
    const struct fc_own_row *old; /* the published row with its key, or NULL */
    struct fc_hash member;        /* whom the row is about now; zero if nobody */
    /* The member that has the line's name, if its number or website is to decide instead. */
    const struct fc_holder *namesake;
    struct fc_row_key key;
    enum fc_register_change change;
};

struct fc_register_run {
    const struct fc_register_import *import;
    struct fc_register_result *result;
    const char *list; /* a mirror's list key, or NULL */
    struct fc_register_sheet sheet;
    struct fc_line_plan *plans; /* one for each line */
    struct fc_hash_map by_key;  /* maps a row's key to the index of the first plan that has it */
    struct fc_register_holders holders;
    struct fc_own_rows published; /* the rows that are already in the feed */
    struct fc_offer_lookup lookup;
};

/* As a column, FC_REGISTER_COLUMNS means none in particular. */
static inline struct fc_register_place fc_line_place(const struct fc_line_plan *plan,
                                                     enum fc_register_column column)
{
    return (struct fc_register_place){plan ? plan->line : nullptr, column};
}

static inline struct fc_line_plan *fc_line_plan_of(const struct fc_register_run *run,
                                                   const char *key)
{
    const size_t *index = fc_hash_map_get(&run->by_key, fc_span_str(key));
    return index ? &run->plans[*index] : nullptr;
}

static inline bool fc_row_texts_equal(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) == 0 : a == b;
}

/* Whether a published row belongs to the list that is being imported. */
static inline bool fc_register_run_covers(const struct fc_register_run *run,
                                          const struct fc_own_row *own)
{
    return own->readable && fc_row_texts_equal(own->row.list, run->list);
}

/* line_keys.c: gives each line its holder, its key and its published row. A line with an error gets
 * them too, so that its row is not taken to be absent. */
enum fc_err fc_lines_assign_keys(struct fc_register_run *run);

/* line_changes.c: gives the lines' offers their digests, and sets each plan's `change`. */
enum fc_err fc_lines_compare(struct fc_register_run *run);

#endif
