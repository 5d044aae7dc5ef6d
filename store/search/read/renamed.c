#include "store/search/read/renamed.h"

#include "store/core/ledger/former_names.h"
#include "store/core/ledger/traits.h"
#include "store/index/analyser/origin_values.h"

enum fc_err fc_run_former_name_docs(struct fc_search_run *part, const struct fc_hash *member,
                                    struct fc_docs *docs)
{
    const struct fc_ledger *ledger = part->replica->ledger;
    struct fc_feed feed;
    if (!(fc_ledger_traits(ledger, member) & FC_TRAIT_RENAMED))
        return FC_OK;
    enum fc_err err = fc_replica_feed(part->replica, member, &feed);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;

    struct fc_docs *named = fc_docs_create();
    struct fc_docs *in_feed = fc_docs_create();
    err = named && in_feed ? fc_run_generation(part, feed.generation, in_feed) : FC_E_NOMEM;
    struct fc_span name;
    size_t cursor = 0;
    while (err == FC_OK && fc_ledger_next_former_name(ledger, member, &cursor, &name)) {
        const struct fc_filter_item item = fc_origin_item(fc_origin_mark_of_name(name));
        err = fc_run_item(part, FC_TAG_FILTER, fc_span(item.bytes, item.len), named);
    }
    if (err == FC_OK) {
        fc_docs_and(named, in_feed);
        fc_docs_or(docs, named);
    }
    fc_docs_destroy(named);
    fc_docs_destroy(in_feed);
    return err;
}

enum fc_err fc_run_renamed_to(struct fc_search_run *part, struct fc_span name, struct fc_docs *docs)
{
    const uint64_t wanted = fc_origin_mark_of_name(name);
    struct fc_participant member;
    size_t cursor = 0;
    enum fc_err err = FC_OK;
    while (err == FC_OK &&
           fc_ledger_next_with_trait(part->replica->ledger, FC_TRAIT_RENAMED, &cursor, &member))
        if (fc_origin_mark_of_name(member.certificate->certificate.name) == wanted)
            err = fc_run_former_name_docs(part, &member.id, docs);
    return err;
}
