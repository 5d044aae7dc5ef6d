/* Who speaks in an offer: the filters `origin` and `list`, and the same facts for a hit. Both
 * depend on what the offer's own terms cannot hold: its signer's certificate, its list entry and
 * the time. */
#include "store/derived/offers/lookup.h"
#include "store/derived/offers/tables/rows.h"
#include "store/index/analyser/origin_values.h"
#include "store/search/run/priv.h"
#include "store/util/ascii.h"

/* Adds those of `candidates` that are in a participant's feed. `candidates` is changed. */
static enum fc_err add_in_feed(struct fc_search_run *part, const struct fc_hash *participant,
                               struct fc_docs *candidates, struct fc_docs *docs)
{
    struct fc_feed feed;
    if (fc_docs_count(candidates) == 0)
        return FC_OK;
    enum fc_err err = fc_replica_feed(part->replica, participant, &feed);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    struct fc_docs *in_feed = fc_docs_create();
    err = in_feed ? fc_run_generation(part, feed.generation, in_feed) : FC_E_NOMEM;
    fc_docs_and(candidates, in_feed);
    fc_docs_or(docs, candidates);
    fc_docs_destroy(in_feed);
    return err;
}

static enum fc_err add_item(struct fc_search_run *part, struct fc_filter_item item,
                            struct fc_docs *docs)
{
    return fc_run_item(part, FC_TAG_FILTER, fc_span(item.bytes, item.len), docs);
}

/* -- origin ------------------------------------------------------------------------------------ */

static enum fc_err add_own(struct fc_search_run *part, struct fc_docs *docs)
{
    const struct fc_ledger *ledger = part->replica->ledger;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger) && err == FC_OK; i++) {
        struct fc_participant who;
        struct fc_origin_marks marks;
        struct fc_docs *marked = fc_docs_create();
        fc_ledger_participant_at(ledger, i, &who);
        fc_run_signer_marks(part, &who.certificate->certificate, &marks);
        err = marked ? FC_OK : FC_E_NOMEM;
        for (uint32_t k = 0; k < marks.count && err == FC_OK; k++)
            err = add_item(part, fc_origin_item(marks.items[k]), marked);
        if (err == FC_OK)
            err = add_in_feed(part, &who.id, marked, docs);
        fc_docs_destroy(marked);
    }
    return err;
}

static enum fc_err add_copies(struct fc_search_run *part, struct fc_docs *docs)
{
    struct fc_docs *named = fc_docs_create(), *own = fc_docs_create();
    enum fc_err err = named && own ? add_own(part, own) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_run_filter_term(part, FC_FILTER_ORIGIN, fc_span("", 0), named);
    if (err == FC_OK) {
        fc_docs_minus(named, own);
        fc_docs_or(docs, named);
    }
    fc_docs_destroy(named);
    fc_docs_destroy(own);
    return err;
}

/* -- lists ------------------------------------------------------------------------------------- */

struct list_test {
    struct fc_search_run *part;
    bool accepts_imports;
};

static bool is_in_date(struct fc_span value, const void *ctx)
{
    const struct list_test *test = ctx;
    struct fc_list_check check;
    if (!fc_list_check_read(value, &check))
        return false;
    const enum fc_list_state state =
        fc_list_state(check, test->part->query->now_ms, &test->part->result->next_change_ms);
    return state == FC_LIST_CURRENT || (state == FC_LIST_IMPORTED && test->accepts_imports);
}

/* `holder` is the part that has the list entry `doc`. */
static enum fc_err add_members(struct fc_search_run *part, struct fc_search_run *holder,
                               uint32_t doc, struct fc_docs *docs)
{
    struct fc_index_doc place;
    struct fc_index_generation of;
    struct fc_entry entry;
    enum fc_err err = fc_run_doc(holder, doc, &place);
    if (err == FC_OK)
        err = fc_index_generation_get(holder->txn, place.generation, &of);
    if (err == FC_OK)
        err = fc_run_entry(holder, &place, &entry);
    if (err != FC_OK || entry.status != FC_STATUS_ACTIVE)
        return err == FC_E_MISSING ? FC_OK : err;
    struct fc_docs *members = fc_docs_create();
    err = members ? add_item(part, fc_list_member_item(&place.key_hash), members) : FC_E_NOMEM;
    if (err == FC_OK)
        err = add_in_feed(part, &of.participant, members, docs);
    fc_docs_destroy(members);
    return err;
}

static enum fc_err add_lists_of(const struct list_test *test, struct fc_search_run *holder,
                                struct fc_docs *docs)
{
    struct fc_docs *entries = fc_docs_create();
    if (!entries)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_tested_terms(holder, FC_FILTER_LIST_CHECK, is_in_date, test, entries);
    if (err == FC_OK)
        fc_docs_and(entries, holder->seen);
    for (struct fc_doc_walk walk = {.docs = entries}; err == FC_OK && fc_doc_walk_next(&walk);)
        err = add_members(test->part, holder, walk.doc, docs);
    fc_docs_destroy(entries);
    return err;
}

/* A restricted offer may belong to a list that is public in part. */
static enum fc_err add_in_date(struct fc_search_run *part, bool accepts_imports,
                               struct fc_docs *docs)
{
    const struct list_test test = {part, accepts_imports};
    enum fc_err err = add_lists_of(&test, part, docs);
    if (err == FC_OK && part->view > 0)
        err = add_lists_of(&test, fc_run_public(part), docs);
    return err;
}

enum fc_err fc_run_stale_lists(struct fc_search_run *part, struct fc_docs *docs)
{
    struct fc_docs *listed = fc_docs_create(), *in_date = fc_docs_create();
    enum fc_err err = FC_E_NOMEM;
    if (listed && in_date)
        err = fc_run_filter_term(part, FC_FILTER_LIST, fc_span("", 0), listed);
    if (err == FC_OK && fc_docs_count(listed) > 0) {
        err = add_in_date(part, true, in_date);
        fc_docs_minus(listed, in_date);
        fc_docs_or(docs, listed);
    }
    fc_docs_destroy(listed);
    fc_docs_destroy(in_date);
    return err;
}

enum fc_err fc_run_origin_filter(struct fc_search_run *part, const struct fc_query_term *term,
                                 struct fc_docs *docs)
{
    const struct fc_span value = fc_run_value(part, term);
    if (fc_ascii_eq(value, "own"))
        return add_own(part, docs);
    if (fc_ascii_eq(value, "copy"))
        return add_copies(part, docs);
    return FC_OK;
}

enum fc_err fc_run_list_filter(struct fc_search_run *part, const struct fc_query_term *term,
                               struct fc_docs *docs)
{
    const struct fc_span value = fc_run_value(part, term);
    if (fc_ascii_eq(value, "current"))
        return add_in_date(part, false, docs);
    return fc_ascii_eq(value, "stale") ? fc_run_stale_lists(part, docs) : FC_OK;
}

/* -- a hit ------------------------------------------------------------------------------------- */

static enum fc_err describe_list(struct fc_search_run *part, const char *key,
                                 struct fc_query_hit *hit)
{
    struct fc_buf content = {}, text = {};
    struct fc_list_entry entry;
    struct fc_json *json = fc_json_create();
    enum fc_err err = fc_offer_list_entry(part->replica, &hit->participant, key, &content);
    (void)fc_list_entry_read(fc_buf_span(&content), &entry);
    const enum fc_list_state state =
        fc_list_state(entry.check, part->query->now_ms, &part->result->next_change_ms);
    fc_list_json(json, nullptr, &entry, state);
    if (err == FC_OK)
        err = fc_json_write(json, &text);
    hit->list = fc_run_keep(part, fc_buf_span(&text));
    fc_json_destroy(json);
    fc_buf_finish(&content);
    fc_buf_finish(&text);
    return err;
}

enum fc_err fc_run_hit_origin(struct fc_search_run *part, const struct fc_cached_hit *cached,
                              const struct fc_origin_marks *signer, struct fc_query_hit *hit)
{
    struct fc_origin_marks marks;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < cached->fact_count && err == FC_OK; i++) {
        const struct fc_document_fact *fact = &cached->facts[i];
        if (fact->field == FC_FIELD_LIST)
            err = describe_list(part, fact->text, hit);
        if (fact->field != FC_FIELD_ORIGIN)
            continue;
        fc_origin_marks_from_text(fact->text, &marks);
        hit->origin = fc_offer_origin(&marks, signer);
        hit->is_listed_copy = fc_origin_is_listed_copy(&marks, signer);
    }
    return err;
}
