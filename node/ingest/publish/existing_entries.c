#include "node/ingest/publish/existing_entries.h"

#include "node/control/cli/client_restricted.h"

struct listing {
    const char *group;
    bool outside; /* list the offers that are not in the group */
    enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry);
    void *ctx;
    bool answered; /* the node has listed an offer, so later errors are real */
};

struct lookup {
    const char *group; /* NULL: any */
    struct fc_buf *out;
};

static bool is_in_group(const struct fc_own_offer *offer, const char *group)
{
    return group && fc_span_eq(offer->group, fc_span_str(group));
}

static enum fc_err list_offer(void *ctx, const struct fc_own_offer *offer)
{
    struct listing *listing = ctx;
    listing->answered = true;
    /* Skip the group's offers if `outside` is set, and all other offers if it is not. */
    if (is_in_group(offer, listing->group) == listing->outside)
        return FC_OK;
    return listing->each(listing->ctx, &offer->entry);
}

/* Lists the entries for the publisher's audience: its group's offers, or else the public
 * entries. */
enum fc_err fc_held_entries(const struct fc_publisher *publisher,
                            enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                            void *ctx)
{
    struct listing listing = {.group = publisher->audience.group, .each = each, .ctx = ctx};
    const struct fc_hash *participant = &publisher->participant;
    if (listing.group)
        return fc_client_own_offers(publisher->client, participant, list_offer, &listing);
    return fc_client_entries(publisher->client, participant, each, ctx);
}

/* Lists the publisher's restricted offers that are outside its group, or all of them if it has no
 * group. */
enum fc_err fc_held_for_others(const struct fc_publisher *publisher,
                               enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                               void *ctx)
{
    struct listing listing = {
        .group = publisher->audience.group, .outside = true, .each = each, .ctx = ctx};
    enum fc_err err =
        fc_client_own_offers(publisher->client, &publisher->participant, list_offer, &listing);
    /* The node lacks the reading key, or the feed is empty. Both count as an empty list. */
    return !listing.answered && (err == FC_E_DENIED || err == FC_E_MISSING) ? FC_OK : err;
}

static enum fc_err copy_document(void *ctx, const struct fc_own_offer *offer)
{
    const struct lookup *lookup = ctx;
    if (lookup->group && !is_in_group(offer, lookup->group))
        return FC_E_MISSING;
    fc_buf_append(lookup->out, offer->document.data, offer->document.len);
    return fc_buf_check(lookup->out);
}

enum fc_err fc_held_content(const struct fc_publisher *publisher, const struct fc_hash *key_hash,
                            struct fc_buf *out)
{
    struct lookup lookup = {publisher->audience.group, out};
    const struct fc_hash *participant = &publisher->participant;
    if (lookup.group)
        return fc_client_own_offer(publisher->client, participant, key_hash, copy_document,
                                   &lookup);
    return fc_client_content(publisher->client, participant, key_hash, out);
}

bool fc_held_is_restricted(const struct fc_publisher *publisher, const struct fc_hash *key_hash)
{
    struct fc_buf document = {};
    enum fc_err err = fc_client_own_offer(publisher->client, &publisher->participant, key_hash,
                                          copy_document, &(struct lookup){nullptr, &document});
    fc_buf_finish(&document);
    return err == FC_OK;
}

enum fc_err fc_held_content_anywhere(const struct fc_publisher *publisher,
                                     const struct fc_hash *key_hash, struct fc_buf *out)
{
    struct lookup lookup = {nullptr, out};
    const struct fc_hash *participant = &publisher->participant;
    enum fc_err err = fc_client_content(publisher->client, participant, key_hash, out);
    if (err != FC_E_MISSING)
        return err;
    return fc_client_own_offer(publisher->client, participant, key_hash, copy_document, &lookup);
}

enum fc_err fc_held_contents(const struct fc_publisher *publisher,
                             const struct fc_client_wanted *wanted)
{
    if (!publisher->audience.group)
        return fc_client_contents(publisher->client, wanted);
    struct fc_buf content = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < wanted->count && err == FC_OK; i++) {
        fc_buf_clear(&content);
        const enum fc_err code = fc_held_content(publisher, &wanted->key_hashes[i], &content);
        err = wanted->each(wanted->ctx, i, code, fc_buf_span(&content));
    }
    fc_buf_finish(&content);
    return err;
}

static enum fc_err read_entry(void *publisher, const struct fc_hash *key_hash, struct fc_buf *out)
{
    return fc_held_content(publisher, key_hash, out);
}

void fc_held_notes_begin(struct fc_publisher *publisher, bool lists_all)
{
    publisher->filter_notes.lists_all = lists_all;
    publisher->filter_notes.read_entry = read_entry;
    publisher->filter_notes.ctx = publisher;
}
