#include "node/http/dsp/scan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dsp/upstream_ids.h"
#include "node/http/dsp/entry_dataset.h"
#include "node/http/dsp/unlisted.h"
#include "node/os/clock.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/strict.h"

void fc_dsp_scan_finish(struct fc_dsp_scan *scan)
{
    fc_dsp_query_finish(&scan->query);
    fc_dsp_candidates_finish(&scan->candidates);
    fc_dsp_services_finish(&scan->services);
    fc_buf_finish(&scan->items);
    fc_buf_finish(&scan->content);
    fc_buf_finish(&scan->places);
    fc_dsp_sharing_finish(&scan->sharing);
}

/* How to look at an entry of `from`, one of `readable`. */
static struct fc_dsp_look look_from(const struct fc_readable *readable, struct fc_replica *from,
                                    struct fc_dsp_sharing *sharing)
{
    bool restricted = from != readable->replica;
    return (struct fc_dsp_look){.replica = from,
                                .readable = restricted ? readable : NULL,
                                .shares = restricted ? fc_dsp_restricted_shares : fc_dsp_shares,
                                .ctx = sharing};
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

/* The work for an entry's row, and how many bytes are read or parsed for one unit. */
enum { ROW_WORK = 3, READ_BYTES = 110, PARSED_BYTES = 48, PARSE_WORK = 10 };

/* A bucket is counted only if one slice reads all of it, so a slice waits for so many entries. */
enum { BUCKET_OVERTIME = 64 };

static uint64_t entry_work(size_t read, uint64_t parsed, uint64_t filter_ns)
{
    return ROW_WORK + read / READ_BYTES + (parsed ? PARSE_WORK + parsed / PARSED_BYTES : 0) +
           filter_ns / 1000;
}

/* Counts the work for the entry at `scan->at`. FC_E_AGAIN: it is time to stop. */
static enum fc_err spend(struct fc_dsp_scan *scan, uint64_t work)
{
    scan->work += work;
    scan->spent = scan->work_max > 0 && scan->work >= scan->work_max && !scan->located &&
                  (!scan->fills || scan->hands_over || scan->count == scan->limit);
    bool may_pause = !scan->bucket.tally || ++scan->bucket.entries > BUCKET_OVERTIME;
    return scan->spent || (may_pause && fc_clock_mono_us() >= scan->until_us) ? FC_E_AGAIN : FC_OK;
}

static void note_reference(void *ctx, const struct fc_entry *from, const struct fc_hash *to)
{
    fc_dsp_tally_refer(ctx, &from->key_hash, to);
}

/* Records the bucket at hand and the empty ones after it, and moves to the start of `next`. */
static void leave_bucket(struct fc_dsp_scan *scan, uint32_t next)
{
    static const uint64_t none[FC_DSP_OUTCOMES];
    struct fc_dsp_tally *tally = scan->bucket.tally;
    if (scan->bucket.whole)
        fc_dsp_tally_set(tally, scan->bucket.number, scan->bucket.counts);
    for (uint32_t empty = scan->bucket.number + 1; empty < next; empty++)
        fc_dsp_tally_set(tally, empty, none);
    scan->at = (struct fc_interop_place){true, scan->feed->participant,
                                         fc_dsp_tally_last_key(tally, next - 1)};
    scan->bucket = (struct fc_dsp_bucket){.tally = tally, .number = next, .whole = true};
}

/* Before an entry is read. FC_E_KNOWN: it begins a bucket that is counted already. FC_E_AGAIN: it
 * is time to stop. */
static enum fc_err enter_bucket(struct fc_dsp_scan *scan, const struct fc_hash *key_hash)
{
    const struct fc_dsp_tally *tally = scan->bucket.tally;
    if (!tally || fc_dsp_tally_bucket(tally, key_hash) == scan->bucket.number)
        return FC_OK;
    leave_bucket(scan, fc_dsp_tally_bucket(tally, key_hash));
    if (fc_clock_mono_us() >= scan->until_us)
        return FC_E_AGAIN;
    return fc_dsp_tally_has(tally, scan->bucket.number) ? FC_E_KNOWN : FC_OK;
}

/* FC_E_AGAIN stops: for now, or for good with `done` or `spent`. */
static enum fc_err step(struct fc_dsp_scan *scan, struct fc_replica *from,
                        const struct fc_entry *entry)
{
    struct fc_buf *items = &scan->items;
    enum fc_dsp_outcome outcome;
    size_t start = items->len;
    uint64_t parsed = 0, filter_ns = 0;
    bool emits = scan->passed == scan->skip && scan->count < scan->limit;
    bool writes = emits && !scan->tallies;
    if (writes && scan->count > 0)
        fc_buf_append(items, ",", 1);
    struct fc_dsp_look look = look_from(&scan->readable, from, &scan->sharing);
    look.query = &scan->query;
    look.parsed = &parsed;
    look.filter_ns = &filter_ns;
    look.default_policy = scan->default_policy;
    look.services = writes ? &scan->services : NULL;
    look.shares = writes ? look.shares : NULL;
    look.refers = scan->bucket.tally ? note_reference : NULL;
    look.refers_ctx = scan->bucket.tally;
    enum fc_err err =
        fc_dsp_look_at(&look, &scan->feed->participant, entry, &scan->content, items, &outcome);
    err = err == FC_OK ? scan->sharing.err : err;
    if (err != FC_OK || outcome != FC_DSP_DATASET || !writes)
        items->len = start;
    if (err != FC_OK)
        return err;
    bool full = outcome == FC_DSP_DATASET && scan->count == scan->limit;
    if (full) {
        scan->more = true;
        scan->done = true;
        return FC_E_AGAIN;
    }
    scan->at = (struct fc_interop_place){true, scan->feed->participant, entry->key_hash};
    scan->pending[outcome] += scan->passed == scan->skip;
    scan->bucket.counts[outcome]++;
    scan->bucket.whole = scan->bucket.whole && entry->state != FC_CONTENT_MISSING;
    if (outcome == FC_DSP_DATASET && !emits) {
        scan->passed++;
        scan->last = scan->counts_after = scan->at;
    } else if (outcome == FC_DSP_DATASET) {
        scan->count++;
        fc_buf_append(&scan->places, &scan->at, sizeof scan->at);
        note_page(scan);
        if (scan->as_of_ms == 0 || scan->feed->time_ms < scan->as_of_ms)
            scan->as_of_ms = scan->feed->time_ms;
    }
    return spend(scan, entry_work(scan->content.len, parsed, filter_ns));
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
    if (after && fc_hash_cmp(key_hash, after) <= 0)
        return FC_OK;
    struct fc_replica *from;
    enum fc_err err = fc_readable_entry(&scan->readable, &scan->feed->participant, key_hash, &hold,
                                        &entry, &from);
    if (err == FC_OK)
        err = step(scan, from, &entry);
    fc_buf_finish(&hold);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err step_candidates(struct fc_dsp_scan *scan, const struct fc_hash *after)
{
    const struct fc_dsp_candidates *candidates = &scan->candidates;
    const struct fc_hash *participant = &scan->feed->participant;
    enum fc_err err = FC_OK;
    for (size_t i = fc_dsp_candidates_after(candidates, participant, after);
         err == FC_OK && i < candidates->count &&
         fc_hash_eq(&candidates->list[i].participant, participant);
         i++) {
        err = enter_bucket(scan, &candidates->list[i].key_hash);
        err = err == FC_OK ? step_key(scan, &candidates->list[i].key_hash, NULL) : err;
    }
    return err;
}

static enum fc_err seek_restricted(struct fc_dsp_scan *scan, const struct fc_hash *after)
{
    enum fc_err err = fc_readable_next_restricted(&scan->readable, &scan->feed->participant, after,
                                                  &scan->next_restricted);
    scan->has_restricted = err == FC_OK;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* The feed's restricted offers before this key hash; NULL: all that are left. */
static enum fc_err step_restricted(struct fc_dsp_scan *scan, const struct fc_hash *before)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && scan->has_restricted) {
        const struct fc_hash key_hash = scan->next_restricted;
        int order = before ? fc_hash_cmp(&key_hash, before) : -1;
        if (order > 0)
            break;
        err = order < 0 ? step_key(scan, &key_hash, NULL) : FC_OK;
        err = err == FC_OK ? seek_restricted(scan, &key_hash) : err;
    }
    return err;
}

/* The index knows nothing of a missing content, whose bucket must not be counted. */
static bool trusts_index(const struct fc_dsp_scan *scan)
{
    return !scan->tallies || scan->feed->missing == 0;
}

static enum fc_err step_public(void *ctx, const struct fc_entry *entry)
{
    struct fc_dsp_scan *scan = ctx;
    enum fc_err err = step_restricted(scan, &entry->key_hash);
    const struct fc_hash *participant = &scan->feed->participant;
    bool may_match = true;
    err = err == FC_OK ? enter_bucket(scan, &entry->key_hash) : err;
    if (err == FC_OK && scan->matches.run && trusts_index(scan))
        err = fc_query_matches_has(&scan->matches, participant, &entry->key_hash, &may_match);
    if (err != FC_OK || may_match)
        return err == FC_OK ? step(scan, scan->readable.replica, entry) : err;
    scan->at = (struct fc_interop_place){true, *participant, entry->key_hash};
    return spend(scan, ROW_WORK);
}

/* Public and restricted offers form one sequence, so that a place fits both. */
static enum fc_err step_entries(struct fc_dsp_scan *scan, const struct fc_hash *after)
{
    enum fc_err err = seek_restricted(scan, after);
    if (err == FC_OK) {
        err = fc_replica_entries(scan->readable.replica, &scan->feed->participant, after,
                                 step_public, scan);
    }
    return err == FC_OK ? step_restricted(scan, NULL) : err;
}

static enum fc_err step_after(struct fc_dsp_scan *scan, const struct fc_hash *after)
{
    return scan->candidates.found && trusts_index(scan) ? step_candidates(scan, after)
                                                        : step_entries(scan, after);
}

/* Passes over counted buckets, up to one that has a dataset of the page, or the last one before
 * it. */
static void pass_buckets(struct fc_dsp_scan *scan)
{
    struct fc_dsp_bucket *bucket = &scan->bucket;
    uint64_t counts[FC_DSP_OUTCOMES] = {0}, skip = scan->skip - scan->passed;
    bucket->number = fc_dsp_tally_pass(bucket->tally, bucket->number, skip ? skip : 1, counts);
    if (bucket->number > 0) {
        scan->at =
            (struct fc_interop_place){true, scan->feed->participant,
                                      fc_dsp_tally_last_key(bucket->tally, bucket->number - 1)};
    }
    scan->passed += counts[FC_DSP_DATASET];
    for (size_t i = 0; i < FC_DSP_OUTCOMES && skip == 0; i++)
        scan->pending[i] += counts[i];
}

/* Reads only the buckets that are not counted yet, or that the page needs. */
static enum fc_err step_buckets(struct fc_dsp_scan *scan, const struct fc_hash *after)
{
    struct fc_dsp_tally *tally;
    struct fc_dsp_bucket *bucket = &scan->bucket;
    enum fc_err err =
        fc_dsp_tallies_open(scan->tallies, scan->readable.replica, scan->feed, &tally);
    if (err != FC_OK)
        return err;
    *bucket = (struct fc_dsp_bucket){.tally = tally, .whole = true};
    if (after) {
        const struct fc_hash last = fc_dsp_tally_last_key(tally, fc_dsp_tally_bucket(tally, after));
        bucket->whole = fc_hash_eq(after, &last);
        bucket->number = fc_dsp_tally_bucket(tally, after) + bucket->whole;
    }
    for (err = FC_E_KNOWN; err == FC_E_KNOWN;) {
        if (bucket->whole)
            pass_buckets(scan);
        const struct fc_hash place = scan->at.key_hash;
        err = step_after(scan, bucket->whole && bucket->number == 0 ? NULL : &place);
    }
    if (err == FC_OK && bucket->number < fc_dsp_tally_size(tally))
        leave_bucket(scan, fc_dsp_tally_size(tally));
    bucket->tally = NULL;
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
    return scan->tallies ? step_buckets(scan, after) : step_after(scan, after);
}

static void copy_progress(struct fc_dsp_scan *to, const struct fc_dsp_scan *from)
{
    to->at = from->at;
    to->last = from->last;
    to->passed = from->passed;
    memcpy(to->left_out, from->left_out, sizeof to->left_out);
    memcpy(to->pending, from->pending, sizeof to->pending);
}

enum fc_err fc_dsp_scan_fork(const struct fc_dsp_scan *scan, struct fc_dsp_scan *fork)
{
    struct fc_json_value *filter = NULL;
    *fork = (struct fc_dsp_scan){.default_policy = scan->default_policy,
                                 .limit = scan->limit,
                                 .skip = scan->skip,
                                 .count = scan->count,
                                 .work_max = scan->work_max,
                                 .fills = true,
                                 .every_entry = scan->every_entry};
    copy_progress(fork, scan);
    const struct fc_span text = fc_buf_span(&scan->query.filter);
    enum fc_err err = text.len > 0 ? fc_json_parse(text, &filter, NULL) : FC_OK;
    err = err == FC_OK ? fc_dsp_query_read(filter, &fork->query, NULL) : err;
    fc_json_free(filter);
    return err;
}

/* Reads the datasets that a fork has located; the scan goes on if one of them has gone meanwhile.
 * FC_E_AGAIN: the slice is over, or the page is finished. */
static enum fc_err join(struct fc_dsp_scan *scan, struct fc_replica *replica)
{
    const struct fc_dsp_scan *fork = scan->located;
    struct fc_interop_place place;
    struct fc_feed feed;
    enum fc_err err = fc_buf_check(&fork->places);
    scan->passed = fork->passed;
    for (size_t at = 0; at < fork->places.len && err == FC_OK; at += sizeof place) {
        memcpy(&place, fork->places.data + at, sizeof place);
        int order = scan->at.placed ? fc_hash_cmp(&place.participant, &scan->at.participant) : 1;
        const struct fc_hash after = scan->at.key_hash;
        scan->feed = &feed;
        err = order >= 0 ? fc_replica_feed(replica, &place.participant, &feed) : FC_E_MISSING;
        err = err == FC_OK ? step_key(scan, &place.key_hash, order == 0 ? &after : NULL) : err;
        err = err == FC_E_MISSING ? FC_OK : err;
        scan->feed = NULL;
    }
    if (err != FC_OK)
        return err;
    copy_progress(scan, fork);
    scan->located = NULL;
    if (scan->count < fork->count)
        return FC_OK;
    scan->done = fork->done;
    scan->more = fork->more;
    scan->spent = fork->spent;
    return FC_E_AGAIN;
}

/* Adds the unlisted offers that this slice went past to the page's counts. Those after the page's
 * last dataset are only pending, because the next page may get them. */
static enum fc_err count_unlisted(struct fc_dsp_scan *scan, const struct fc_dsp_unlisted *unlisted,
                                  bool found_datasets, bool reached_end)
{
    const struct fc_interop_place *after = &scan->counts_after;
    if (scan->passed < scan->skip)
        return FC_OK;
    if (found_datasets) {
        const enum fc_err err = fc_dsp_unlisted_count(unlisted, after, &scan->last,
                                                      &scan->left_out[unlisted->outcome]);
        if (err != FC_OK)
            return err;
        after = &scan->last;
    }
    return fc_dsp_unlisted_count(unlisted, after, reached_end ? nullptr : &scan->at,
                                 &scan->pending[unlisted->outcome]);
}

/* One slice that reads only the offers which may be listed. */
static enum fc_err step_listable(struct fc_dsp_scan *scan, struct fc_replica *replica,
                                 const struct fc_dsp_unlisted *unlisted)
{
    const uint64_t count_before = scan->count;
    enum fc_err err = FC_OK;
    /* A list of candidates would lack a reader's restricted offers. */
    if (!scan->asked && scan->readable.view_count == 0)
        err = fc_dsp_candidates_list(&unlisted->others, &scan->candidates);
    if (err != FC_OK)
        return err;
    scan->asked = true;
    scan->counts_after = scan->at;
    scan->matches = unlisted->others;
    const enum fc_err stop = fc_replica_feeds(replica, step_feed, scan);
    scan->matches = (struct fc_query_matches){};
    if (stop == FC_OK || stop == FC_E_AGAIN)
        err = count_unlisted(scan, unlisted, scan->count > count_before, stop == FC_OK);
    return err == FC_OK ? stop : err;
}

static enum fc_err step_matching(struct fc_dsp_scan *scan, struct fc_replica *replica)
{
    enum fc_err err = FC_OK;
    if (scan->tallies) { /* what is counted must be true of this commit */
        fc_dsp_candidates_finish(&scan->candidates);
        scan->asked = false;
        err = fc_dsp_tallies_use(scan->tallies, replica, &scan->query.hash);
    }
    if (err == FC_OK && !scan->asked && !scan->every_entry && !only_id(&scan->query))
        err = fc_dsp_candidates_find(&scan->readable, &scan->query, &scan->candidates);
    scan->asked = true;
    struct fc_query *ask = NULL;
    if (err == FC_OK && scan->candidates.too_many && scan->readable.view_count == 0)
        err = fc_dsp_candidates_open(replica, &scan->query, &ask, &scan->matches);
    if (err == FC_OK)
        err = fc_replica_feeds(replica, step_feed, scan);
    fc_query_matches_close(&scan->matches);
    scan->matches = (struct fc_query_matches){0};
    free(ask);
    return err;
}

static enum fc_err step_feeds(struct fc_dsp_scan *scan, struct fc_replica *replica)
{
    /* Under a filter, an unlisted offer counts only if it matches, which takes reading it. A fork's
     * tallies hold the outcome of every entry. */
    if (scan->query.count > 0 || scan->tallies || scan->every_entry)
        return step_matching(scan, replica);
    struct fc_dsp_unlisted unlisted;
    enum fc_err err = fc_dsp_unlisted_open(replica, scan->default_policy.len > 0, &unlisted);
    if (err == FC_OK && unlisted.docs) {
        err = step_listable(scan, replica, &unlisted);
    } else if (err == FC_OK) {
        fc_dsp_candidates_finish(&scan->candidates); /* of a slice that had the index */
        err = step_matching(scan, replica);
    }
    fc_dsp_unlisted_close(&unlisted);
    return err;
}

enum fc_err fc_dsp_scan_run(struct fc_dsp_scan *scan, struct fc_replica *replica, uint64_t until_us)
{
    scan->sharing.replica = replica;
    scan->readable = fc_dsp_sharing_readable(&scan->sharing);
    scan->until_us = scan->sharing.until_us = until_us;
    scan->sharing.err = FC_OK;
    scan->spent = false;
    enum fc_err err = scan->located ? join(scan, replica) : FC_OK;
    err = err == FC_OK ? step_feeds(scan, replica) : err;
    if (scan->spent && !scan->fills)
        note_page(scan);
    if (err == FC_OK) {
        scan->done = true;
        note_page(scan);
    }
    return err == FC_E_AGAIN ? fc_buf_check(&scan->items) : err;
}

/* -- one dataset ------------------------------------------------------------------------------- */

enum fc_err fc_dsp_dataset_of(struct fc_dsp_sharing *sharing, struct fc_replica *from,
                              const struct fc_hash *participant, const struct fc_entry *entry,
                              struct fc_buf *content, struct fc_buf *out)
{
    enum fc_dsp_outcome outcome;
    const struct fc_readable readable = fc_dsp_sharing_readable(sharing);
    const struct fc_dsp_look look = look_from(&readable, from, sharing);
    enum fc_err err = fc_dsp_look_at(&look, participant, entry, content, out, &outcome);
    err = err == FC_OK ? sharing->err : err;
    return err == FC_OK && outcome != FC_DSP_DATASET ? FC_E_MISSING : err;
}

enum { LOOKUP_WORK = 40 * 1000 };

struct finding {
    struct fc_readable readable;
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
    struct fc_buf ending;  /* of the keys that an import gives to the id of `query` */
    uint64_t work[2];      /* spent on entries without and with that ending */
    bool cut_short;
};

static void add_choice(struct finding *finding, struct fc_span key)
{
    struct fc_buf *choices = &finding->choices;
    if (choices->len > 0)
        fc_buf_append(choices, ", ", 2);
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
    if (fc_replica_hidden(finding->readable.replica, participant, entry->version))
        return;
    if (entry->state == FC_CONTENT_REFUSED) {
        fc_withheld_text(finding->readable.replica, participant, entry, finding->lack, NULL);
        finding->withheld = true;
    } else if (!finding->withheld && lack) {
        snprintf(finding->lack, FC_WITHHELD_BYTES, "The %s with that id %s",
                 entry->state == FC_CONTENT_MISSING ? "content of the entry" : "entry", lack);
    }
}

/* FC_E_KNOWN stops: it was found. */
static enum fc_err look_in(void *ctx, struct fc_replica *from, const struct fc_hash *participant,
                           const struct fc_entry *entry)
{
    struct finding *finding = ctx;
    enum fc_dsp_outcome outcome = FC_DSP_OTHER;
    const struct fc_span key = entry->key, ending = fc_buf_span(&finding->ending);
    uint64_t parsed = 0, filter_ns = 0;
    /* Entries that only mention the id must not use up the work for those that are named by it. */
    uint64_t *work = &finding->work[key.len >= ending.len &&
                                    fc_span_eq(fc_span_from(key, key.len - ending.len), ending)];
    if (finding->query && *work >= LOOKUP_WORK) {
        finding->cut_short = true;
        return FC_OK;
    }
    struct fc_dsp_look look = look_from(&finding->readable, from, finding->sharing);
    look.query = finding->query;
    look.parsed = &parsed;
    look.filter_ns = &filter_ns;
    look.default_policy = finding->default_policy;
    look.root = true;
    look.reason = finding->reason;
    enum fc_err err =
        fc_dsp_look_at(&look, participant, entry, &finding->content, finding->out, &outcome);
    err = err == FC_OK ? finding->sharing->err : err;
    *work += entry_work(finding->content.len, parsed, filter_ns);
    finding->outcome = outcome == FC_DSP_OTHER ? finding->outcome : outcome;
    note_lack(finding, participant, entry);
    if (err == FC_OK && outcome == FC_DSP_DATASET) {
        add_choice(finding, entry->key);
        err = fc_replica_feed(finding->readable.replica, participant, finding->feed);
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
    enum fc_err err = fc_dsp_candidates_find(&finding->readable, &query, &found);
    fc_buf_append(&finding->ending, "#", 1);
    fc_dsp_upstream_part(id, &finding->ending);
    err = err == FC_OK ? fc_buf_check(&finding->ending) : err;
    if (found.count > 1)
        qsort(found.list, found.count, sizeof *found.list, by_key);
    finding->query = &query;
    for (size_t i = 0; i < found.count && err == FC_OK; i++) {
        if (i > 0 && by_key(&found.list[i - 1], &found.list[i]) == 0)
            continue;
        err = fc_readable_holders(&finding->readable, &found.list[i].key_hash, look_in, finding);
        if (err == FC_E_KNOWN) {
            end = datasets++ == 0 ? finding->out->len : start;
            err = FC_OK;
        }
        finding->out->len = end;
    }
    if (found.too_many || (finding->cut_short && !finding->lack[0])) {
        snprintf(finding->lack, FC_WITHHELD_BYTES,
                 "Too many entries mention that id: request the dataset by its entry's key");
    }
    finding->query = NULL;
    fc_buf_finish(&finding->ending);
    fc_dsp_candidates_finish(&found);
    return err == FC_OK && datasets == 1 ? FC_E_KNOWN : err;
}

enum fc_err fc_dsp_find(struct fc_dsp_sharing *sharing, struct fc_span key,
                        struct fc_span default_policy, struct fc_buf *out, struct fc_feed *feed,
                        enum fc_dsp_outcome *outcome, char lack[FC_WITHHELD_BYTES])
{
    struct finding finding = {.readable = fc_dsp_sharing_readable(sharing),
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
        id ? fc_readable_holders(&finding.readable, &key_hash, look_in, &finding) : FC_E_NOMEM;
    struct fc_buf hold = {0};
    const struct fc_hash original = fc_key_hash(fc_iri_original(key, &hold));
    if (err == FC_OK && hold.len > 0) /* pages show a key as a valid IRI */
        err = fc_readable_holders(&finding.readable, &original, look_in, &finding);
    fc_buf_finish(&hold);
    if (err == FC_OK && !fc_dsp_upstream_is_key(id))
        err = look_by_id(&finding, id);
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
