/* The answer to a search as JSON, for /v1/search and for `fedcat search`. */
#ifndef FC_NODE_CONTROL_SEARCH_ANSWER_H
#define FC_NODE_CONTROL_SEARCH_ANSWER_H

#include "node/control/rows/fact_rows.h"
#include "node/control/search/reading.h"

struct fc_search {
    const struct fc_readable *readable;
    const struct fc_query *query;
    const struct fc_query_fault *note; /* from parsing the query */
    /* These three add "href" and "page", "rows", and "interpreted". Each may be NULL. */
    const char *root; /* the server's */
    const struct fc_row_reader *row_reader;
    struct fc_search_reading *reading;
    bool converts_rows;           /* to the query's currency */
    bool loosens;                 /* see fc_search_reading_loosen */
    const struct fc_words *words; /* for the reading's labels */
};

/* Runs the search, and adds the answer's members to an open object. `*next_change_ms` is as in
 * struct fc_query_result. Returns the errors of fc_query_run_with. */
enum fc_err fc_search_answer(const struct fc_search *search, struct fc_json *json,
                             uint64_t *next_change_ms);

/* Adds a result's hits to an open array. */
enum fc_err fc_search_hits_json(struct fc_json *json, const struct fc_search *search,
                                const struct fc_query_result *result);

/* Whether the note is about an invalid value that matches nothing, and was not taken for text. */
bool fc_search_note_is_strict(const struct fc_query_fault *note);

/* Adds "note" and the members that go with it, if there is one. */
void fc_search_note_json(struct fc_json *json, const struct fc_query_fault *note);

#endif
