#include "store/search/run/steps/named_docs.h"

#include "store/search/read/names.h"
#include "store/search/run/priv.h"
#include "store/util/append.h"

/* Each run of words takes a lookup, so both their length and their number are limited. */
enum { TITLE_WORDS_MAX = 4, QUERY_WORDS_MAX = 8 };

static bool may_be_title(const struct fc_query_term *term)
{
    return term->field == FC_QUERY_ANY || term->field == FC_QUERY_NAME;
}

/* The index keeps only the start of a long title, so that is all that is compared. */
static enum fc_err add_titled(struct fc_search_run *run, struct fc_span title,
                              struct fc_docs **named)
{
    struct fc_docs *docs = fc_docs_create();
    if (!docs)
        return FC_E_NOMEM;
    char start[FC_INDEX_NAME_BYTES];
    const struct fc_span folded = fc_span(start, fc_fold(title, start, sizeof start));
    enum fc_err err = FC_OK;
    if (folded.len > 0)
        err = fc_run_begin_so(run, folded, UINT32_MAX, docs);
    if (!*named && fc_docs_count(docs) > 0) {
        *named = docs;
        return err;
    }
    if (*named)
        fc_docs_or(*named, docs);
    fc_docs_destroy(docs);
    return err;
}

enum fc_err fc_named_docs_find(struct fc_search_run *run, struct fc_docs **out)
{
    const struct fc_query *query = run->query;
    struct fc_span words[QUERY_WORDS_MAX];
    struct fc_buf title = {};
    size_t count = 0;
    enum fc_err err = FC_OK;
    *out = nullptr;
    for (uint16_t i = 0; i < query->term_count && count < QUERY_WORDS_MAX; i++)
        if (may_be_title(&query->terms[i]))
            words[count++] = fc_run_value(run, &query->terms[i]);
    for (size_t first = 0; first < count && err == FC_OK; first++) {
        fc_buf_clear(&title);
        for (size_t i = first; i < count && i < first + TITLE_WORDS_MAX && err == FC_OK; i++) {
            if (i > first)
                fc_buf_text(&title, " ");
            fc_buf_put(&title, words[i]);
            err = fc_buf_check(&title);
            if (err == FC_OK)
                err = add_titled(run, fc_buf_span(&title), out);
        }
    }
    fc_buf_finish(&title);
    return err;
}
