/* A provider's price list while it is read: the responses of its API, and what became of their
 * records. mapped_list.h and listed_offers.h turn the responses into documents. */
#ifndef FC_NODE_FORMATS_LISTS_PRICE_LIST_H
#define FC_NODE_FORMATS_LISTS_PRICE_LIST_H

#include "node/formats/hazards/findings.h"
#include "store/model/description/rates_entry.h"
#include "store/util/json/json.h"
#include "store/util/limits.h"

enum {
    FC_LIST_INPUT_BYTES_MAX = 64 * 1024 * 1024, /* of all responses, as compact JSON */
    FC_LIST_DRIFT_BYTES = 300,
    FC_LIST_FAILURES_KEPT = 500,
    FC_LIST_NOTES_KEPT = 64, /* of warnings, and of reasons for skipping */
};

/* The strings are borrowed, and any of them may be NULL. */
struct fc_list_settings {
    const char *mapping; /* its name; NULL for a list of documents, which needs none */
    const char *program; /* NULL for the shipped mapping of that name */
    const char *base;    /* replaces the prefix of the keys */
    const char *service; /* the key of the entry that the rows are sizes of */
    const char *url;     /* where the list comes from, without credentials */
    uint32_t max_age_days;
};

struct fc_list_note {
    char *place, *text;
    uint64_t count;
};

struct fc_list_notes {
    struct fc_list_note *items;
    size_t count;
};

/* Start with a zeroed struct, and set `settings`. */
struct fc_price_list {
    struct fc_list_settings settings;
    char *cache_path;        /* owned; of the row cache, or NULL. Not for restricted offers */
    struct fc_buf responses; /* see fc_price_list_next */
    uint32_t response_count;
    struct fc_hash last_page; /* during a crawl: the hash of the last page of offerings */

    /* Results. */
    char prefix[FC_KEY_BYTES_MAX + 1];            /* of all keys; "" if the offers have their own */
    char service_key[FC_KEY_BYTES_MAX + 1];       /* of the service that the mapping made, or "" */
    uint64_t records, announced;                  /* `announced` is 0 if the list does not say */
    uint64_t skipped, machines, skipped_machines; /* of the records */
    uint64_t dated_ms;                            /* when it was exported; 0 if it does not say */
    bool lacks_pages;
    uint64_t failed;
    struct fc_list_notes failures, skips, warnings;
    char drift[FC_LIST_DRIFT_BYTES]; /* the first of the warnings of drift.h, or "" */
    struct fc_buf law_summary;       /* of the service that the mapping made (law_summary.h) */
    struct fc_buf columns;           /* the headings that any row has filled, each on a line */

    /* For a mapping of the kind "register", which gives a CSV file instead of documents. Its import
     * counts the rows whose holder is no member, and the absent ones that it ended or kept. */
    bool is_register;
    struct fc_buf register_sheet;
    uint64_t register_rows, waiting_rows, ended_rows, kept_rows;

    /* For a file of exchange rates (ecb_rates.h), which gives no documents either. */
    bool is_rates;
    struct fc_rates rates;
};

/* Whether every record that the list announces was read, and no other. */
static inline bool fc_price_list_is_complete(const struct fc_price_list *list)
{
    return list->failed == 0 && !list->lacks_pages &&
           (list->announced == 0 || list->announced == list->records);
}

/* A list that was read at `read_ms` confirms nothing that happened after it was exported. */
static inline uint64_t fc_price_list_checked_ms(const struct fc_price_list *list, uint64_t read_ms)
{
    return list->dated_ms > 0 && list->dated_ms < read_ms ? list->dated_ms : read_ms;
}

void fc_price_list_finish(struct fc_price_list *list);

/* Receives the documents. Any result but FC_OK stops the reading, and is returned. */
struct fc_list_sink {
    void *ctx;
    enum fc_err (*each)(void *ctx, const char *key, struct fc_span document);
    /* These two are as in struct fc_sheet_options. */
    bool audience_stated;
    struct fc_hazard_findings *findings;
};

/* Adds a response, which fc_response_normalise has written. `url` may be "". Fails with FC_E_BOUND
 * and a message, or with FC_E_NOMEM. */
enum fc_err fc_price_list_add(struct fc_price_list *list, const char *url, struct fc_span json,
                              struct fc_error *error);

/* Takes the first response from `*rest`, which starts as all of `responses`. */
bool fc_price_list_next(struct fc_span *rest, const char **url, struct fc_span *json);

/* These three copy their strings. Equal skips and warnings are counted together. */
void fc_price_list_fail(struct fc_price_list *list, const char *record, const char *text);
void fc_price_list_skip(struct fc_price_list *list, const char *reason);
void fc_price_list_warn(struct fc_price_list *list, const char *text);

/* Adds the members "skipped_records" and "warnings", and a register's counts, to the open object.
 */
void fc_price_list_json(struct fc_json *json, const struct fc_price_list *list);

#endif
