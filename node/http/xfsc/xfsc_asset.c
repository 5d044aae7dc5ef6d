/* XFSC assets: loads entries as assets, and finds them by their own id or their subject's. */
#include <stdlib.h>
#include <string.h>

#include "node/control/rpc/precedence.h"
#include "node/http/xfsc/xfsc.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/news.h"
#include "store/index/postings/observer.h"
#include "store/util/list.h"

enum { READING_MS_MAX = 10 * 1000 }; /* well below the usual client timeout of 30 s */

/* -- one entry --------------------------------------------------------------------------------- */

/* Turns FC_E_MISSING, FC_E_WITHHELD, FC_E_CORRUPT and FC_E_BOUND into a message; returns other
 * errors. */
static enum fc_err say_lack(struct fc_replica *replica, enum fc_err err, struct fc_xfsc_asset *out)
{
    if (err == FC_E_WITHHELD)
        fc_withheld_text(replica, &out->participant, &out->entry, out->lack, NULL);
    else if (err == FC_E_MISSING)
        strcpy(out->lack, "The content has not reached this node yet.");
    else if (err == FC_E_CORRUPT)
        strcpy(out->lack, "The content is damaged on this node and is awaiting repair.");
    else if (err == FC_E_BOUND)
        strcpy(out->lack, "The page is too large, so the document was not read: id and issuer are "
                          "the entry's key and publisher. Request fewer assets.");
    else
        return err;
    return FC_OK;
}

enum fc_err fc_xfsc_asset_load(struct fc_replica *replica, const struct fc_hash *participant,
                               const struct fc_entry *entry, bool read, struct fc_buf *hold,
                               struct fc_xfsc_asset *out)
{
    struct fc_participant about;
    struct fc_news news;
    char own[FC_XFSC_URN_BYTES] = "";
    struct fc_span publisher = fc_span_str(own);
    *out = (struct fc_xfsc_asset){.participant = *participant, .entry = *entry};
    if (fc_ledger_participant(fc_replica_ledger(replica), participant, &about) == FC_OK)
        publisher = fc_xfsc_participant_id(&about, own);
    if (fc_replica_news_arrival(replica, participant, entry->version, &news) == FC_OK)
        out->changed_ms = news.accepted_ms;
    fc_buf_clear(hold);
    fc_buf_append(hold, publisher.data, publisher.len);
    enum fc_err err =
        read ? fc_replica_content(replica, participant, &entry->key_hash, hold) : FC_E_BOUND;
    out->publisher = fc_span(hold->data, publisher.len);
    if (err == FC_OK) {
        out->content = fc_span(hold->data + publisher.len, hold->len - publisher.len);
        return fc_buf_check(hold);
    }
    return say_lack(replica, err, out);
}

/* -- look-up ----------------------------------------------------------------------------------- */

bool fc_xfsc_ready(struct fc_http_call *call, struct fc_replica *replica, fc_http_handler *again)
{
    if (fc_replica_index_state(replica) == FC_INDEX_READY)
        return true;
    if (!fc_asset_index_waits(call, replica, READING_MS_MAX, again)) {
        fc_http_set(call, "Retry-After", "10");
        fc_xfsc_refuse(call, 503, "server_error",
                       "This node is rebuilding its search index; try again later.");
    }
    return false;
}

struct by_id {
    struct fc_replica *replica;
    const struct fc_hash *first;
    bool others; /* now collecting feeds other than `first` */
    fc_asset_found *each;
    void *ctx;
};

static enum fc_err take_holder(void *ctx, const struct fc_hash *participant,
                               const struct fc_entry *entry)
{
    struct by_id *by = ctx;
    bool other = !by->first || !fc_hash_eq(by->first, participant);
    if (other != by->others || fc_restricted_is(entry->key) ||
        fc_replica_hidden(by->replica, participant, entry->version)) {
        return FC_OK;
    }
    return by->each(by->ctx, participant, entry);
}

enum fc_err fc_xfsc_by_id(struct fc_replica *replica, struct fc_span id,
                          const struct fc_hash *first, fc_asset_found *each, void *ctx)
{
    struct by_id by = {replica, first, false, each, ctx};
    struct fc_hash key_hash = fc_key_hash(id);
    struct fc_buf hold = {0};
    struct fc_entry entry;
    enum fc_err err = FC_OK;
    if (first) {
        err = fc_replica_entry(replica, first, &key_hash, &hold, &entry);
        err = err == FC_OK ? take_holder(&by, first, &entry) : err;
        err = err == FC_E_MISSING ? FC_OK : err;
    }
    fc_buf_finish(&hold);
    by.others = true;
    return err == FC_OK ? fc_precedence_holders(replica, &key_hash, take_holder, &by) : err;
}

/* -- result order ------------------------------------------------------------------------------ */

enum pass { HELD = 1, WITHHELD = 2, IDENTITIES = 4, ALL = 7 };
struct mentions {
    struct fc_replica *replica;
    struct fc_span id;
    const struct fc_hash *first; /* the participant listed first, or NULL */
    bool skip_preferred;         /* their entries are already in the list */
    struct mention {
        struct fc_precedence precedence;
        struct fc_hash key_hash;
        fc_version version;
        bool own; /* belongs to the participant listed first */
        enum pass pass;
    } *list;
    size_t count, cap;
};

/* Entries of the caller and of the owners of the id's domain are preferred. */
static bool is_preferred(const struct mention *mention)
{
    return mention->own || mention->precedence.owner;
}

static struct mention mention_of(const struct mentions *mentions, const struct fc_hash *participant)
{
    return (struct mention){.precedence = fc_precedence_of(fc_replica_ledger(mentions->replica),
                                                           participant, mentions->id),
                            .own = mentions->first && fc_hash_eq(mentions->first, participant)};
}

bool fc_xfsc_is_identity(struct fc_span media_type)
{
    return fc_span_begins(media_type, fc_span_str("application/did"));
}

static enum fc_err note_mention(void *ctx, const struct fc_hash *participant,
                                const struct fc_entry *entry)
{
    struct mentions *mentions = ctx;
    struct mention mention = mention_of(mentions, participant);
    if (fc_replica_hidden(mentions->replica, participant, entry->version) ||
        (mentions->skip_preferred && is_preferred(&mention))) {
        return FC_OK;
    }
    if (!fc_list_room(mentions->list, mentions->count, mentions->cap))
        return FC_E_NOMEM;
    mention.key_hash = entry->key_hash;
    mention.version = entry->version;
    mention.pass = fc_xfsc_is_identity(entry->media_type) ? IDENTITIES
                   : entry->state == FC_CONTENT_REFUSED   ? WITHHELD
                                                          : HELD;
    mentions->list[mentions->count++] = mention;
    return FC_OK;
}

/* Within a feed, newest first, so a renewed credential precedes the one it replaces. */
static int compare_mentions(const void *a, const void *b)
{
    const struct mention *left = a, *right = b;
    int order = left->own != right->own
                    ? (right->own ? 1 : -1)
                    : fc_precedence_compare(&left->precedence, &right->precedence);
    return order ? order : (left->version < right->version) - (left->version > right->version);
}

enum whose { PREFERRED = 1, OTHERS = 2, ANYONE = 3 };

static enum fc_err show(const struct mentions *mentions, unsigned passes, enum whose whose,
                        fc_asset_found *each, void *ctx)
{
    struct fc_buf hold = {0};
    struct fc_entry entry;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < mentions->count && err == FC_OK; i++) {
        const struct mention *mention = &mentions->list[i];
        const struct fc_hash *participant = &mention->precedence.participant;
        if ((mention->pass & passes) && (whose & (is_preferred(mention) ? PREFERRED : OTHERS))) {
            fc_buf_clear(&hold);
            err =
                fc_replica_entry(mentions->replica, participant, &mention->key_hash, &hold, &entry);
            err = err == FC_OK ? each(ctx, participant, &entry) : err;
        }
    }
    fc_buf_finish(&hold);
    return err;
}

/* Gathers and sorts the entries that are about the id. Each preferred participant is searched
 * separately, so that the entries of others cannot use up its limit. FC_E_BOUND: some are missing.
 */
static enum fc_err gather_about(struct mentions *mentions, enum whose whose)
{
    const struct fc_ledger *ledger = fc_replica_ledger(mentions->replica);
    size_t participants = fc_ledger_participant_count(ledger);
    enum fc_err err = FC_OK;
    bool truncated = false;
    for (size_t i = 0; i < participants && err == FC_OK; i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        struct mention mention = mention_of(mentions, &participant.id);
        if (is_preferred(&mention)) {
            err = fc_asset_index_subject(mentions->replica, mentions->id, &participant.id,
                                         note_mention, mentions);
            truncated = truncated || err == FC_E_BOUND;
            err = err == FC_E_BOUND ? FC_OK : err;
        }
    }
    if (err == FC_OK && (whose & OTHERS)) {
        mentions->skip_preferred = true;
        err = fc_asset_index_subject(mentions->replica, mentions->id, NULL, note_mention, mentions);
    }
    if (mentions->count > 1)
        qsort(mentions->list, mentions->count, sizeof *mentions->list, compare_mentions);
    return err == FC_OK && truncated ? FC_E_BOUND : err;
}

static enum fc_err show_about(const struct mentions *asked, enum whose whose, fc_asset_found *each,
                              void *ctx)
{
    struct mentions about = {.replica = asked->replica, .id = asked->id, .first = asked->first};
    enum fc_err err = gather_about(&about, whose);
    if (err == FC_OK || err == FC_E_BOUND) {
        enum fc_err shown = show(&about, ALL, whose, each, ctx);
        err = shown == FC_OK ? err : shown;
    }
    free(about.list);
    return err;
}

enum fc_err fc_xfsc_about(struct fc_replica *replica, struct fc_span id,
                          const struct fc_hash *first, fc_asset_found *each, void *ctx)
{
    const struct mentions asked = {.replica = replica, .id = id, .first = first};
    return show_about(&asked, ANYONE, each, ctx);
}

enum fc_err fc_xfsc_called(struct fc_replica *replica, struct fc_span id,
                           const struct fc_hash *first, fc_asset_found *each, void *ctx)
{
    struct mentions keyed = {.replica = replica, .id = id, .first = first}, about = keyed;
    enum fc_err err = fc_xfsc_by_id(replica, id, first, note_mention, &keyed);
    if (err == FC_OK)
        err = gather_about(&about, ANYONE);
    bool truncated = err == FC_E_BOUND;
    err = truncated ? FC_OK : err;
    for (enum whose whose = PREFERRED; whose <= OTHERS && err == FC_OK; whose++) {
        err = show(&keyed, HELD | WITHHELD, whose, each, ctx);
        if (err == FC_OK)
            err = show(&about, ALL, whose, each, ctx);
    }
    if (err == FC_OK)
        err = show(&keyed, IDENTITIES, ANYONE, each, ctx);
    free(keyed.list);
    free(about.list);
    return err == FC_OK && truncated ? FC_E_BOUND : err;
}

/* -- the asset in a request -------------------------------------------------------------------- */

struct finding {
    unsigned count;
    fc_asset_found *each;
    void *ctx;
};

static enum fc_err count_and_show(void *ctx, const struct fc_hash *participant,
                                  const struct fc_entry *entry)
{
    struct finding *finding = ctx;
    finding->count++;
    return finding->each(finding->ctx, participant, entry);
}

/* Whether only third parties use the id as a key although its domain has an owner, whose
 * credentials about the id must then come first. */
static bool is_squatted(const struct mentions *keyed)
{
    const struct fc_ledger *ledger = fc_replica_ledger(keyed->replica);
    for (size_t i = 0; i < keyed->count; i++)
        if (keyed->list[i].pass != IDENTITIES && is_preferred(&keyed->list[i]))
            return false;
    for (size_t i = 0; keyed->count > 0 && i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        if (fc_precedence_of(ledger, &participant.id, keyed->id).owner)
            return true;
    }
    return false;
}

static bool has_asset(const struct mentions *keyed)
{
    for (size_t i = 0; i < keyed->count; i++)
        if (keyed->list[i].pass != IDENTITIES)
            return true;
    return false;
}

bool fc_xfsc_find(struct fc_http_call *call, struct fc_replica *replica, fc_http_handler *again,
                  fc_asset_found *each, void *ctx, struct fc_xfsc_found *found)
{
    struct finding finding = {.each = each, .ctx = ctx};
    struct fc_hash caller;
    struct mentions keyed = {.replica = replica,
                             .id = fc_http_param(call, "id"),
                             .first = fc_xfsc_caller(call, replica, &caller) ? &caller : NULL};
    *found = (struct fc_xfsc_found){.about = false};
    enum fc_err err = fc_xfsc_by_id(replica, keyed.id, keyed.first, note_mention, &keyed);
    if (err == FC_OK && (!has_asset(&keyed) || is_squatted(&keyed))) {
        if (!fc_xfsc_ready(call, replica, again)) {
            free(keyed.list);
            return false;
        }
        err = show_about(&keyed, has_asset(&keyed) ? PREFERRED : ANYONE, count_and_show, &finding);
        found->about = finding.count > 0;
    }
    for (unsigned pass = HELD; pass <= IDENTITIES && err == FC_OK; pass <<= 1)
        err = show(&keyed, pass, ANYONE, count_and_show, &finding);
    free(keyed.list);
    found->truncated = err == FC_E_BOUND;
    if (err == FC_OK || err == FC_E_BOUND)
        return true;
    fc_xfsc_refuse_err(call, err, "The asset cannot be read");
    return false;
}
