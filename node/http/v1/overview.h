/* What the catalogue has to offer: machines, other services and data, each with example questions
 * that find something in it. The home page and "How to search" show it. */
#ifndef FC_NODE_HTTP_V1_OVERVIEW_H
#define FC_NODE_HTTP_V1_OVERVIEW_H

#include "node/control/i18n/messages.h"
#include "node/state/restricted/readable.h"

enum { FC_OVERVIEW_SECTIONS_MAX = 3, FC_OVERVIEW_QUESTIONS_MAX = 3 };

/* Its strings are static. `title` and `questions` are in the reader's language. */
struct fc_overview_section {
    const char *name; /* "machines", "services" or "data" */
    const char *title;
    const char *query; /* finds all of its entries */
    uint64_t total;
    const char *questions[FC_OVERVIEW_QUESTIONS_MAX];
    size_t question_count;
};

struct fc_overview {
    struct fc_overview_section sections[FC_OVERVIEW_SECTIONS_MAX]; /* none is empty */
    size_t section_count;
};

/* Returns FC_E_MISSING while there is no index, or another error of a search. */
enum fc_err fc_overview_read(const struct fc_readable *readable, const struct fc_words *words,
                             uint64_t now_ms, struct fc_overview *out);

/* Returns the title of the section whose query `text` is, or NULL. */
const char *fc_overview_title_of(const struct fc_words *words, struct fc_span text);

/* Writes the member `sections`. */
void fc_overview_json(struct fc_json *json, const struct fc_overview *overview);

#endif
