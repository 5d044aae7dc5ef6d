#include "node/control/rpc/signature.h"

#include <stdlib.h>
#include <string.h>

#include "node/control/rpc/entry_warnings.h"
#include "node/formats/vc_proofs/credential_status.h"
#include "node/formats/vc_proofs/proofs.h"
#include "store/core/replica/state.h"
#include "store/search/run/query.h"
#include "store/util/cache.h"

/* -- entries under a key ----------------------------------------------------------------------- */

struct search {
    const struct fc_signature_store *store;
    struct fc_did_choice *choice; /* collects the documents; if NULL, `each` receives them */
    enum fc_err (*each)(void *to, struct fc_span document);
    void *to;
};

static enum fc_err found(void *ctx, const struct fc_hash *participant, struct fc_span content)
{
    const struct search *search = ctx;
    const struct fc_signature_store *store = search->store;
    return search->choice ? store->add_candidate(store->ctx, participant, content, search->choice)
                          : search->each(search->to, content);
}

static enum fc_err look_up(struct search search, const char *key)
{
    if (strlen(key) > FC_KEY_BYTES_MAX)
        return FC_OK;
    return search.store->entries(search.store->ctx, fc_span_str(key), found, &search);
}

enum fc_err fc_signature_find_did(void *store, const char *did, struct fc_buf *out,
                                  struct fc_credential_source *source)
{
    struct fc_did_choice choice;
    fc_did_choice_init(&choice, did);
    enum fc_err err = look_up((struct search){.store = store, .choice = &choice}, did);
    if (err == FC_OK)
        err = fc_did_choice_take(&choice, out, source);
    fc_did_choice_finish(&choice);
    return err;
}

enum fc_err fc_signature_find_entries(void *store, const char *key,
                                      enum fc_err (*each)(void *to, struct fc_span document),
                                      void *to)
{
    return look_up((struct search){.store = store, .each = each, .to = to}, key);
}

struct holders {
    struct fc_replica *replica;
    fc_signature_entry_fn *each;
    void *to;
};

static enum fc_err read_holder(void *ctx, const struct fc_hash *participant,
                               const struct fc_entry *entry)
{
    const struct holders *holders = ctx;
    struct fc_buf content = {0};
    if (entry->status != FC_STATUS_ACTIVE ||
        fc_replica_hidden(holders->replica, participant, entry->version)) {
        return FC_OK;
    }
    enum fc_err err = fc_replica_content(holders->replica, participant, &entry->key_hash, &content);
    if (err == FC_OK)
        err = holders->each(holders->to, participant, fc_buf_span(&content));
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT ? FC_OK : err;
}

static enum fc_err read_holders(void *replica, struct fc_span key, fc_signature_entry_fn *each,
                                void *to)
{
    struct fc_hash key_hash = fc_key_hash(key);
    struct holders holders = {replica, each, to};
    return fc_replica_holders(replica, &key_hash, read_holder, &holders);
}

static enum fc_err add_candidate(void *replica, const struct fc_hash *participant,
                                 struct fc_span content, struct fc_did_choice *choice)
{
    struct fc_participant about;
    enum fc_err err = fc_ledger_participant(fc_replica_ledger(replica), participant, &about);
    if (err != FC_OK)
        return err;
    const struct fc_certificate *certificate = &about.certificate->certificate;
    err = fc_did_choice_add(choice, content, certificate->name, certificate->url);
    if (fc_hash_eq(participant, &((const struct fc_replica *)replica)->operator_id))
        choice->source.is_operators = fc_span_eq(content, fc_buf_span(&choice->document));
    return err;
}

/* -- what is said of a document ---------------------------------------------------------------- */

bool fc_signature_needs_issuers(const struct fc_credential *verdict)
{
    const bool is_settled = verdict->state == FC_CREDENTIAL_VERIFIED && verdict->source.vouched;
    return verdict->state != FC_CREDENTIAL_UNSIGNED && verdict->tokens == 1 && !is_settled;
}

enum fc_err fc_signature_try_issuers(struct fc_signature_store *store, const struct fc_issuers *issuers,
                                     struct fc_span content, uint64_t now_ms, struct fc_credential *verdict)
{
    const struct fc_issuer *issuer = fc_issuers_find(issuers, verdict->issuer);
    for (uint32_t i = 0; issuer && i < issuer->key_count; i++) {
        const struct fc_credential_resolver resolver = {
            .proofs = fc_proofs_check_found, .now_ms = now_ms, .pinned_key = issuer->keys[i].jwk};
        const struct fc_standing_source source = {store, fc_signature_find_entries, &resolver, now_ms};
        struct fc_credential tried;
        const enum fc_err err = fc_credential_check(content, &resolver, now_ms, &tried);
        if (err != FC_OK)
            return err;
        if (tried.state == FC_CREDENTIAL_VERIFIED) {
            *verdict = tried;
            return fc_standing_check(&source, content, verdict);
        }
    }
    return FC_OK;
}

enum fc_err fc_signature_standing(struct fc_replica *replica, struct fc_span content,
                                  uint64_t now_ms, struct fc_credential *out)
{
    struct fc_signature_store store = {replica, read_holders, add_candidate};
    const struct fc_credential_resolver resolver = {&store, fc_signature_find_did,
                                                    fc_proofs_check_found};
    const struct fc_standing_source source = {&store, fc_signature_find_entries, &resolver, now_ms};
    return fc_standing_check(&source, content, out);
}

enum fc_err fc_signature_check_held(struct fc_replica *replica, struct fc_span content,
                                    const struct fc_signature_setup *setup,
                                    struct fc_credential *out)
{
    struct fc_signature_store store = {replica, read_holders, add_candidate};
    const struct fc_credential_resolver resolver = {.ctx = &store,
                                                    .document = fc_signature_find_did,
                                                    .proofs = fc_proofs_check_found,
                                                    .roots = setup->roots,
                                                    .now_ms = setup->now_ms,
                                                    .asked = setup->asked};
    enum fc_err err = fc_credential_check(content, &resolver, setup->now_ms, out);
    if (err == FC_OK)
        err = fc_signature_standing(replica, content, setup->now_ms, out);
    if (err != FC_OK || !setup->with_issuers || !fc_signature_needs_issuers(out))
        return err;
    struct fc_issuers issuers = {0};
    err = fc_issuers_in_force(replica, &issuers);
    if (err == FC_OK)
        err = fc_signature_try_issuers(&store, &issuers, content, setup->now_ms, out);
    fc_issuers_finish(&issuers);
    return err;
}

/* Of the signed documents that one search verifies. The cache lets the next one go on. */
enum { VERIFIED_BYTES_MAX = 2 * 1024 * 1024 };

/* A signed document is read and verified, and its size is added to `verified_bytes`. A list for
 * which nobody vouches counts if its key signed the document too. */
static enum fc_err judge_hit(struct fc_replica *replica, struct fc_replica *from,
                             struct fc_standing_lists *lists, const struct fc_query_hit *hit,
                             uint64_t now_ms, size_t *verified_bytes, struct fc_hit_check *check)
{
    const struct fc_signature_setup setup = {.now_ms = now_ms};
    struct fc_credential credential = {.state = FC_CREDENTIAL_UNSIGNED};
    struct fc_signature_store store = {replica, read_holders, add_candidate};
    const struct fc_credential_resolver resolver = {
        .ctx = &store, .document = fc_signature_find_did, .proofs = fc_proofs_check_found, .now_ms = now_ms};
    struct fc_buf content = {0};
    const bool verifies =
        fc_card_first(hit->card, FC_CARD_PROOF) && *verified_bytes < VERIFIED_BYTES_MAX;
    enum fc_err err = fc_standing_judge(lists, hit->facts, hit->fact_count, &credential);
    const struct fc_standing standing = credential.standing;
    if (err == FC_OK && (verifies || standing.gap == FC_STANDING_UNVOUCHED))
        err = fc_replica_content(from, &hit->participant, &hit->key_hash, &content);
    if (err == FC_OK && standing.gap == FC_STANDING_UNVOUCHED) {
        err = fc_signature_check_held(replica, fc_buf_span(&content), &setup, &credential);
    } else if (err == FC_OK && verifies) {
        err = fc_credential_check(fc_buf_span(&content), &resolver, now_ms, &credential);
        credential.standing = standing;
    }
    *check = (struct fc_hit_check){credential.standing.state, err == FC_OK && verifies,
                                   credential.state, fc_warnings_of_credential(&credential)};
    *verified_bytes += content.len;
    fc_buf_finish(&content);
    bool gone = err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT;
    return gone ? FC_OK : err; /* the hit is shown all the same */
}

static bool names_list(const struct fc_query_hit *hit)
{
    for (uint32_t i = 0; i < hit->fact_count; i++)
        if (hit->facts[i].field == FC_FIELD_STATUS)
            return true;
    return false;
}

/* Checking a signature or a status list costs more than the search, so a reader caches the outcomes
 * by participant and key hash: for one commit, and for at most a minute because lists expire. */
enum { STATUS_KEPT_MS = 60 * 1000 };
struct cached_status {
    uint64_t checked_ms;
    struct fc_hit_check check;
};

static void destroy_status_cache(void *cache)
{
    fc_cache_finish(cache);
    free(cache);
}

/* Owned by the replica. NULL: it is not a reader's, or memory ran out. */
static struct fc_cache *status_cache_of(struct fc_replica *replica)
{
    static const struct fc_cache_kind kind = {.bytes_max = (size_t)128 * 1024, .sets = 256};
    uint64_t commit = fc_replica_commit_number(replica);
    if (commit == 0)
        return NULL;
    struct fc_cache *cache = fc_replica_kept(replica);
    if (!cache) {
        cache = malloc(sizeof *cache);
        if (!cache)
            return NULL;
        fc_cache_init(cache, &kind, fc_replica_budget(replica));
        fc_replica_keep(replica, cache, destroy_status_cache);
    }
    fc_cache_enter(cache, commit);
    return cache;
}

enum fc_err fc_signature_of_hits(struct fc_replica *replica, struct fc_replica *const *views,
                                 const struct fc_query_result *result, uint64_t now_ms,
                                 struct fc_hit_check *checks)
{
    struct fc_signature_store store = {replica, read_holders, add_candidate};
    const struct fc_credential_resolver resolver = {&store, fc_signature_find_did,
                                                    fc_proofs_check_found};
    const struct fc_standing_source source = {&store, fc_signature_find_entries, &resolver, now_ms};
    struct fc_standing_lists *lists = NULL; /* most pages need none */
    enum fc_err err = FC_OK;
    struct fc_cache *cache = status_cache_of(replica);
    size_t verified_bytes = 0;
    for (uint32_t i = 0; i < result->hit_count && err == FC_OK; i++) {
        const struct fc_query_hit *hit = &result->hits[i];
        checks[i] = (struct fc_hit_check){0};
        if (!names_list(hit) && !fc_card_first(hit->card, FC_CARD_PROOF))
            continue;
        const bool is_whole = verified_bytes < VERIFIED_BYTES_MAX;
        bool cached = cache && hit->view == 0; /* the cache is shared by all callers */
        const struct fc_hash key[2] = {hit->participant, hit->key_hash};
        struct cached_status *known =
            cached ? fc_cache_find(cache, fc_span(key, sizeof key)) : NULL;
        if (known && now_ms >= known->checked_ms && now_ms - known->checked_ms <= STATUS_KEPT_MS) {
            checks[i] = known->check;
            continue;
        }
        lists = lists ? lists : fc_standing_create(&source);
        if (!lists)
            return FC_E_NOMEM;
        err = judge_hit(replica, hit->view && views ? views[hit->view - 1] : replica, lists, hit,
                        now_ms, &verified_bytes, &checks[i]);
        known = err == FC_OK && cached && is_whole
                    ? fc_cache_add(cache, fc_span(key, sizeof key), sizeof *known, 0)
                    : NULL;
        if (known)
            *known = (struct cached_status){now_ms, checks[i]};
    }
    for (uint32_t i = 0; i < result->hit_count && err == FC_OK; i++) {
        checks[i].warnings |= fc_warnings_of_hit(replica, &result->hits[i], now_ms);
        checks[i].now_ms = now_ms;
    }
    fc_standing_destroy(lists);
    return err;
}
