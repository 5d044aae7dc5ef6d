#include <string.h>

#include "store/search/read/names.h"
#include "store/search/run/priv.h"

/* For a longer name, its words must match before any document is read. */
static enum fc_err have_words(struct fc_run *run, const struct fc_query_term *term,
                              struct fc_docs *docs)
{
    struct fc_query_term words = *term;
    struct fc_docs *having = NULL;
    words.match = FC_QUERY_EXACT;
    struct fc_span name = fc_run_value(run, term);
    if (!fc_query_has_word(name) || !memchr(name.data, ' ', name.len)) /* none, or a URL */
        return FC_OK;
    enum fc_err err = fc_run_words(run, &words, NULL, &having);
    if (err == FC_OK)
        fc_docs_and(docs, having);
    fc_docs_destroy(having);
    return err;
}

enum fc_err fc_run_titled(struct fc_run *run, const struct fc_query_term *term,
                          struct fc_docs *docs)
{
    char folded[FC_QUERY_TEXT_BYTES_MAX], begin[FC_INDEX_NAME_BYTES];
    uint32_t list[FC_PHRASE_DOCS_MAX];
    struct fc_span value = fc_run_value(run, term);
    struct fc_span name = fc_span(folded, fc_fold(value, folded, sizeof folded));
    struct fc_span kept = fc_span(begin, fc_fold(value, begin, sizeof begin));
    enum fc_err err = name.len > 0 ? fc_run_begin_so(run, kept, UINT32_MAX, docs) : FC_OK;
    if (err != FC_OK || name.len == kept.len || fc_docs_count(docs) == 0)
        return err;
    err = have_words(run, term, docs);
    if (err == FC_OK && fc_docs_count(docs) > FC_PHRASE_DOCS_MAX) {
        run->result->at_most = true;
        return FC_OK;
    }
    size_t count = err == FC_OK ? fc_docs_up(docs, 0, list, FC_PHRASE_DOCS_MAX) : 0;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool is;
        err = fc_run_is_named(run, list[i], name, &is);
        if (err == FC_OK && !is)
            fc_docs_remove(docs, list[i]);
    }
    return err;
}
