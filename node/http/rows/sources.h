/* The rows of what a request is about: a search's hit, a participant, or an entry's files. */
#ifndef FC_NODE_HTTP_ROWS_SOURCES_H
#define FC_NODE_HTTP_ROWS_SOURCES_H

#include "node/control/render/dataset_files.h"
#include "node/http/rows/rows.h"
#include "node/http/server/http.h"
#include "node/http/server/readable.h"
#include "store/derived/offers/lookup.h"
#include "store/search/read/result.h"

struct fc_request_reader {
    struct fc_row_reader reader; /* points into this struct */
    char languages[FC_LANGUAGE_LIST_BYTES];
};
/* The reader by the request's "lang" and Accept-Language. */
const struct fc_row_reader *fc_request_reader(struct fc_http_call *call,
                                              struct fc_request_reader *out);

struct fc_hit_rows {
    struct fc_fact_rows rows;
    struct fc_document document;
    struct fc_buf content;
    struct fc_offer_extras extras;
};
/* The rows of a hit's card. There are none if it states none of their facts, or if its document is
 * gone. FC_E_NOMEM; finish them in any case. */
FC_MUST_USE enum fc_err fc_hit_rows_read(const struct fc_readable *readable,
                                         const struct fc_query_hit *hit,
                                         const struct fc_row_reader *reader,
                                         struct fc_hit_rows *out);
void fc_hit_rows_finish(struct fc_hit_rows *rows);

struct fc_holder_rows {
    struct fc_fact_rows rows;
    struct fc_attestations attestations;
    struct fc_arena arena;
};
/* What registers attest about a participant itself and, unless `reader` is NULL, its rows. Finish
 * them in any case. */
FC_MUST_USE enum fc_err fc_holder_rows_read(struct fc_replica *replica,
                                            const struct fc_hash *participant,
                                            const struct fc_row_reader *reader,
                                            struct fc_holder_rows *out);
void fc_holder_rows_finish(struct fc_holder_rows *rows);

/* Makes the JSON of each of the files have its rows. `reader` is borrowed. */
void fc_files_with_rows(struct fc_files *files, const struct fc_row_reader *reader);
/* Writes "about" and "description" as fc_show_description_json does and, unless `reader` is NULL,
 * the entry's rows. `document` may be NULL, and so may the `participant` that has the entry. */
FC_MUST_USE enum fc_err fc_description_with_rows_json(struct fc_json *json,
                                                      const struct fc_document *document,
                                                      const struct fc_hash *participant,
                                                      struct fc_files files,
                                                      const struct fc_row_reader *reader);

#endif
