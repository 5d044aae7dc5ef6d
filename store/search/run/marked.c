#include "store/search/run/marked.h"

#include "store/index/analyser/filter_values.h"
#include "store/search/read/search_run.h"

enum fc_err fc_marked_find(const struct fc_query_matches *matches, enum fc_access_mark mark,
                           struct fc_docs **docs)
{
    const uint8_t item[] = {FC_FILTER_ACCESS, (uint8_t)mark};
    *docs = fc_docs_create();
    if (!*docs)
        return FC_E_NOMEM;
    const enum fc_err err =
        fc_run_item(matches->run, FC_TAG_FILTER, fc_span(item, sizeof item), *docs);
    fc_docs_and(*docs, matches->run->found);
    return err;
}

enum fc_err fc_marked_take(struct fc_query_matches *matches, enum fc_access_mark mark,
                           struct fc_docs **docs)
{
    const enum fc_err err = fc_marked_find(matches, mark, docs);
    if (err == FC_OK && fc_docs_count(*docs) > 0) {
        fc_docs_minus(matches->run->found, *docs);
        matches->count = fc_docs_count(matches->run->found);
    }
    return err;
}
