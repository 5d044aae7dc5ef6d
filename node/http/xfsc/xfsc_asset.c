/* Loads entries as assets for the XFSC Federated Catalogue API, and finds them by id.
 *
 * An id can match an entry in two ways. The entry is "keyed" by the id if that is its key. It is
 * "about" the id if that is its subject, as with a credential; finding those needs the search
 * index. Any participant may publish under any id, so there can be many matches, and their order
 * decides which one a client gets. Participants are ordered as follows:
 * 1. The participant passed as `first`, normally the caller.
 * 2. The "owners" of the id: participants whose certificate has the id's domain.
 * 3. All others, by precedence (precedence.h).
 *
 * The first two groups are called "preferred". A DID document that is keyed by the id is listed
 * after the credentials about that DID. To "report" an entry is to pass it to the callback
 * `each`. */
#include <stdlib.h>
#include <string.h>

#include "node/http/xfsc/xfsc.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/news.h"
#include "store/derived/changelog/precedence.h"
#include "store/index/postings/observer.h"
#include "store/util/list.h"

/* How long a request waits for the search index: well below the usual client timeout of 30 s. */
enum { INDEX_WAIT_MS_MAX = 10 * 1000 };

/* -- one entry --------------------------------------------------------------------------------- */

/* Turns FC_E_MISSING, FC_E_WITHHELD, FC_E_CORRUPT and FC_E_BOUND into a message for the client in
 * `out->lack`. Returns any other error. */
static enum fc_err explain_missing_content(struct fc_replica *replica, enum fc_err err,
                                           struct fc_xfsc_asset *out)
{
    if (err == FC_E_WITHHELD)
        fc_withheld_text(replica, &out->participant, &out->entry, out->lack, nullptr);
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

/* Fills in `out` for an entry. Its spans point into the caller's buffer `hold`. The content is
 * loaded only if `read` is set. If it is not loaded or is unavailable, the function still succeeds,
 * and `out->lack` has a message that says why. */
enum fc_err fc_xfsc_asset_load(struct fc_replica *replica, const struct fc_hash *participant,
                               const struct fc_entry *entry, bool read, struct fc_buf *hold,
                               struct fc_xfsc_asset *out)
{
    struct fc_participant member;
    struct fc_news arrival;
    char urn[FC_XFSC_URN_BYTES] = "";
    struct fc_span publisher = fc_span_str(urn);
    *out = (struct fc_xfsc_asset){.participant = *participant, .entry = *entry};
    if (fc_ledger_participant(fc_replica_ledger(replica), participant, &member) == FC_OK)
        publisher = fc_xfsc_participant_id(&member, urn);
    if (fc_replica_news_arrival(replica, participant, entry->version, &arrival) == FC_OK)
        out->changed_ms = arrival.accepted_ms;

    /* `hold` stores the publisher's id, followed by the content. */
    fc_buf_clear(hold);
    fc_buf_append(hold, publisher.data, publisher.len);
    enum fc_err err = FC_E_BOUND; /* the caller skips the content when its page is too large */
    if (read)
        err = fc_replica_content(replica, participant, &entry->key_hash, hold);
    out->publisher = fc_span(hold->data, publisher.len);
    if (err == FC_OK) {
        out->content = fc_span(hold->data + publisher.len, hold->len - publisher.len);
        return fc_buf_check(hold);
    }
    return explain_missing_content(replica, err, out);
}

/* -- look-up ----------------------------------------------------------------------------------- */

/* Returns true if the search index is ready. Otherwise the request is suspended until `again` runs,
 * or is refused because it has waited too long. */
bool fc_xfsc_ready(struct fc_http_call *call, struct fc_replica *replica, fc_http_handler *again)
{
    if (fc_replica_index_state(replica) == FC_INDEX_READY)
        return true;
    if (!fc_asset_index_waits(call, replica, INDEX_WAIT_MS_MAX, again)) {
        fc_http_set(call, "Retry-After", "10");
        fc_xfsc_refuse(call, 503, "server_error",
                       "This node is rebuilding its search index; try again later.");
    }
    return false;
}

/* The state of fc_xfsc_by_id, which makes two passes: one over the feed of `first`, and one over
 * all other feeds. */
struct key_lookup {
    struct fc_replica *replica;
    const struct fc_hash *first; /* the participant to report first, or NULL */
    bool others; /* false while reporting `first`, true while reporting the other feeds */
    fc_asset_found *each;
    void *ctx;
};

/* Reports a visible, public entry if it belongs to the current pass: that for `first`, or that for
 * the others. */
static enum fc_err report_holder(void *ctx, const struct fc_hash *participant,
                                 const struct fc_entry *entry)
{
    struct key_lookup *lookup = ctx;
    bool other = !lookup->first || !fc_hash_eq(lookup->first, participant);
    if (other != lookup->others || fc_restricted_is(entry->key) ||
        fc_replica_hidden(lookup->replica, participant, entry->version)) {
        return FC_OK;
    }
    return lookup->each(lookup->ctx, participant, entry);
}

/* Reports the entries that are keyed by the id. */
enum fc_err fc_xfsc_by_id(struct fc_replica *replica, struct fc_span id,
                          const struct fc_hash *first, fc_asset_found *each, void *ctx)
{
    struct key_lookup lookup = {replica, first, false, each, ctx};
    struct fc_hash key_hash = fc_key_hash(id);
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    enum fc_err err = FC_OK;
    if (first) {
        err = fc_replica_entry(replica, first, &key_hash, &entry_buf, &entry);
        if (err == FC_OK)
            err = report_holder(&lookup, first, &entry);
        if (err == FC_E_MISSING)
            err = FC_OK;
    }
    fc_buf_finish(&entry_buf);
    lookup.others = true;
    if (err != FC_OK)
        return err;
    return fc_precedence_holders(replica, &key_hash, report_holder, &lookup);
}

/* -- result order ------------------------------------------------------------------------------ */

/* Bits that select matches: ordinary entries, those that were taken down, and DID documents. */
enum category { AVAILABLE = 1, TAKEN_DOWN = 2, DID_DOCUMENTS = 4, ALL_CATEGORIES = 7 };

/* The entries found for one id. A list holds either the entries that are keyed by the id, or the
 * entries that are about it. */
struct match_list {
    struct fc_replica *replica;
    struct fc_span id;
    const struct fc_hash *first; /* the participant listed first, or NULL */
    bool skip_preferred;         /* the preferred participants' entries are already in the list */
    struct match {
        struct fc_precedence precedence;
        struct fc_hash key_hash;
        fc_version version;
        bool is_first; /* belongs to the participant listed first */
        enum category category;
    } *items;
    size_t count, cap;
};

/* Entries of the caller and of the owners of the id's domain are preferred. */
static bool is_preferred(const struct match *match)
{
    return match->is_first || match->precedence.owner;
}

static struct match new_match(const struct match_list *match_list,
                              const struct fc_hash *participant)
{
    return (struct match){
        .precedence =
            fc_precedence_of(fc_replica_ledger(match_list->replica), participant, match_list->id),
        .is_first = match_list->first && fc_hash_eq(match_list->first, participant)};
}

/* Whether the media type is that of a DID document. */
bool fc_xfsc_is_identity(struct fc_span media_type)
{
    return fc_span_begins(media_type, fc_span_str("application/did"));
}

/* Appends an entry to the struct match_list in `ctx`, unless the entry is hidden or
 * `skip_preferred` excludes it. */
static enum fc_err add_match(void *ctx, const struct fc_hash *participant,
                             const struct fc_entry *entry)
{
    struct match_list *match_list = ctx;
    struct match match = new_match(match_list, participant);
    if (fc_replica_hidden(match_list->replica, participant, entry->version) ||
        (match_list->skip_preferred && is_preferred(&match))) {
        return FC_OK;
    }
    if (!fc_list_room(match_list->items, match_list->count, match_list->cap))
        return FC_E_NOMEM;
    match.key_hash = entry->key_hash;
    match.version = entry->version;
    if (fc_xfsc_is_identity(entry->media_type))
        match.category = DID_DOCUMENTS;
    else if (entry->state == FC_CONTENT_REFUSED)
        match.category = TAKEN_DOWN;
    else
        match.category = AVAILABLE;
    match_list->items[match_list->count++] = match;
    return FC_OK;
}

/* Orders by participant: `first`, and then by precedence. Within a feed the newest comes first, so
 * a renewed credential precedes the one it replaces. */
static int compare_matches(const void *a, const void *b)
{
    const struct match *left = a, *right = b;
    if (left->is_first != right->is_first)
        return left->is_first ? -1 : 1;
    int order = fc_precedence_compare(&left->precedence, &right->precedence);
    if (order != 0)
        return order;
    return (left->version < right->version) - (left->version > right->version);
}

/* Bits that select matches by is_preferred. */
enum publishers { PREFERRED = 1, OTHERS = 2, ANYONE = 3 };

/* Calls `each` for the matches that both masks select, in the order of the list. */
static enum fc_err report_matches(const struct match_list *match_list, unsigned categories,
                                  enum publishers publishers, fc_asset_found *each, void *ctx)
{
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < match_list->count && err == FC_OK; i++) {
        const struct match *match = &match_list->items[i];
        const struct fc_hash *participant = &match->precedence.participant;
        enum publishers group = is_preferred(match) ? PREFERRED : OTHERS;
        if ((match->category & categories) && (group & publishers)) {
            fc_buf_clear(&entry_buf);
            err = fc_replica_entry(match_list->replica, participant, &match->key_hash, &entry_buf,
                                   &entry);
            if (err == FC_OK)
                err = each(ctx, participant, &entry);
        }
    }
    fc_buf_finish(&entry_buf);
    return err;
}

/* Collects and sorts the entries that are about the id. The preferred participants' entries are
 * always collected, and the rest only if `publishers` includes OTHERS. One search returns a limited
 * number of entries, so each preferred participant gets its own, which others cannot crowd out.
 * Returns FC_E_BOUND if the list is incomplete. */
static enum fc_err collect_about(struct match_list *match_list, enum publishers publishers)
{
    const struct fc_ledger *ledger = fc_replica_ledger(match_list->replica);
    size_t participants = fc_ledger_participant_count(ledger);
    enum fc_err err = FC_OK;
    bool truncated = false;
    for (size_t i = 0; i < participants && err == FC_OK; i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        struct match match = new_match(match_list, &participant.id);
        if (is_preferred(&match)) {
            err = fc_asset_index_subject(match_list->replica, match_list->id, &participant.id,
                                         add_match, match_list);
            truncated = truncated || err == FC_E_BOUND;
            if (err == FC_E_BOUND)
                err = FC_OK;
        }
    }

    if (err == FC_OK && (publishers & OTHERS)) {
        match_list->skip_preferred = true;
        err = fc_asset_index_subject(match_list->replica, match_list->id, nullptr, add_match,
                                     match_list);
    }

    if (match_list->count > 1)
        qsort(match_list->items, match_list->count, sizeof *match_list->items, compare_matches);
    return err == FC_OK && truncated ? FC_E_BOUND : err;
}

/* Reports the entries that are about the id. `search` supplies only the replica, the id and
 * `first`. Returns FC_E_BOUND after reporting an incomplete list. */
static enum fc_err report_about(const struct match_list *search, enum publishers publishers,
                                fc_asset_found *each, void *ctx)
{
    struct match_list about = {
        .replica = search->replica, .id = search->id, .first = search->first};
    enum fc_err err = collect_about(&about, publishers);
    if (err == FC_OK || err == FC_E_BOUND) {
        enum fc_err report_err = report_matches(&about, ALL_CATEGORIES, publishers, each, ctx);
        if (report_err != FC_OK)
            err = report_err;
    }
    free(about.items);
    return err;
}

/* Reports all participants' entries that are about the id. */
enum fc_err fc_xfsc_about(struct fc_replica *replica, struct fc_span id,
                          const struct fc_hash *first, fc_asset_found *each, void *ctx)
{
    const struct match_list search = {.replica = replica, .id = id, .first = first};
    return report_about(&search, ANYONE, each, ctx);
}

/* Reports every entry that the id can name, in this order:
 * 1. The preferred participants' entries that are keyed by it, then theirs about it.
 * 2. The same for all other participants.
 * 3. DID documents that are keyed by it. */
enum fc_err fc_xfsc_called(struct fc_replica *replica, struct fc_span id,
                           const struct fc_hash *first, fc_asset_found *each, void *ctx)
{
    struct match_list keyed = {.replica = replica, .id = id, .first = first}, about = keyed;
    enum fc_err err = fc_xfsc_by_id(replica, id, first, add_match, &keyed);
    if (err == FC_OK)
        err = collect_about(&about, ANYONE);
    bool truncated = err == FC_E_BOUND;
    if (truncated)
        err = FC_OK;

    for (enum publishers publishers = PREFERRED; publishers <= OTHERS && err == FC_OK;
         publishers++) {
        err = report_matches(&keyed, AVAILABLE | TAKEN_DOWN, publishers, each, ctx);
        if (err == FC_OK)
            err = report_matches(&about, ALL_CATEGORIES, publishers, each, ctx);
    }
    if (err == FC_OK)
        err = report_matches(&keyed, DID_DOCUMENTS, ANYONE, each, ctx);

    free(keyed.items);
    free(about.items);
    return err == FC_OK && truncated ? FC_E_BOUND : err;
}

/* -- the asset in a request -------------------------------------------------------------------- */

struct counter {
    unsigned count;
    fc_asset_found *each;
    void *ctx;
};

static enum fc_err count_and_report(void *ctx, const struct fc_hash *participant,
                                    const struct fc_entry *entry)
{
    struct counter *counter = ctx;
    counter->count++;
    return counter->each(counter->ctx, participant, entry);
}

/* Whether the id's domain has an owner, but only third parties have assets keyed by the id. The
 * owner's credentials about the id must then come first. */
static bool is_squatted(const struct match_list *keyed)
{
    const struct fc_ledger *ledger = fc_replica_ledger(keyed->replica);
    for (size_t i = 0; i < keyed->count; i++)
        if (keyed->items[i].category != DID_DOCUMENTS && is_preferred(&keyed->items[i]))
            return false;
    for (size_t i = 0; keyed->count > 0 && i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        if (fc_precedence_of(ledger, &participant.id, keyed->id).owner)
            return true;
    }
    return false;
}

/* Whether any match is something other than a DID document. */
static bool has_asset(const struct match_list *keyed)
{
    for (size_t i = 0; i < keyed->count; i++)
        if (keyed->items[i].category != DID_DOCUMENTS)
            return true;
    return false;
}

/* Looks up the id in the request's path. The entries keyed by it are reported in this order:
 * available ones, those taken down, DID documents. In two cases, entries about the id are reported
 * before them:
 * - If nothing but DID documents is keyed by the id, everyone's entries about it come first.
 * - If the id is squatted (see is_squatted), the preferred participants' entries about it come
 *   first.
 *
 * FC_E_BOUND, from a limit or from `each`, ends the list and sets `found->truncated`. Returns false
 * if the request was refused, or is suspended until `again` runs. */
bool fc_xfsc_find(struct fc_http_call *call, struct fc_replica *replica, fc_http_handler *again,
                  fc_asset_found *each, void *ctx, struct fc_xfsc_found *found)
{
    struct counter counter = {.each = each, .ctx = ctx};
    struct fc_hash caller;
    struct match_list keyed = {.replica = replica,
                               .id = fc_http_param(call, "id"),
                               .first = fc_xfsc_caller(call, replica, &caller) ? &caller : nullptr};
    *found = (struct fc_xfsc_found){.about = false};
    enum fc_err err = fc_xfsc_by_id(replica, keyed.id, keyed.first, add_match, &keyed);
    if (err == FC_OK && (!has_asset(&keyed) || is_squatted(&keyed))) {
        if (!fc_xfsc_ready(call, replica, again)) {
            free(keyed.items);
            return false;
        }
        err = report_about(&keyed, has_asset(&keyed) ? PREFERRED : ANYONE, count_and_report,
                           &counter);
        found->about = counter.count > 0;
    }

    for (unsigned category = AVAILABLE; category <= DID_DOCUMENTS && err == FC_OK; category <<= 1)
        err = report_matches(&keyed, category, ANYONE, count_and_report, &counter);
    free(keyed.items);

    found->truncated = err == FC_E_BOUND;
    if (err == FC_OK || err == FC_E_BOUND)
        return true;
    fc_xfsc_refuse_err(call, err, "The asset cannot be read");
    return false;
}
