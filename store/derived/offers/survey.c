/* A survey works in three steps. It compares the visible documents and the facts (facts.h) with the
 * stored ones, turns each difference into names (names.h), and marks as due the documents that have
 * one of those names on their watch list.
 *
 * For example, an offer links an address, so its job put the name of the address's key on its watch
 * list. Editing the address makes a new document appear under that key. The key's name goes into
 * `run->triggers`, and the offer becomes due.
 *
 * A new document has no watch list yet. It is due if the analyser marked it as needing a job
 * (`follow_up`), or if there is evidence for it. */
#include "store/derived/offers/survey.h"

#include "store/derived/offers/evidence.h"
#include "store/derived/offers/facts.h"
#include "store/kv/core/scan.h"

void fc_offer_survey_finish(struct fc_offer_survey *survey)
{
    fc_offer_sets_finish(&survey->stored);
    fc_docs_destroy(survey->appeared);
    fc_docs_destroy(survey->vanished);
    fc_docs_destroy(survey->status_changed);
    fc_buf_finish(&survey->facts);
    *survey = (struct fc_offer_survey){};
}

static struct fc_docs *difference(const struct fc_docs *docs, const struct fc_docs *except)
{
    struct fc_docs *rest = fc_docs_copy(docs);
    if (rest)
        fc_docs_minus(rest, except);
    return rest;
}

/* Adds the documents that are in only one of the two sets. */
static enum fc_err add_differences(struct fc_docs *to, const struct fc_docs *a,
                                   const struct fc_docs *b)
{
    struct fc_docs *only_a = difference(a, b);
    struct fc_docs *only_b = difference(b, a);
    const enum fc_err err = only_a && only_b ? FC_OK : FC_E_NOMEM;
    fc_docs_or(to, only_a);
    fc_docs_or(to, only_b);
    fc_docs_destroy(only_a);
    fc_docs_destroy(only_b);
    return err;
}

static enum fc_err compare_documents(const struct fc_offer_layer *layer,
                                     struct fc_offer_survey *out)
{
    struct fc_docs *const *stored = out->stored.of;
    out->appeared = difference(layer->visible, stored[FC_OFFERS_VISIBLE]);
    out->vanished = difference(stored[FC_OFFERS_VISIBLE], layer->visible);
    out->status_changed = fc_docs_create();
    if (!out->appeared || !out->vanished || !out->status_changed)
        return FC_E_NOMEM;

    enum fc_err err = add_differences(out->status_changed, layer->active, stored[FC_OFFERS_ACTIVE]);
    if (err == FC_OK)
        err = add_differences(out->status_changed, layer->ended, stored[FC_OFFERS_ENDED]);
    if (err == FC_OK)
        err = add_differences(out->status_changed, layer->revoked, stored[FC_OFFERS_REVOKED]);
    fc_docs_minus(out->status_changed, out->appeared);
    fc_docs_minus(out->status_changed, out->vanished);
    return err;
}

enum fc_err fc_offer_survey_compare(struct fc_offer_run *run, struct fc_offer_survey *out)
{
    struct fc_offer_layer *layer = run->layers;
    struct fc_span facts = {};
    *out = (struct fc_offer_survey){};
    enum fc_err err = fc_offer_sets_read(layer->txn, &out->stored);
    if (err == FC_OK)
        err = compare_documents(layer, out);
    if (err == FC_OK)
        err = fc_evidence_exists(run, nullptr, &out->has_dependencies);
    if (err != FC_OK)
        return err;

    /* TRACKED documents are those with the stored results of a job, and so with a watch list. */
    out->has_dependencies |= fc_docs_count(out->stored.of[FC_OFFERS_TRACKED]) > 0 ||
                             fc_docs_count_and(out->appeared, layer->follow_up) > 0;
    if (!out->has_dependencies)
        return FC_OK;
    err = fc_offer_facts_collect(run, &out->facts);
    if (err == FC_OK)
        err = fc_offer_row_get(layer->txn, fc_offer_key(FC_OFFER_ROW_FACTS), &facts);
    out->facts_changed = !fc_span_eq(facts, fc_buf_span(&out->facts));
    return err;
}

uint64_t fc_offer_survey_pending(const struct fc_offer_run *run,
                                 const struct fc_offer_survey *survey)
{
    const uint64_t known = fc_docs_count(survey->stored.of[FC_OFFERS_DUE]) +
                           fc_docs_count_and(survey->appeared, run->layers[0].follow_up);
    const bool changed = survey->facts_changed || fc_docs_count(survey->appeared) > 0 ||
                         fc_docs_count(survey->vanished) > 0 ||
                         fc_docs_count(survey->status_changed) > 0;
    if (known == 0 && survey->has_dependencies && changed)
        return 1; /* the changes may make jobs due */
    return known;
}

/* -- from changes to names --------------------------------------------------------------------- */

/* The state of a pass over the documents that have appeared or changed their status. */
struct change_scan {
    struct fc_offer_run *run;
    /* `has_watchers` is set if any document has a stored watch list, and `has_evidence` if the
     * catalogue has any evidence. Lookups that cannot find anything are skipped. */
    bool has_watchers, has_evidence;
    /* These two members save a lookup for consecutive documents of one feed. `generation`
     * identifies the previous document's feed. */
    uint32_t generation;
    bool is_holder; /* a register has a row about that feed's owner */
};

/* Sets `*found` if evidence is filed under any name of this entry. */
static enum fc_err has_evidence(struct change_scan *scan, const struct fc_stored_entry *stored,
                                uint32_t subject, bool *found)
{
    const struct fc_hash *participant = &stored->participant;
    const struct fc_offer_name holder = fc_offer_name_of_holder(participant);
    const struct fc_offer_name names[] = {
        fc_offer_name_of_labelled(&stored->entry.key_hash),
        fc_offer_name_in_feed(participant, fc_get_be32(stored->entry.key_hash.b)),
        fc_offer_name_in_feed(participant, subject)};
    enum fc_err err = FC_OK;
    if (scan->generation != stored->generation)
        err = fc_evidence_exists(scan->run, &holder, &scan->is_holder);
    scan->generation = stored->generation;
    /* A register row about the feed's owner concerns all its entries, except supporting ones such
     * as addresses. */
    *found = scan->is_holder && !fc_docs_has(scan->run->layers[0].supporting, stored->doc);
    const size_t name_count = subject ? 3 : 2; /* 0 means that the entry has no separate subject */
    for (size_t i = 0; i < name_count && err == FC_OK && !*found; i++)
        err = fc_evidence_exists(scan->run, &names[i], found);
    return err;
}

/* Reports a changed document's names, so that its watchers become due. The document itself is due
 * if there is evidence for it. */
static enum fc_err record_changed_document(struct change_scan *scan, uint32_t doc,
                                           struct fc_docs *due)
{
    struct fc_offer_run *run = scan->run;
    struct fc_stored_entry stored;
    uint32_t subject = 0;
    bool found = false;
    enum fc_err err = fc_layer_locate(run->layers, doc, &stored);
    if (err == FC_OK)
        err = fc_layer_subject(run->layers, doc, &subject);

    if (err == FC_OK && scan->has_watchers) {
        const uint32_t key = fc_get_be32(stored.entry.key_hash.b);
        fc_docs_add(run->triggers.names,
                    fc_offer_name_hash(fc_offer_name_in_feed(&stored.participant, key)));
        if (subject)
            fc_docs_add(run->triggers.names,
                        fc_offer_name_hash(fc_offer_name_in_feed(&stored.participant, subject)));
    }
    if (err == FC_OK && scan->has_evidence && !fc_docs_has(due, doc))
        err = has_evidence(scan, &stored, subject, &found);
    if (found)
        fc_docs_add(due, doc);
    return err;
}

static enum fc_err record_changed_documents(struct fc_offer_run *run,
                                            const struct fc_offer_survey *survey,
                                            struct fc_docs *due)
{
    struct change_scan scan = {
        .run = run, .has_watchers = fc_docs_count(survey->stored.of[FC_OFFERS_TRACKED]) > 0};
    const struct fc_docs *const changed[] = {survey->appeared, survey->status_changed};
    enum fc_err err = fc_evidence_exists(run, nullptr, &scan.has_evidence);
    if (!scan.has_watchers && !scan.has_evidence)
        return err;

    for (size_t i = 0; i < sizeof changed / sizeof changed[0]; i++)
        for (struct fc_doc_walk walk = {.docs = changed[i]};
             err == FC_OK && fc_doc_walk_next(&walk);)
            err = record_changed_document(&scan, walk.doc, due);
    for (struct fc_doc_walk walk = {.docs = survey->vanished}; fc_doc_walk_next(&walk);)
        fc_docs_add(run->triggers.names, fc_offer_name_hash(fc_offer_name_of_doc(walk.doc)));
    return err;
}

static enum fc_err record_changed_facts(struct fc_offer_run *run,
                                        const struct fc_offer_survey *survey)
{
    struct fc_span before;
    const enum fc_err err =
        fc_offer_row_get(run->layers[0].txn, fc_offer_key(FC_OFFER_ROW_FACTS), &before);
    fc_offer_facts_compare(before, fc_buf_span(&survey->facts), run->triggers.names);
    /* A private view cannot tell which public evidence has changed, so all its documents are
     * due. */
    if (run->layer_count > 1 &&
        fc_docs_has(run->triggers.names, fc_offer_name_hash(fc_offer_name_of_public_evidence())))
        fc_docs_or(run->triggers.docs, run->layers[0].visible);
    return err;
}

/* Adds the documents that are in both sets. */
static enum fc_err add_common(struct fc_docs *to, const struct fc_docs *a, const struct fc_docs *b)
{
    struct fc_docs *both = fc_docs_and_of(a, b);
    fc_docs_or(to, both);
    fc_docs_destroy(both);
    return both ? FC_OK : FC_E_NOMEM;
}

/* Replaces the contents of `docs`. Intersecting with NULL empties a set. */
static void assign_set(struct fc_docs *docs, const struct fc_docs *with)
{
    fc_docs_and(docs, nullptr);
    fc_docs_or(docs, with);
}

enum fc_err fc_offer_survey_apply(struct fc_offer_run *run, const struct fc_offer_survey *survey,
                                  struct fc_offer_sets *sets)
{
    const struct fc_offer_layer *layer = run->layers;
    struct fc_docs *due = sets->of[FC_OFFERS_DUE];
    assign_set(sets->of[FC_OFFERS_VISIBLE], layer->visible);
    assign_set(sets->of[FC_OFFERS_ACTIVE], layer->active);
    assign_set(sets->of[FC_OFFERS_ENDED], layer->ended);
    assign_set(sets->of[FC_OFFERS_REVOKED], layer->revoked);
    if (!survey->has_dependencies)
        return FC_OK;

    /* Documents that are marked `follow_up` need a job when they appear or change their status. A
     * vanished document needs one to delete its stored results. */
    enum fc_err err = add_common(due, survey->appeared, layer->follow_up);
    if (err == FC_OK)
        err = add_common(due, survey->status_changed, layer->follow_up);
    if (err == FC_OK)
        err = add_common(due, survey->vanished, sets->of[FC_OFFERS_TRACKED]);
    if (err == FC_OK && survey->facts_changed)
        err = record_changed_facts(run, survey);
    if (err == FC_OK)
        err = record_changed_documents(run, survey, due);
    if (err == FC_OK)
        err = fc_offer_survey_mark_due(run, nullptr, 0, sets);
    if (err != FC_OK)
        return err;
    return add_common(sets->of[FC_OFFERS_FRESH], survey->appeared, due);
}

/* -- from names to documents ------------------------------------------------------------------- */

/* Every name on every watch list is tested, and most have not changed. A filter rules those out
 * faster than the set of changed names does. For each changed name, it has the bit `name %
 * FILTER_BITS` set. */
enum { FILTER_BITS = 1 << 16 };

/* With more changed names than this, hardly any section's filter would rule them all out. */
enum { FEW_NAMES = 64 };

struct matcher {
    struct fc_offer_triggers *triggers;
    uint64_t filter[FILTER_BITS / 64];
    uint32_t few_names[FEW_NAMES]; /* the changed names as an array, if they are so few */
    size_t few_count;
};

/* Triggers the document if a name on its watch list has changed. The first name is skipped: it only
 * records the document's key, for when the document is gone. */
static void match_watch_list(struct matcher *matcher, uint32_t doc, struct fc_span watched)
{
    struct fc_offer_triggers *triggers = matcher->triggers;
    for (size_t at = sizeof(uint32_t); at + sizeof(uint32_t) <= watched.len;
         at += sizeof(uint32_t)) {
        uint32_t name;
        memcpy(&name, watched.data + at, sizeof name);
        const bool may_have_changed = (matcher->filter[name % FILTER_BITS / 64] >> (name % 64)) & 1;
        if (!may_have_changed || !fc_docs_has(triggers->names, name))
            continue;
        fc_docs_add(fc_docs_has(triggers->urgent_names, name) ? triggers->urgent_docs
                                                              : triggers->docs,
                    doc);
    }
}

/* Matches the stored watch lists of the sections from `first` to `last`. Appends all their names to
 * `all_names`, unless that is NULL. */
static enum fc_err match_sections(struct matcher *matcher, struct fc_txn *txn, uint32_t first,
                                  uint32_t last, struct fc_buf *all_names)
{
    const struct fc_page_table table = fc_offer_watched_table();
    const struct fc_index_key from =
        fc_offer_key_numbered(FC_OFFER_ROW_WATCHED, first << (FC_WATCH_SECTION_BITS - table.bits));
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_INDEX, fc_index_span(&from), table.prefix.len);
    while (fc_kv_scan_next(&scan)) {
        struct fc_page_reader reader = fc_page_reader(scan.key, scan.value, table.bits);
        if (reader.first >> FC_WATCH_SECTION_BITS > last)
            break;
        while (fc_page_next(&reader)) {
            match_watch_list(matcher, reader.doc, reader.record);
            if (all_names)
                fc_buf_append(all_names, reader.record.data, reader.record.len);
        }
        if (reader.rest.len > 0)
            scan.err = FC_E_CORRUPT;
    }
    return fc_kv_scan_end(&scan);
}

/* Reads a section unless its filter rules out all changed names, and makes the filter if there is
 * none. */
static enum fc_err match_filtered(struct matcher *matcher, struct fc_offer_run *run,
                                  uint32_t section)
{
    struct fc_watch_filters *filters = run->watch_filters;
    struct fc_txn *txn = run->layers[0].txn;
    if (!fc_watch_filters_may_match(filters, section, matcher->few_names, matcher->few_count))
        return FC_OK;
    if (fc_watch_filters_has(filters, section))
        return match_sections(matcher, txn, section, section, nullptr);

    struct fc_buf all_names = {};
    const enum fc_err err = match_sections(matcher, txn, section, section, &all_names);
    if (err == FC_OK && !all_names.failed)
        fc_watch_filters_set(filters, section, fc_buf_span(&all_names));
    fc_buf_finish(&all_names);
    return err;
}

/* `tracked` has the documents with a stored watch list. It is used only with filters. */
static enum fc_err match_stored(struct matcher *matcher, struct fc_offer_run *run,
                                const struct fc_docs *tracked)
{
    if (!run->watch_filters || fc_docs_count(run->triggers.names) > FEW_NAMES)
        return match_sections(matcher, run->layers[0].txn, 0, UINT32_MAX, nullptr);

    enum fc_err err = FC_OK;
    uint32_t below = UINT32_MAX, doc;
    matcher->few_count = fc_docs_up(run->triggers.names, 0, matcher->few_names, FEW_NAMES);
    /* Visits the sections that have a tracked document, from the last to the first. */
    while (err == FC_OK && fc_docs_down(tracked, below, &doc, 1) > 0) {
        const uint32_t section = doc >> FC_WATCH_SECTION_BITS;
        err = match_filtered(matcher, run, section);
        below = section << FC_WATCH_SECTION_BITS;
    }
    return err;
}

enum fc_err fc_offer_survey_mark_due(struct fc_offer_run *run, const struct fc_offer_job *jobs,
                                     size_t count, struct fc_offer_sets *sets)
{
    struct fc_offer_triggers *triggers = &run->triggers;
    struct matcher matcher = {.triggers = triggers};
    enum fc_err err = FC_OK;
    fc_docs_or(triggers->names, triggers->urgent_names);
    /* This set holds name hashes, so `walk.doc` is one of those. */
    for (struct fc_doc_walk walk = {.docs = triggers->names}; fc_doc_walk_next(&walk);)
        matcher.filter[walk.doc % FILTER_BITS / 64] |= (uint64_t)1 << (walk.doc % 64);
    if (fc_docs_count(triggers->names) > 0)
        err = match_stored(&matcher, run, sets->of[FC_OFFERS_TRACKED]);
    for (size_t i = 0; i < count; i++)
        match_watch_list(&matcher, jobs[i].doc, fc_buf_span(&jobs[i].watched));

    fc_docs_or(sets->of[FC_OFFERS_DUE], triggers->docs);
    fc_docs_or(sets->of[FC_OFFERS_DUE], triggers->urgent_docs);
    fc_docs_or(sets->of[FC_OFFERS_URGENT], triggers->urgent_docs);

    /* Intersecting with NULL empties a set. */
    fc_docs_and(triggers->names, nullptr);
    fc_docs_and(triggers->urgent_names, nullptr);
    fc_docs_and(triggers->docs, nullptr);
    fc_docs_and(triggers->urgent_docs, nullptr);
    return err;
}
