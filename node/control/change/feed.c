#include "node/control/change/feed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/restricted/audience.h"
#include "node/control/rpc/groups/group_members.h"
#include "node/state/home/keyfile.h"
#include "store/core/record/restricted.h"
#include "store/model/description/cache.h"
#include "store/util/append.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"
#include "store/util/os/spill.h"
#include "store/util/sorted.h"

enum {
    READ_ENTRIES = 256,         /* in one request */
    LOOKUP_VALUES = 256 * 1024, /* likewise */
    /* What a request costs, and each key in it, counted in entries of a list. */
    REQUEST_COST = 32,
    KEY_COST = 2,
    READ_AHEAD_BYTES = 2 * 1024 * 1024,
};

/* An entry that the index does not know. */
struct unindexed_entry {
    struct fc_hash key_hash;
    uint32_t values[FC_LOOKUPS];
};

/* An entry that was read ahead, and the place of its document in `fetched_documents`. */
struct fetched_entry {
    struct fc_feed_entry entry;
    size_t at, len;
};

struct fc_plan_feed {
    fc_plan_call *call;
    void *ctx;
    struct fc_hash participant;
    uint64_t size;
    bool has_restricted;

    char **groups; /* the name of audience i + 1 */
    size_t group_count, group_cap;
    struct fc_hash_map coverage; /* a bool for each pair of audiences that was compared */

    uint64_t cost;              /* of the questions that the list would have spared */
    struct fc_hash_map answers; /* to those questions: an entry, whose version is 0 if missing */
    bool has_list;
    struct fc_feed_entry *list;
    size_t list_count, list_cap;

    struct fc_hash_map fetched; /* a struct fetched_entry for each key hash */
    struct fc_buf fetched_documents;

    bool lacks_index, has_unindexed;
    struct unindexed_entry *unindexed;
    size_t unindexed_count, unindexed_cap;
    struct fc_desc_cache names;
};

static struct fc_span span_of(const struct fc_hash *hash)
{
    return fc_span(hash->b, sizeof hash->b);
}

enum fc_err fc_plan_feed_ask(struct fc_plan_feed *feed, enum fc_verb verb, struct fc_buf *arguments,
                             struct fc_unpack *answer)
{
    if (feed->call)
        return feed->call(feed->ctx, verb, arguments, answer);
    fc_buf_finish(arguments);
    return FC_E_MISSING;
}

/* Keeps the answer in `page`, so that further requests can be made while it is read. */
static enum fc_err ask_for_page(struct fc_plan_feed *feed, enum fc_verb verb,
                                struct fc_buf *arguments, struct fc_buf *page, struct fc_unpack *in)
{
    const enum fc_err err = fc_plan_feed_ask(feed, verb, arguments, in);
    fc_buf_clear(page);
    if (err == FC_OK)
        fc_buf_append(page, in->data, in->len);
    fc_unpack_init(in, fc_buf_span(page));
    return err == FC_OK ? fc_buf_check(page) : err;
}

/* -- opening ----------------------------------------------------------------------------------- */

static void pack_list_request(const struct fc_plan_feed *feed, const struct fc_hash *after,
                              uint16_t count, struct fc_buf *arguments)
{
    fc_pack_array(arguments, 3);
    fc_message_put_hash(arguments, &feed->participant);
    fc_message_put_hash_or_nil(arguments, after);
    fc_pack_uint(arguments, count);
}

static enum fc_err read_size(struct fc_plan_feed *feed)
{
    struct fc_message_participant participant;
    struct fc_buf arguments = {};
    struct fc_unpack in;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, &feed->participant);
    const enum fc_err err = fc_plan_feed_ask(feed, FC_VERB_PARTICIPANT, &arguments, &in);
    if (err != FC_OK)
        return err == FC_E_MISSING || err == FC_E_UNKNOWN ? FC_OK : err;
    fc_message_get_participant(&in, &participant);
    feed->size = participant.feed.entries;
    return in.err;
}

/* A node without the reading key knows of no restricted offers. */
static enum fc_err find_restricted(struct fc_plan_feed *feed)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    pack_list_request(feed, nullptr, 1, &arguments);
    const enum fc_err err = fc_plan_feed_ask(feed, FC_VERB_OWN_OFFERS, &arguments, &in);
    if (err != FC_OK)
        return err == FC_E_DENIED || err == FC_E_MISSING ? FC_OK : err;
    fc_unpack_array(&in, 2, 2);
    feed->has_restricted = fc_unpack_array(&in, 0, 1) > 0;
    return in.err;
}

enum fc_err fc_plan_feed_open(fc_plan_call *call, void *ctx, const struct fc_hash *participant,
                              struct fc_plan_feed **out)
{
    struct fc_plan_feed *feed = calloc(1, sizeof *feed);
    *out = feed;
    if (!feed)
        return FC_E_NOMEM;
    feed->call = call;
    feed->ctx = ctx;
    feed->participant = *participant;
    enum fc_err err = read_size(feed);
    if (err == FC_OK && feed->size > 0)
        err = find_restricted(feed);
    feed->has_list = feed->size == 0;
    return err;
}

void fc_plan_feed_close(struct fc_plan_feed *feed)
{
    if (!feed)
        return;
    for (size_t i = 0; i < feed->group_count; i++)
        free(feed->groups[i]);
    free((void *)feed->groups);
    fc_hash_map_finish(&feed->coverage);
    fc_hash_map_finish(&feed->answers);
    fc_plan_feed_end_read_ahead(feed);
    fc_spill_free(feed->list, feed->list_cap * sizeof *feed->list);
    fc_spill_free(feed->unindexed, feed->unindexed_cap * sizeof *feed->unindexed);
    free(feed);
}

const struct fc_hash *fc_plan_feed_participant(const struct fc_plan_feed *feed)
{
    return &feed->participant;
}

uint64_t fc_plan_feed_size(const struct fc_plan_feed *feed)
{
    return feed->size;
}

bool fc_plan_feed_has_restricted(const struct fc_plan_feed *feed)
{
    return feed->has_restricted;
}

/* -- audiences --------------------------------------------------------------------------------- */

enum fc_err fc_plan_feed_audience(struct fc_plan_feed *feed, struct fc_span group,
                                  fc_plan_audience *out)
{
    *out = FC_PLAN_PUBLIC;
    if (group.len == 0)
        return FC_OK;
    size_t i = 0;
    while (i < feed->group_count && !fc_span_eq(group, fc_span_str(feed->groups[i])))
        i++;
    if (i == feed->group_count) {
        if (i == UINT16_MAX || !fc_list_room(feed->groups, feed->group_count, feed->group_cap))
            return FC_E_NOMEM;
        feed->groups[i] = (char *)fc_span_dup(group);
        if (!feed->groups[i])
            return FC_E_NOMEM;
        feed->group_count++;
    }
    *out = (fc_plan_audience)(i + 1);
    return FC_OK;
}

const char *fc_plan_feed_group(const struct fc_plan_feed *feed, fc_plan_audience audience)
{
    return audience == FC_PLAN_PUBLIC ? nullptr : feed->groups[audience - 1];
}

size_t fc_plan_feed_audience_count(const struct fc_plan_feed *feed)
{
    return feed->group_count + 1;
}

static bool read_members(struct fc_plan_feed *feed, fc_plan_audience audience, struct fc_buf *ids)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    struct fc_json_value *answer;
    fc_group_members_pack_request(&feed->participant,
                                  fc_span_str(fc_plan_feed_group(feed, audience)), &arguments);
    if (fc_plan_feed_ask(feed, FC_VERB_GROUP, &arguments, &in) != FC_OK ||
        fc_json_load(fc_span(in.data, in.len), &answer) != FC_OK)
        return false;
    const struct fc_json_value *members = fc_json_get(answer, "members");
    for (size_t i = 0; i < fc_json_count(members); i++) {
        const struct fc_hash id = fc_json_hash_of(fc_json_at(members, i), "participant");
        fc_buf_put(ids, span_of(&id));
    }
    fc_json_free(answer);
    return !ids->failed;
}

static bool has_all_members(struct fc_plan_feed *feed, fc_plan_audience outer,
                            fc_plan_audience inner)
{
    struct fc_buf ids = {};
    bool has_all = read_members(feed, outer, &ids);
    const size_t outer_count = ids.len / sizeof(struct fc_hash);
    has_all = has_all && read_members(feed, inner, &ids) &&
              fc_sort_unique(ids.data, ids.len / sizeof(struct fc_hash), sizeof(struct fc_hash),
                             fc_compare_hashes) == outer_count;
    fc_buf_finish(&ids);
    return has_all;
}

bool fc_plan_feed_covers(struct fc_plan_feed *feed, fc_plan_audience outer, fc_plan_audience inner)
{
    if (outer == FC_PLAN_PUBLIC || outer == inner)
        return true;
    /* The group of all members will have others too. */
    if (inner == FC_PLAN_PUBLIC ||
        strcmp(fc_plan_feed_group(feed, inner), FC_GROUP_OF_MEMBERS) == 0)
        return false;
    if (strcmp(fc_plan_feed_group(feed, outer), FC_GROUP_OF_MEMBERS) == 0)
        return true;
    const fc_plan_audience pair[] = {outer, inner};
    const bool *known = fc_hash_map_get(&feed->coverage, fc_span(pair, sizeof pair));
    if (known)
        return *known;
    const bool covers = has_all_members(feed, outer, inner);
    /* If memory runs out, the groups are compared again. */
    (void)!fc_hash_map_add(&feed->coverage, fc_span(pair, sizeof pair), &covers, sizeof covers);
    return covers;
}

/* -- listing ----------------------------------------------------------------------------------- */

typedef enum fc_err listed_visit(struct fc_plan_feed *feed, void *ctx,
                                 const struct fc_own_offer *offer);

/* Visits the public entries for FC_VERB_LIST, or the restricted ones for FC_VERB_OWN_OFFERS. */
static enum fc_err list_pages(struct fc_plan_feed *feed, enum fc_verb verb, listed_visit *each,
                              void *ctx)
{
    struct fc_hash after = {};
    enum fc_err err = FC_OK;
    for (bool more = true, is_first = true; more && err == FC_OK; is_first = false) {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        pack_list_request(feed, is_first ? nullptr : &after, UINT16_MAX, &arguments);
        err = fc_plan_feed_ask(feed, verb, &arguments, &in);
        if (err != FC_OK)
            break;
        fc_unpack_array(&in, 2, 2);
        for (uint32_t left = fc_unpack_array(&in, 0, UINT16_MAX); left > 0 && err == FC_OK;
             left--) {
            struct fc_own_offer offer = {};
            if (verb == FC_VERB_LIST)
                fc_message_get_entry(&in, &offer.entry);
            else
                fc_own_offer_get(&in, &offer);
            after = verb == FC_VERB_LIST ? offer.entry.entry.key_hash : offer.encrypted_key_hash;
            err = in.err;
            if (err == FC_OK && !fc_restricted_is(offer.entry.entry.key))
                err = each(feed, ctx, &offer);
        }
        more = fc_unpack_uint(&in, 1) == 1;
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* `each` must make no request. */
static enum fc_err list_entries(struct fc_plan_feed *feed, bool with_public, listed_visit *each,
                                void *ctx)
{
    enum fc_err err = FC_OK;
    if (with_public && feed->size > 0)
        err = list_pages(feed, FC_VERB_LIST, each, ctx);
    if (err == FC_OK && feed->has_restricted)
        err = list_pages(feed, FC_VERB_OWN_OFFERS, each, ctx);
    return err;
}

static enum fc_err entry_of(struct fc_plan_feed *feed, const struct fc_own_offer *offer,
                            struct fc_feed_entry *out)
{
    const struct fc_entry *entry = &offer->entry.entry;
    *out = (struct fc_feed_entry){.key_hash = entry->key_hash,
                                  .version = entry->version,
                                  .has_document =
                                      entry->state == FC_CONTENT_PRESENT && !offer->entry.hidden};
    return fc_plan_feed_audience(feed, offer->group, &out->audience);
}

static enum fc_err add_to_list(struct fc_plan_feed *feed, void *, const struct fc_own_offer *offer)
{
    if (!fc_spill_room(feed->list, feed->list_count, feed->list_cap))
        return FC_E_NOMEM;
    return entry_of(feed, offer, &feed->list[feed->list_count++]);
}

enum fc_err fc_plan_feed_load_list(struct fc_plan_feed *feed)
{
    if (feed->has_list)
        return FC_OK;
    feed->list_count = 0;
    const enum fc_err err = list_entries(feed, true, add_to_list, nullptr);
    /* Public entries arrive in order. */
    if (feed->has_restricted && feed->list_count > 0)
        qsort(feed->list, feed->list_count, sizeof *feed->list, fc_compare_hashes);
    feed->has_list = err == FC_OK;
    return err;
}

const struct fc_feed_entry *fc_plan_feed_list(const struct fc_plan_feed *feed, size_t *count)
{
    static const struct fc_feed_entry none;
    *count = feed->list_count;
    if (!feed->has_list)
        return nullptr;
    return feed->list ? feed->list : &none;
}

/* -- reading ----------------------------------------------------------------------------------- */

static enum fc_err visit_answer(struct fc_plan_feed *feed, struct fc_unpack *in, size_t index,
                                fc_feed_visit *each, void *ctx)
{
    struct fc_own_offer offer;
    char key[FC_KEY_BYTES_MAX + 1];
    if (fc_unpack_nil(in)) {
        feed->cost += KEY_COST;
        return each(ctx, index, nullptr);
    }
    fc_own_offer_get(in, &offer);
    if (in->err != FC_OK)
        return in->err;
    const struct fc_span key_bytes = offer.entry.entry.key;
    const size_t key_len = key_bytes.len < sizeof key ? key_bytes.len : sizeof key - 1;
    memcpy(key, key_bytes.data, key_len);
    key[key_len] = 0;
    struct fc_feed_item item = {.key = key, .media_type = offer.entry.entry.media_type};
    const enum fc_err err = entry_of(feed, &offer, &item.entry);
    if (item.entry.has_document)
        item.document = offer.document;
    return err == FC_OK ? each(ctx, index, &item) : err;
}

static enum fc_err read_entries(struct fc_plan_feed *feed, const struct fc_hash *key_hashes,
                                size_t count, bool with_documents, fc_feed_visit *each, void *ctx)
{
    struct fc_buf page = {};
    enum fc_err err = FC_OK;
    for (size_t done = 0; done < count && err == FC_OK;) {
        const size_t asked = count - done < READ_ENTRIES ? count - done : READ_ENTRIES;
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 3);
        fc_message_put_hash(&arguments, &feed->participant);
        fc_pack_bin(&arguments, fc_span(key_hashes + done, asked * sizeof *key_hashes));
        fc_pack_uint(&arguments, with_documents);
        err = ask_for_page(feed, FC_VERB_OWN_ENTRIES, &arguments, &page, &in);
        fc_unpack_array(&in, 2, 2);
        const uint32_t answered = fc_unpack_array(&in, 1, (uint32_t)asked);
        if (err == FC_OK)
            err = in.err;
        for (uint32_t i = 0; i < answered && err == FC_OK; i++)
            err = visit_answer(feed, &in, done++, each, ctx);
    }
    if (feed->has_restricted)
        fc_keyfile_wipe_buf(&page);
    else
        fc_buf_finish(&page);
    return err;
}

static enum fc_err load_list_if_cheaper(struct fc_plan_feed *feed)
{
    return feed->cost >= feed->size ? fc_plan_feed_load_list(feed) : FC_OK;
}

enum fc_err fc_plan_feed_read(struct fc_plan_feed *feed, const struct fc_hash *key_hashes,
                              size_t count, fc_feed_visit *each, void *ctx)
{
    const enum fc_err err = read_entries(feed, key_hashes, count, true, each, ctx);
    return err == FC_OK && feed->cost > 0 ? load_list_if_cheaper(feed) : err;
}

/* Returns NULL if a question is needed, and an entry with the version 0 if there is none. */
static const struct fc_feed_entry *known_entry(const struct fc_plan_feed *feed,
                                               const struct fc_hash *key_hash)
{
    static const struct fc_feed_entry missing;
    if (!feed->has_list)
        return fc_hash_map_get(&feed->answers, span_of(key_hash));
    if (feed->list_count == 0)
        return &missing;
    const struct fc_feed_entry *listed =
        bsearch(key_hash, feed->list, feed->list_count, sizeof *feed->list, fc_compare_hashes);
    return listed ? listed : &missing;
}

bool fc_plan_feed_lacks(const struct fc_plan_feed *feed, const struct fc_hash *key_hash)
{
    const struct fc_feed_entry *known = known_entry(feed, key_hash);
    return known && known->version == 0;
}

void fc_plan_feed_end_read_ahead(struct fc_plan_feed *feed)
{
    fc_hash_map_finish(&feed->fetched);
    if (feed->has_restricted)
        fc_keyfile_wipe_buf(&feed->fetched_documents);
    else
        fc_buf_finish(&feed->fetched_documents);
}

/* Stops the reading with FC_E_KNOWN once enough is kept. */
static enum fc_err keep_fetched(void *ctx, size_t, const struct fc_feed_item *item)
{
    struct fc_plan_feed *feed = ctx;
    struct fc_buf *documents = &feed->fetched_documents;
    if (!item || fc_hash_map_get(&feed->fetched, span_of(&item->entry.key_hash)))
        return FC_OK;
    if (documents->len + item->document.len > READ_AHEAD_BYTES)
        return FC_E_KNOWN;
    const struct fetched_entry fetched = {item->entry, documents->len, item->document.len};
    fc_buf_put(documents, item->document);
    if (documents->failed)
        return FC_E_NOMEM;
    return fc_hash_map_add(&feed->fetched, span_of(&item->entry.key_hash), &fetched,
                           sizeof fetched);
}

enum fc_err fc_plan_feed_read_ahead(struct fc_plan_feed *feed, const struct fc_hash *key_hashes,
                                    size_t count)
{
    fc_plan_feed_end_read_ahead(feed);
    const enum fc_err err = read_entries(feed, key_hashes, count, true, keep_fetched, feed);
    return err == FC_E_KNOWN ? FC_OK : err;
}

struct single_read {
    struct fc_feed_entry *entry;
    struct fc_buf *document;
};

static enum fc_err keep_single(void *ctx, size_t, const struct fc_feed_item *item)
{
    const struct single_read *read = ctx;
    *read->entry = item ? item->entry : (struct fc_feed_entry){};
    if (!item || !read->document)
        return FC_OK;
    fc_buf_put(read->document, item->document);
    return fc_buf_check(read->document);
}

enum fc_err fc_plan_feed_find(struct fc_plan_feed *feed, const struct fc_hash *key_hash,
                              struct fc_feed_entry *out, struct fc_buf *document)
{
    const struct fetched_entry *fetched = fc_hash_map_get(&feed->fetched, span_of(key_hash));
    if (fetched && fetched->len > 0 && document) {
        *out = fetched->entry;
        fc_buf_append(document, feed->fetched_documents.data + fetched->at, fetched->len);
        return fc_buf_check(document);
    }
    enum fc_err err = FC_OK;
    if (!known_entry(feed, key_hash)) {
        feed->cost += REQUEST_COST;
        err = load_list_if_cheaper(feed);
    }
    const struct fc_feed_entry *known = known_entry(feed, key_hash);
    *out = known ? *known : (struct fc_feed_entry){};
    if (err == FC_OK && (!known || (document && known->has_document)))
        err = read_entries(feed, key_hash, 1, document != nullptr, keep_single,
                           &(struct single_read){out, document});
    if (err == FC_OK && !known)
        err = fc_hash_map_add(&feed->answers, span_of(key_hash), out, sizeof *out);
    return err == FC_OK && out->version == 0 ? FC_E_MISSING : err;
}

struct selection {
    bool (*is_wanted)(void *ctx, const struct fc_entry *entry); /* NULL: all are */
    void *ctx;
    struct fc_buf key_hashes;
};

static enum fc_err select_entry(struct fc_plan_feed *, void *ctx, const struct fc_own_offer *offer)
{
    struct selection *selection = ctx;
    if (!selection->is_wanted || selection->is_wanted(selection->ctx, &offer->entry.entry))
        fc_buf_put(&selection->key_hashes, span_of(&offer->entry.entry.key_hash));
    return fc_buf_check(&selection->key_hashes);
}

static enum fc_err read_selected(struct fc_plan_feed *feed, bool with_public,
                                 struct selection selection, fc_feed_visit *each)
{
    size_t count;
    enum fc_err err = list_entries(feed, with_public, select_entry, &selection);
    const struct fc_hash *key_hashes = fc_hashes_in(&selection.key_hashes, &count);
    if (err == FC_OK)
        err = read_entries(feed, key_hashes, count, true, each, selection.ctx);
    fc_buf_finish(&selection.key_hashes);
    return err;
}

enum fc_err fc_plan_feed_scan(struct fc_plan_feed *feed,
                              bool (*is_wanted)(void *ctx, const struct fc_entry *entry),
                              fc_feed_visit *each, void *ctx)
{
    return read_selected(feed, true, (struct selection){.is_wanted = is_wanted, .ctx = ctx}, each);
}

/* -- lookups ----------------------------------------------------------------------------------- */

static enum fc_err ask_index(struct fc_plan_feed *feed, enum fc_lookup_field lookup,
                             const uint32_t *values, size_t count, struct fc_buf *key_hashes)
{
    enum fc_err err;
    uint64_t from = 0;
    do {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 4);
        fc_message_put_hash(&arguments, &feed->participant);
        fc_pack_uint(&arguments, lookup);
        fc_pack_bin(&arguments, fc_span(values, count * sizeof *values));
        fc_pack_uint(&arguments, from);
        err = fc_plan_feed_ask(feed, FC_VERB_LOOKUP, &arguments, &in);
        if (err != FC_OK)
            return err;
        fc_unpack_array(&in, 2, 2);
        fc_buf_put(key_hashes, fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX));
        from = fc_unpack_uint(&in, UINT32_MAX);
        err = fc_unpack_end(&in);
    } while (err == FC_OK && from > 0);
    return err;
}

static enum fc_err add_unindexed(void *ctx, size_t, const struct fc_feed_item *item)
{
    struct fc_plan_feed *feed = ctx;
    struct fc_document document;
    if (!item || item->document.len == 0)
        return FC_OK;
    if (!fc_spill_room(feed->unindexed, feed->unindexed_count, feed->unindexed_cap))
        return FC_E_NOMEM;
    const enum fc_err err = fc_document_index_cached(&feed->names, item->document, nullptr,
                                                     &document, nullptr, nullptr);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;
    struct unindexed_entry *entry = &feed->unindexed[feed->unindexed_count++];
    entry->key_hash = item->entry.key_hash;
    fc_lookup_values(fc_span_str(item->key), item->document, &document, entry->values);
    fc_document_finish(&document);
    return FC_OK;
}

enum fc_err fc_plan_feed_look_up(struct fc_plan_feed *feed, enum fc_lookup_field lookup,
                                 uint32_t *values, size_t count, struct fc_buf *key_hashes)
{
    if (feed->size == 0 || count == 0)
        return FC_OK;
    count = fc_sort_unique(values, count, sizeof *values, fc_compare_u32);
    enum fc_err err = FC_OK;
    for (size_t at = 0; at < count && err == FC_OK && !feed->lacks_index; at += LOOKUP_VALUES)
        err = ask_index(feed, lookup, values + at,
                        count - at < LOOKUP_VALUES ? count - at : LOOKUP_VALUES, key_hashes);
    if (err == FC_E_STALE) {
        feed->lacks_index = true;
        feed->has_unindexed = false;
        err = FC_OK;
    }
    if (err == FC_OK && !feed->has_unindexed) {
        feed->unindexed_count = 0;
        err =
            read_selected(feed, feed->lacks_index, (struct selection){.ctx = feed}, add_unindexed);
        feed->has_unindexed = err == FC_OK;
    }
    for (size_t i = 0; i < feed->unindexed_count && err == FC_OK; i++)
        if (bsearch(&feed->unindexed[i].values[lookup], values, count, sizeof *values,
                    fc_compare_u32))
            fc_buf_put(key_hashes, span_of(&feed->unindexed[i].key_hash));
    return err == FC_OK ? fc_buf_check(key_hashes) : err;
}
