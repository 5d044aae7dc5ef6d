#include "node/state/home/author.h"

#include <stdlib.h>

#include "store/util/list.h"
#include "store/util/pack.h"

struct fc_author_place {
    struct fc_key key;
    char *path;
};

void fc_author_places_finish(struct fc_author_places *places)
{
    for (size_t i = 0; i < places->count; i++)
        free(places->list[i].path);
    free(places->list);
    *places = (struct fc_author_places){0};
}

/* A key that cannot be read is not among them. */
static enum fc_err look_around(const struct fc_home *home, struct fc_author_places *places)
{
    char **names = NULL;
    size_t count = 0;
    fc_author_places_finish(places);
    enum fc_err err = fc_home_keys(home, "feed", &names, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        char *path = NULL;
        struct fc_keyfile key;
        err = fc_list_room(places->list, places->count, places->cap)
                  ? fc_home_key_path(home, "feed", names[i], &path)
                  : FC_E_NOMEM;
        if (err == FC_OK && fc_keyfile_read(path, &key) == FC_OK)
            places->list[places->count++] = (struct fc_author_place){key.public_key, path};
        else
            free(path);
    }
    fc_home_names_free(names, count);
    return err;
}

/* Opens the key in the file where it was seen. FC_E_MISSING: it was not, or is there no more. */
static enum fc_err open_seen(const struct fc_author_places *places, const struct fc_key *feed_key,
                             const char **path, struct fc_keyfile *key)
{
    *path = NULL;
    for (size_t i = 0; i < places->count && !*path; i++)
        if (fc_key_eq(&places->list[i].key, feed_key))
            *path = places->list[i].path;
    if (!*path)
        return FC_E_MISSING;
    enum fc_err err = fc_keyfile_open(*path, fc_span(NULL, 0), key);
    if (err != FC_OK && fc_keyfile_read(*path, key) != FC_OK)
        return FC_E_MISSING;
    return fc_key_eq(&key->public_key, feed_key) ? err : FC_E_MISSING;
}

static enum fc_err find(const struct fc_home *home, struct fc_author_places *places,
                        const struct fc_key *feed_key, const struct fc_hash *stored,
                        struct fc_author_key *out)
{
    const char *path;
    enum fc_err err = open_seen(places, feed_key, &path, &out->key);
    if (err == FC_E_MISSING) {
        err = look_around(home, places);
        if (err == FC_OK)
            err = open_seen(places, feed_key, &path, &out->key);
    }
    return err == FC_OK ? fc_counter_open_after(path, feed_key, stored, &out->counter) : err;
}

enum fc_err fc_author_key_find(const struct fc_home *home, struct fc_author_places *places,
                               const struct fc_key *feed_key, const struct fc_hash *stored,
                               struct fc_author_key *out)
{
    struct fc_author_places once = {0};
    *out = (struct fc_author_key){0};
    enum fc_err err = find(home, places ? places : &once, feed_key, stored, out);
    if (err != FC_OK)
        fc_author_key_finish(out);
    fc_author_places_finish(&once);
    return err;
}

void fc_author_key_finish(struct fc_author_key *key)
{
    fc_keyfile_wipe(&key->key);
    fc_counter_close(key->counter);
    key->counter = NULL;
}

static enum fc_err submit_last(struct fc_replica *replica, const struct fc_counter_state *last,
                               uint64_t now_ms)
{
    struct fc_buf bytes = {0};
    struct fc_delta delta;
    struct fc_key signer;
    uint32_t bad = 0;
    enum fc_err err = fc_delta_write(last->head_record, last->ops, &bytes);
    if (err == FC_OK)
        err = fc_delta_parse(fc_buf_span(&bytes), &delta);
    if (err == FC_OK)
        err = fc_replica_judge(replica, &delta.record, &delta.head, now_ms, &signer);
    if ((err == FC_OK || err == FC_E_GAP) && !fc_record_signed_by(&delta.record, &signer))
        err = FC_E_SIGNATURE;
    if (err == FC_OK) {
        err = fc_replica_apply(replica, &delta, last->contents, last->content_count, now_ms, &bad);
    } else if (err == FC_E_GAP) {
        err = fc_replica_apply_opening(replica, &delta, last->contents, last->content_count, now_ms,
                                       &bad);
    }
    fc_buf_finish(&bytes);
    return err == FC_E_GAP ? FC_E_COUNTER : err;
}

/* Brings the held feed up to what the key signed last: a crash between signing and committing left
 * it behind. The replica's write transaction is open. *resumed when something was applied.
 * FC_E_COUNTER: the feed here is ahead of the counter, or so far behind that it must first catch
 * up from peers; errors of judging and applying. */
static enum fc_err resume(struct fc_replica *replica, const struct fc_hash *participant,
                          const struct fc_counter *counter, uint64_t now_ms, bool *resumed)
{
    const struct fc_counter_state *last = fc_counter_state(counter);
    struct fc_participant owner;
    struct fc_feed feed = {0};
    *resumed = false;
    enum fc_err err = fc_ledger_participant(fc_replica_ledger(replica), participant, &owner);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_UNKNOWN : err;
    err = fc_replica_feed_kept(replica, participant, &feed);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    uint16_t incarnation = owner.certificate->certificate.incarnation;
    if (last->serial == 0 || fc_version_incarnation(last->version) < incarnation) {
        /* Nothing of the standing incarnation was signed: the feed must hold none of it. */
        return fc_version_incarnation(feed.version) != incarnation ? FC_OK : FC_E_COUNTER;
    }
    if (!fc_hash_eq(&last->participant, participant))
        return FC_E_COUNTER;
    if (feed.version == last->version && fc_hash_eq(&feed.head_hash, &last->head_hash))
        return FC_OK;
    if (feed.version >= last->version)
        return FC_E_COUNTER;
    /* A freeze that is over took the feed back: it goes on from what is held, after the last head.
     */
    fc_version highest = 0;
    struct fc_hash hash;
    err = fc_replica_highest_head(replica, participant, &highest, &hash);
    if (err == FC_OK && highest == last->version && fc_hash_eq(&hash, &last->head_hash))
        return FC_OK;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    err = fc_counter_is_erased(last) ? FC_E_COUNTER : submit_last(replica, last, now_ms);
    *resumed = err == FC_OK;
    return err;
}

static bool is_ahead(const char *path, struct fc_replica *replica)
{
    struct fc_keyfile key;
    struct fc_counter *counter = NULL;
    if (fc_keyfile_read(path, &key) != FC_OK || key.sealed ||
        fc_counter_open_to_read(path, &key.public_key, &counter) != FC_OK) {
        return false; /* nothing is signed with it here */
    }
    const struct fc_counter_state *last = fc_counter_state(counter);
    fc_version highest = 0;
    struct fc_hash hash;
    bool ahead = last->serial > 0;
    if (ahead) {
        enum fc_err err = fc_replica_highest_head(replica, &last->participant, &highest, &hash);
        ahead = err != FC_OK || highest < last->version;
    }
    fc_counter_close(counter);
    return ahead;
}

bool fc_author_is_ahead(const struct fc_home *home, struct fc_replica *replica)
{
    char **names = NULL;
    size_t count = 0;
    bool ahead = fc_home_keys(home, "feed", &names, &count) != FC_OK;
    for (size_t i = 0; i < count && !ahead; i++) {
        char *path = NULL;
        ahead = fc_home_key_path(home, "feed", names[i], &path) != FC_OK || is_ahead(path, replica);
        free(path);
    }
    fc_home_names_free(names, count);
    return ahead;
}

static bool is_behind(const char *path, struct fc_replica *replica, struct fc_feed_behind *out)
{
    struct fc_keyfile key;
    struct fc_counter *counter = NULL;
    struct fc_participant owner;
    struct fc_hash hash;
    if (fc_keyfile_read(path, &key) != FC_OK ||
        fc_counter_open_to_read(path, &key.public_key, &counter) != FC_OK) {
        return false;
    }
    const struct fc_counter_state *last = fc_counter_state(counter);
    *out = (struct fc_feed_behind){.participant = last->participant, .last_signed = last->version};
    bool erased = fc_counter_is_erased(last);
    const struct fc_hash previous = fc_counter_previous_head(last);
    fc_counter_close(counter);
    if (fc_ledger_participant(fc_replica_ledger(replica), &out->participant, &owner) == FC_OK) {
        if (owner.certificate->certificate.incarnation > fc_version_incarnation(out->last_signed))
            return false; /* the feed was recovered since */
        if (owner.revocation && owner.revocation->revocation.mode == FC_REVOKE_REMOVE)
            return false; /* every node has dropped the feed, so no peer will send it */
    }
    if (fc_replica_highest_head(replica, &out->participant, &out->stored, &hash) != FC_OK)
        out->stored = 0;
    if (erased)
        return out->stored < out->last_signed;
    if (out->stored != 0 && fc_hash_eq(&hash, &previous))
        return false; /* the last version may have skipped numbers */
    return out->stored + 1 < out->last_signed && fc_version_seq(out->last_signed) > 1;
}

enum fc_err fc_author_each_behind(const struct fc_home *home, struct fc_replica *replica,
                                  void (*visit)(void *ctx, const struct fc_feed_behind *feed),
                                  void *ctx)
{
    char **names = NULL;
    size_t count = 0;
    enum fc_err err = fc_home_keys(home, "feed", &names, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        char *path = NULL;
        struct fc_feed_behind feed;
        err = fc_home_key_path(home, "feed", names[i], &path);
        if (err == FC_OK && is_behind(path, replica, &feed))
            visit(ctx, &feed);
        free(path);
    }
    fc_home_names_free(names, count);
    return err;
}

/* The counter keeps the last delta alone, so the one before has to be stored before another is
 * signed. Whatever fails, the caller can only abort. */
static enum fc_err store_resumed(struct fc_replica *replica)
{
    enum fc_err err = fc_replica_commit(replica);
    return err == FC_OK ? fc_replica_begin(replica) : err;
}

enum fc_err fc_author_resume(struct fc_replica *replica, const struct fc_hash *participant,
                             const struct fc_author_key *key, uint64_t now_ms)
{
    bool resumed;
    enum fc_err err = resume(replica, participant, key->counter, now_ms, &resumed);
    return err == FC_OK && resumed ? store_resumed(replica) : err;
}

struct signing {
    struct fc_author_key *key;
    uint32_t ops;
};

enum fc_err fc_author_sign_head(struct fc_author_key *key, struct fc_span head_body,
                                struct fc_span ops, const struct fc_content *contents,
                                uint32_t count, struct fc_buf *record)
{
    size_t start = record->len;
    enum fc_err err = fc_record_sign(FC_RECORD_HEAD, head_body, &key->key.sign, record);
    if (err == FC_OK) {
        err = fc_counter_advance(key->counter, fc_span(record->data + start, record->len - start),
                                 ops, contents, count);
    }
    if (err != FC_OK)
        record->len = start; /* the signature does not leave */
    return err;
}

static enum fc_err sign(void *ctx, struct fc_span head_body, struct fc_span delta_ops,
                        const struct fc_content *contents, uint32_t count, struct fc_buf *record)
{
    struct signing *signing = ctx;
    struct fc_unpack ops; /* the replica has read them whole */
    fc_unpack_init(&ops, delta_ops);
    signing->ops = fc_unpack_array(&ops, 0, FC_OPS_MAX);
    return fc_author_sign_head(signing->key, head_body, delta_ops, contents, count, record);
}

enum fc_err fc_author_sign(struct fc_replica *replica, struct fc_author *author,
                           struct fc_author_key *key, fc_version *version, uint32_t *ops)
{
    struct signing signing = {.key = key};
    struct fc_hash secret =
        fc_hash("fedcat.salts.1", fc_span(key->key.sign.b, sizeof key->key.sign.b));
    enum fc_err err = fc_author_resume(replica, &author->participant, key, author->now_ms);
    if (err == FC_OK) {
        author->ctx = &signing;
        author->sign = sign;
        author->salt_secret = &secret;
        err = fc_replica_author(replica, author, version);
    }
    *ops = signing.ops;
    return err;
}
