#include "node/http/xfsc/xfsc_issuers.h"

#include "node/http/xfsc/xfsc.h"
#include "store/search/run/identifiers.h"

struct search {
    struct fc_replica *replica;
    const struct fc_query_matches *index;
    struct fc_span list;
    struct fc_docs *issued;
};

static enum fc_err add_feed(void *ctx, const struct fc_feed *feed)
{
    const struct search *search = ctx;
    struct fc_participant about;
    char own[FC_XFSC_URN_BYTES];
    struct fc_span rest = search->list, value;
    if (fc_ledger_participant(fc_replica_ledger(search->replica), &feed->participant, &about) !=
        FC_OK) {
        return FC_OK;
    }
    const struct fc_span id = fc_xfsc_participant_id(&about, own);
    while (fc_xfsc_next(&rest, &value))
        if (fc_span_eq(value, id))
            return fc_identifiers_published(search->index, feed, search->issued);
    return FC_OK;
}

enum fc_err fc_xfsc_issuers_keep(struct fc_replica *replica, const struct fc_query_matches *index,
                                 struct fc_span list, struct fc_docs *docs)
{
    struct search search = {replica, index, list, fc_docs_create()};
    struct fc_span value;
    enum fc_err err = search.issued ? fc_replica_feeds(replica, add_feed, &search) : FC_E_NOMEM;
    while (err == FC_OK && fc_xfsc_next(&list, &value))
        err = fc_identifiers_issued(index, value, search.issued);
    fc_docs_and(docs, search.issued);
    fc_docs_destroy(search.issued);
    return err;
}
