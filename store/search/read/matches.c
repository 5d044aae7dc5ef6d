#include "store/search/read/matches.h"

#include "store/search/read/search_run.h"

enum fc_err fc_query_matches_from(const struct fc_query_matches *matches, uint32_t from,
                                  struct fc_query_document *document)
{
    struct fc_search_run *run = matches->run;
    struct fc_index_doc doc;
    struct fc_index_generation generation;
    /* Take the lowest matching number from `from` on. The document's record names its generation,
     * the stored copy of its feed, and that gives the participant. */
    if (fc_docs_up(run->found, from, &document->number, 1) == 0)
        return FC_E_MISSING;
    enum fc_err err = fc_run_doc(run, document->number, &doc);
    if (err == FC_OK)
        err = fc_index_generation_get(run->txn, doc.generation, &generation);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    document->participant = generation.participant;
    document->key_hash = doc.key_hash;
    return FC_OK;
}
