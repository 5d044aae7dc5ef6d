#include "node/http/dsp/scan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/rpc/precedence.h"
#include "node/formats/dsp/upstream.h"
#include "node/http/dsp/entry_dataset.h"
#include "node/os/clock.h"

void fc_dsp_scan_finish(struct fc_dsp_scan *scan)
{
    fc_dsp_query_finish(&scan->query);
    fc_dsp_candidates_finish(&scan->candidates);
    fc_dsp_services_finish(&scan->services);
    fc_buf_finish(&scan->items);
    fc_buf_finish(&scan->content);
}

/* -- a page ------------------------------------------------------------------------------------ */

static void note_page(struct fc_dsp_scan *scan)
{
    scan->last = scan->at;
    for (size_t i = 0; i < FC_DSP_OUTCOMES; i++) {
        scan->left_out[i] += scan->pending[i];
        scan->pending[i] = 0;
    }
}

/* FC_E_AGAIN stops: for now, or for good with `done`. */
static enum fc_err step(void *ctx, const struct fc_entry *entry)
{
    struct fc_dsp_scan *scan = ctx;
    struct fc_buf *items = &scan->items;
    enum fc_dsp_outcome outcome;
    size_t start = items->len;
    bool emits = scan->passed == scan->skip && scan->count < scan->limit;
    if (emits && scan->count > 0) {
        fc_buf_append(items, ",", 1);
    }
    const struct fc_dsp_look look = {.replica = scan->replica,
                                     .query = &scan->query,
                                     .default_policy = scan->default_policy,
                                     .services = emits ? &scan->services : NULL,
                                     .shares = emits ? fc_dsp_shares : NULL,
                                     .ctx = &scan->sharing};
    enum fc_err err =
        fc_dsp_look_at(&look, &scan->feed->participant, entry, &scan->content, items, &outcome);
    err = err == FC_OK ? scan->sharing.err : err;
    if (err != FC_OK || outcome != FC_DSP_DATASET || !emits) {
        items->len = start;
    }
    if (err != FC_OK) {
        return err;
    }
    bool full = outcome == FC_DSP_DATASET && scan->count == scan->limit;
    if (full) {
        scan->more = true;
        scan->done = true;
        return FC_E_AGAIN;
    }
    scan->at = (struct fc_interop_place){true, scan->feed->participant, entry->key_hash};
    scan->pending[outcome] += scan->passed == scan->skip;
    if (outcome == FC_DSP_DATASET && !emits) {
        scan->passed++;
        scan->last = scan->at;
    } else if (outcome == FC_DSP_DATASET) {
        scan->count++;
        note_page(scan);
        if (scan->as_of_ms == 0 || scan->feed->time_ms < scan->as_of_ms) {
            scan->as_of_ms = scan->feed->time_ms;
        }
    }
    return fc_clock_mono_us() >= scan->until_us ? FC_E_AGAIN : FC_OK;
}

/* The key that the query asks for and no other; NULL: it asks for more, or for an id that may be
 * only the end of one. */
static const char *only_id(const struct fc_dsp_query *query)
{
    for (size_t i = 0; i < query->count; i++)
        if (query->criteria[i].field == FC_DSP_ID && !query->criteria[i].way &&
            query->criteria[i].op == FC_DSP_EQUAL && query->criteria[i].right_count == 1 &&
            fc_dsp_upstream_is_key(query->criteria[i].rights[0]))
            return query->criteria[i].rights[0];
    return NULL;
}

/* One entry of the feed at hand, where it has it and it comes after `after`. */
static enum fc_err step_key(struct fc_dsp_scan *scan, const struct fc_hash *key_hash,
                            const struct fc_hash *after)
{
    struct fc_buf hold = {0};
    struct fc_entry entry;
    if (after && fc_hash_cmp(key_hash, after) <= 0) {
        return FC_OK;
    }
    enum fc_err err =
        fc_replica_entry(scan->replica, &scan->feed->participant, key_hash, &hold, &entry);
    if (err == FC_OK) {
        err = step(scan, &entry);
    }
    fc_buf_finish(&hold);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err step_candidates(struct fc_dsp_scan *scan, const struct fc_hash *after)
{
    const struct fc_dsp_candidates *candidates = &scan->candidates;
    const struct fc_hash *participant = &scan->feed->participant;
    enum fc_err err = FC_OK;
    for (size_t i = fc_dsp_candidates_of(candidates, participant);
         err == FC_OK && i < candidates->count &&
         fc_hash_eq(&candidates->list[i].participant, participant);
         i++) {
        err = step_key(scan, &candidates->list[i].key_hash, after);
    }
    return err;
}

static enum fc_err step_feed(void *ctx, const struct fc_feed *feed)
{
    struct fc_dsp_scan *scan = ctx;
    const char *id = only_id(&scan->query);
    int order = scan->at.placed ? fc_hash_cmp(&feed->participant, &scan->at.participant) : 1;
    if (order < 0 || feed->version == 0 ||
        !fc_dsp_query_may_match(&scan->query, &feed->participant)) {
        return FC_OK;
    }
    scan->feed = feed;
    const struct fc_hash place = scan->at.key_hash;
    const struct fc_hash *after = order == 0 ? &place : NULL;
    if (id) {
        const struct fc_hash key_hash = fc_key_hash(fc_span_str(id));
        return step_key(scan, &key_hash, after);
    }
    if (scan->candidates.found) {
        return step_candidates(scan, after);
    }
    return fc_replica_entries(scan->replica, &feed->participant, after, step, scan);
}

enum fc_err fc_dsp_scan_run(struct fc_dsp_scan *scan, struct fc_replica *replica, uint64_t until_us)
{
    enum fc_err err = FC_OK;
    scan->replica = scan->sharing.replica = replica;
    scan->until_us = scan->sharing.until_us = until_us;
    scan->sharing.err = FC_OK;
    if (!scan->asked && !scan->every_entry && !only_id(&scan->query)) {
        err = fc_dsp_candidates_find(replica, &scan->query, &scan->candidates);
    }
    scan->asked = true;
    if (err == FC_OK) {
        err = fc_replica_feeds(replica, step_feed, scan);
    }
    if (err == FC_OK) {
        scan->done = true;
        note_page(scan);
    }
    return err == FC_E_AGAIN ? fc_buf_check(&scan->items) : err;
}

/* -- one dataset ------------------------------------------------------------------------------- */

enum fc_err fc_dsp_dataset_of(struct fc_dsp_sharing *sharing, const struct fc_hash *participant,
                              const struct fc_entry *entry, struct fc_buf *content,
                              struct fc_buf *out)
{
    enum fc_dsp_outcome outcome;
    const struct fc_dsp_look look = {
        .replica = sharing->replica, .shares = fc_dsp_shares, .ctx = sharing};
    enum fc_err err = fc_dsp_look_at(&look, participant, entry, content, out, &outcome);
    err = err == FC_OK ? sharing->err : err;
    return err == FC_OK && outcome != FC_DSP_DATASET ? FC_E_MISSING : err;
}

struct finding {
    struct fc_replica *replica;
    struct fc_dsp_sharing *sharing;
    const struct fc_dsp_query *query; /* what it has to match as well; NULL: nothing */
    struct fc_span default_policy;
    struct fc_buf *out, content;
    struct fc_feed *feed;
    enum fc_dsp_outcome outcome;
    char *lack;
    char reason[FC_DSP_REASON_BYTES]; /* why the protocol cannot hold it; empty: it can */
    bool withheld;
    struct fc_buf choices; /* the keys of those found, for a path, with commas between */
};

static void add_choice(struct finding *finding, struct fc_span key)
{
    struct fc_buf *choices = &finding->choices;
    if (choices->len > 0) {
        fc_buf_append(choices, ", ", 2);
    }
    for (size_t i = 0; i < key.len; i++) {
        char code[4];
        bool as_is = !memchr("#%?", key.data[i], 3);
        snprintf(code, sizeof code, "%%%02X", key.data[i]);
        fc_buf_append(choices, as_is ? (const void *)&key.data[i] : code, as_is ? 1 : 3);
    }
}

/* Why an entry is not on offer whatever it says. */
static void note_lack(struct finding *finding, const struct fc_hash *participant,
                      const struct fc_entry *entry)
{
    const char *lack = entry->state == FC_CONTENT_MISSING   ? "has not reached this node yet"
                       : entry->status == FC_STATUS_ENDED   ? "has ended"
                       : entry->status == FC_STATUS_REVOKED ? "is revoked"
                                                            : NULL;
    if (fc_replica_hidden(finding->replica, participant, entry->version)) {
        return;
    }
    if (entry->state == FC_CONTENT_REFUSED) {
        fc_withheld_text(finding->replica, participant, entry, finding->lack, NULL);
        finding->withheld = true;
    } else if (!finding->withheld && lack) {
        snprintf(finding->lack, FC_WITHHELD_BYTES, "The %s with that id %s",
                 entry->state == FC_CONTENT_MISSING ? "content of the entry" : "entry", lack);
    }
}

/* FC_E_KNOWN stops: it was found. */
static enum fc_err look_in(void *ctx, const struct fc_hash *participant,
                           const struct fc_entry *entry)
{
    struct finding *finding = ctx;
    enum fc_dsp_outcome outcome = FC_DSP_OTHER;
    const struct fc_dsp_look look = {.replica = finding->replica,
                                     .query = finding->query,
                                     .default_policy = finding->default_policy,
                                     .root = true,
                                     .reason = finding->reason,
                                     .shares = fc_dsp_shares,
                                     .ctx = finding->sharing};
    enum fc_err err =
        fc_dsp_look_at(&look, participant, entry, &finding->content, finding->out, &outcome);
    err = err == FC_OK ? finding->sharing->err : err;
    finding->outcome = outcome == FC_DSP_OTHER ? finding->outcome : outcome;
    note_lack(finding, participant, entry);
    if (err == FC_OK && outcome == FC_DSP_DATASET) {
        add_choice(finding, entry->key);
        err = fc_replica_feed(finding->replica, participant, finding->feed);
        return err == FC_OK ? FC_E_KNOWN : err;
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

static int by_key(const void *a, const void *b)
{
    const struct fc_interop_place *left = a, *right = b;
    return fc_hash_cmp(&left->key_hash, &right->key_hash);
}

/* By what its connector calls it, which is the end of its key. Where several call one so, none of
 * them is meant more than the others. */
static enum fc_err look_by_id(struct finding *finding, const char *id)
{
    const struct fc_dsp_query query = {
        .criteria = {{.field = FC_DSP_ID, .op = FC_DSP_EQUAL, .rights = {id}, .right_count = 1}},
        .count = 1};
    struct fc_dsp_candidates found;
    size_t start = finding->out->len, end = start, datasets = 0;
    enum fc_err err = fc_dsp_candidates_find(finding->replica, &query, &found);
    if (err == FC_OK && found.too_many) {
        snprintf(finding->lack, FC_WITHHELD_BYTES,
                 "More than %d entries mention that id: request the dataset by its entry's key",
                 FC_DSP_CANDIDATES_MAX);
    }
    if (found.count > 1) {
        qsort(found.list, found.count, sizeof *found.list, by_key);
    }
    finding->query = &query;
    for (size_t i = 0; i < found.count && err == FC_OK; i++) {
        if (i > 0 && by_key(&found.list[i - 1], &found.list[i]) == 0) {
            continue;
        }
        err = fc_precedence_holders(finding->replica, &found.list[i].key_hash, look_in, finding);
        if (err == FC_E_KNOWN) {
            end = datasets++ == 0 ? finding->out->len : start;
            err = FC_OK;
        }
        finding->out->len = end;
    }
    finding->query = NULL;
    fc_dsp_candidates_finish(&found);
    return err == FC_OK && datasets == 1 ? FC_E_KNOWN : err;
}

enum fc_err fc_dsp_find(struct fc_dsp_sharing *sharing, struct fc_span key,
                        struct fc_span default_policy, struct fc_buf *out, struct fc_feed *feed,
                        enum fc_dsp_outcome *outcome, char lack[FC_WITHHELD_BYTES])
{
    struct finding finding = {.replica = sharing->replica,
                              .sharing = sharing,
                              .default_policy = default_policy,
                              .out = out,
                              .feed = feed,
                              .outcome = FC_DSP_OTHER,
                              .lack = lack};
    const struct fc_hash key_hash = fc_key_hash(key);
    lack[0] = 0;
    char *id = (char *)fc_span_dup(key);
    enum fc_err err =
        id ? fc_precedence_holders(sharing->replica, &key_hash, look_in, &finding) : FC_E_NOMEM;
    if (err == FC_OK && !fc_dsp_upstream_is_key(id)) {
        err = look_by_id(&finding, id);
    }
    free(id);
    fc_buf_finish(&finding.content);
    *outcome = finding.outcome;
    if (err == FC_OK && finding.outcome == FC_DSP_FOREIGN) {
        snprintf(lack, FC_WITHHELD_BYTES, "%s", finding.reason);
    } else if (err == FC_OK && finding.outcome == FC_DSP_DATASET) {
        snprintf(lack, FC_WITHHELD_BYTES, "%.*s", (int)finding.choices.len,
                 (const char *)finding.choices.data);
    }
    fc_buf_finish(&finding.choices);
    if (err == FC_OK) {
        bool withheld = finding.withheld && finding.outcome == FC_DSP_OTHER;
        return withheld ? FC_E_WITHHELD : FC_E_MISSING;
    }
    return err == FC_E_KNOWN ? FC_OK : err;
}
