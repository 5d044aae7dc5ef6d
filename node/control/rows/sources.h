/* Loads the fact rows (fact_rows.h) that an answer needs: those of a search hit, a
 * participant, or an entry and its files. A "reader" here is the person who will read the rows,
 * with their language and the current time. */
#ifndef FC_NODE_CONTROL_ROWS_SOURCES_H
#define FC_NODE_CONTROL_ROWS_SOURCES_H

#include "node/control/render/dataset_files.h"
#include "node/control/rows/fact_rows.h"
#include "node/state/restricted/readable.h"
#include "store/derived/offers/lookup.h"
#include "store/model/description/origin.h"
#include "store/search/read/query_result.h"

/* Returns `reader` with the conversion that the search has used. It borrows from `result`. */
struct fc_row_reader fc_result_reader(const struct fc_query_result *result,
                                      struct fc_row_reader reader);

/* The rows of a search hit, and the data that they borrow from. */
struct fc_hit_rows {
    struct fc_fact_rows rows;
    struct fc_document document;
    bool has_document;
    struct fc_buf content;
    /* What other entries add to the document: linked statements and attestations. */
    struct fc_offer_extras extras;
    struct fc_provenance provenance; /* the document may point to it */
    /* If the hit stands for a group: a query string with the filters that find the whole group. */
    struct fc_buf group;
    size_t filter_at;    /* where its last filter begins */
    char site_note[256]; /* storage for the distance */
};

/* What the hits of one search have in common. The caller sets all but the cache. */
struct fc_hit_reading {
    const struct fc_readable *readable; /* the replicas that were searched */
    const struct fc_query *query;
    const struct fc_row_reader *reader;
    enum fc_row_scope scope;
    bool shows_sources;          /* if not, a row's `sources` may be incomplete */
    struct fc_desc_cache *cache; /* allocated on first use; may stay NULL */
};

void fc_hit_reading_finish(struct fc_hit_reading *reading);

/* Builds the rows for a hit's card, which is its summary in the list of results. There are no rows
 * if the entry states none of the card's facts, or if its document is gone. Fails only with
 * FC_E_NOMEM; call fc_hit_rows_finish even then. */
enum fc_err fc_hit_rows_read(struct fc_hit_reading *reading, const struct fc_query_hit *hit,
                             struct fc_hit_rows *out);
/* Replaces the rows that fc_hit_rows_read has built with those of `reading->scope`, without reading
 * the entry again. Fails only with FC_E_NOMEM. */
enum fc_err fc_hit_rows_rebuild(const struct fc_hit_reading *reading,
                                const struct fc_query_hit *hit, struct fc_hit_rows *rows);
/* The one filter that "N more" adds: the group's service or provider, in any member's feed. */
struct fc_span fc_hit_rows_group_filter(const struct fc_hit_rows *rows);
void fc_hit_rows_finish(struct fc_hit_rows *rows);

/* The rows for the certifications that a participant holds, such as ISO 27001, and the data that
 * they borrow from. */
struct fc_holder_rows {
    struct fc_fact_rows rows;
    struct fc_attestations attestations;
    struct fc_arena arena;
};

/* Reads what registers attest about a participant itself and, unless `reader` is NULL, builds the
 * rows for it. Call fc_holder_rows_finish even on failure. */
enum fc_err fc_holder_rows_read(struct fc_replica *replica, const struct fc_hash *participant,
                                const struct fc_row_reader *reader, struct fc_holder_rows *out);
void fc_holder_rows_finish(struct fc_holder_rows *rows);

/* Sets up `files` so that each file's JSON includes its rows. `reader` is borrowed. */
void fc_files_with_rows(struct fc_files *files, const struct fc_row_reader *reader);

/* Writes the JSON members "about" and "description", as fc_show_description_json does. Unless
 * `reader` is NULL, also writes "rows" for the entry and for each of its files.
 *
 * `document` may be NULL. `participant` is the entry's publisher, and is used to link to related
 * entries. It may be NULL too. */
enum fc_err fc_description_with_rows_json(struct fc_json *json, const struct fc_document *document,
                                          const struct fc_hash *participant, struct fc_files files,
                                          const struct fc_row_reader *reader);

#endif
