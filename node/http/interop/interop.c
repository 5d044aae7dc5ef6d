#include "node/http/interop/interop.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "node/state/home/node_operator.h"
#include "store/search/run/subset.h"

struct fc_interop {
    struct fc_key node_key;
    const struct fc_home *home;
    struct fc_buf policy;
    char *contexts;
    struct fc_name_index *policies, *resources;
    struct fc_phrase_checks phrases;
    pthread_mutex_t mutex; /* guards the members below */
    struct {
        struct fc_hash query;
        uint64_t offset;
        struct fc_interop_place place;
        uint64_t resume_until_ms;    /* 0: a request has resumed here */
    } places[FC_INTEROP_PLACES_MAX]; /* a ring: the oldest goes */
    size_t place_count, place_next;
    struct kept_filter {
        struct fc_hash hash;
        struct fc_buf text;
        uint64_t turn; /* of its last use; 0: the place is free */
    } filters[FC_INTEROP_FILTERS_KEPT];
    uint64_t filter_turn;
    uint64_t log_busy_until_ms;
    uint64_t dcat_items;
    bool dcat_counted;
};

enum fc_err fc_interop_create(const struct fc_interop_setup *setup, struct fc_interop **out)
{
    struct fc_interop *interop = calloc(1, sizeof *interop);
    *out = NULL;
    if (!interop || pthread_mutex_init(&interop->mutex, NULL) != 0) {
        free(interop);
        return FC_E_NOMEM;
    }
    interop->node_key = setup->node_key;
    interop->home = setup->home;
    interop->phrases = (struct fc_phrase_checks){.mutex = PTHREAD_MUTEX_INITIALIZER};
    fc_cache_init(&interop->phrases.cache, &fc_phrase_cache, setup->budget);
    interop->contexts = strdup(setup->contexts ? setup->contexts : "");
    enum fc_err err = fc_name_index_create(&interop->policies);
    err = err == FC_OK ? fc_name_index_create(&interop->resources) : err;
    fc_buf_append(&interop->policy, setup->default_policy.data, setup->default_policy.len);
    err = err == FC_OK ? fc_buf_check(&interop->policy) : err;
    err = err == FC_OK && !interop->contexts ? FC_E_NOMEM : err;
    if (err != FC_OK) {
        fc_interop_destroy(interop);
        return err;
    }
    *out = interop;
    return FC_OK;
}

void fc_interop_destroy(struct fc_interop *interop)
{
    if (interop) {
        fc_name_index_destroy(interop->policies);
        fc_name_index_destroy(interop->resources);
        fc_cache_finish(&interop->phrases.cache);
        pthread_mutex_destroy(&interop->mutex);
        fc_buf_finish(&interop->policy);
        for (size_t i = 0; i < FC_INTEROP_FILTERS_KEPT; i++)
            fc_buf_finish(&interop->filters[i].text);
        free(interop->contexts);
        free(interop);
    }
}

struct fc_span fc_interop_default_policy(const struct fc_interop *interop)
{
    return fc_buf_span(&interop->policy);
}

const char *fc_interop_contexts(const struct fc_interop *interop)
{
    return interop->contexts;
}

const struct fc_key *fc_interop_node_key(const struct fc_interop *interop)
{
    return &interop->node_key;
}

bool fc_interop_operator(const struct fc_interop *interop, const struct fc_ledger *ledger,
                         struct fc_participant *out)
{
    const struct fc_hash id = fc_own_operator(interop->home, ledger, &interop->node_key);
    return fc_ledger_participant(ledger, &id, out) == FC_OK;
}

struct fc_name_index *fc_interop_policy_index(struct fc_interop *interop)
{
    return interop->policies;
}

struct fc_name_index *fc_interop_resource_index(struct fc_interop *interop)
{
    return interop->resources;
}

struct fc_phrase_checks *fc_interop_phrase_checks(struct fc_interop *interop)
{
    return &interop->phrases;
}

void fc_interop_set_dcat_items(struct fc_interop *interop, uint64_t items)
{
    pthread_mutex_lock(&interop->mutex);
    interop->dcat_items = items;
    interop->dcat_counted = true;
    pthread_mutex_unlock(&interop->mutex);
}

bool fc_interop_dcat_items(struct fc_interop *interop, uint64_t *items)
{
    pthread_mutex_lock(&interop->mutex);
    bool counted = interop->dcat_counted;
    *items = interop->dcat_items;
    pthread_mutex_unlock(&interop->mutex);
    return counted;
}

void fc_interop_set_log_busy_until(struct fc_interop *interop, uint64_t time_ms)
{
    pthread_mutex_lock(&interop->mutex);
    interop->log_busy_until_ms = time_ms;
    pthread_mutex_unlock(&interop->mutex);
}

uint64_t fc_interop_log_busy_until(struct fc_interop *interop)
{
    pthread_mutex_lock(&interop->mutex);
    uint64_t time_ms = interop->log_busy_until_ms;
    pthread_mutex_unlock(&interop->mutex);
    return time_ms;
}

void fc_interop_remember(struct fc_interop *interop, const struct fc_hash *query, uint64_t offset,
                         const struct fc_interop_place *place, uint64_t now_ms)
{
    pthread_mutex_lock(&interop->mutex);
    size_t at = interop->place_next;
    for (size_t i = 0; i < interop->place_count; i++)
        if (interop->places[i].offset == offset && fc_hash_eq(&interop->places[i].query, query))
            at = i;
    interop->places[at].query = *query;
    interop->places[at].offset = offset;
    interop->places[at].place = *place;
    interop->places[at].resume_until_ms = now_ms + FC_INTEROP_RESUME_MS;
    if (at == interop->place_next)
        interop->place_next = (at + 1) % FC_INTEROP_PLACES_MAX;
    if (at == interop->place_count)
        interop->place_count++;
    pthread_mutex_unlock(&interop->mutex);
}

uint64_t fc_interop_resume(struct fc_interop *interop, const struct fc_hash *query, uint64_t offset,
                           struct fc_interop_place *place, uint64_t now_ms)
{
    uint64_t found = 0;
    *place = (struct fc_interop_place){.placed = false};
    pthread_mutex_lock(&interop->mutex);
    for (size_t i = 0; offset > 0 && i < interop->place_count; i++) {
        if (interop->places[i].offset == offset && now_ms < interop->places[i].resume_until_ms &&
            fc_hash_eq(&interop->places[i].query, query)) {
            interop->places[i].resume_until_ms = 0;
            *place = interop->places[i].place;
            found = offset;
        }
    }
    pthread_mutex_unlock(&interop->mutex);
    return found;
}

uint64_t fc_interop_recall(struct fc_interop *interop, const struct fc_hash *query, uint64_t offset,
                           struct fc_interop_place *place)
{
    uint64_t best = 0;
    *place = (struct fc_interop_place){.placed = false};
    pthread_mutex_lock(&interop->mutex);
    for (size_t i = 0; i < interop->place_count; i++) {
        uint64_t there = interop->places[i].offset;
        if (there > best && there <= offset && fc_hash_eq(&interop->places[i].query, query)) {
            best = there;
            *place = interop->places[i].place;
        }
    }
    pthread_mutex_unlock(&interop->mutex);
    return best;
}

/* Its place, or else that of the least recently kept. */
static struct kept_filter *filter_place(struct fc_interop *interop, const struct fc_hash *hash)
{
    struct kept_filter *oldest = interop->filters;
    for (size_t i = 0; i < FC_INTEROP_FILTERS_KEPT; i++) {
        struct kept_filter *one = &interop->filters[i];
        if (one->turn > 0 && fc_hash_eq(&one->hash, hash))
            return one;
        oldest = one->turn < oldest->turn ? one : oldest;
    }
    return oldest;
}

void fc_interop_keep_filter(struct fc_interop *interop, const struct fc_hash *hash,
                            struct fc_span filter)
{
    pthread_mutex_lock(&interop->mutex);
    struct kept_filter *place = filter_place(interop, hash);
    fc_buf_finish(&place->text);
    *place = (struct kept_filter){.hash = *hash};
    fc_buf_append(&place->text, filter.data, filter.len);
    place->turn = place->text.failed ? 0 : ++interop->filter_turn;
    pthread_mutex_unlock(&interop->mutex);
}

enum fc_err fc_interop_filter(struct fc_interop *interop, const struct fc_hash *hash,
                              struct fc_buf *out)
{
    pthread_mutex_lock(&interop->mutex);
    const struct kept_filter *place = filter_place(interop, hash);
    bool found = place->turn > 0 && fc_hash_eq(&place->hash, hash);
    if (found)
        fc_buf_append(out, place->text.data, place->text.len);
    pthread_mutex_unlock(&interop->mutex);
    return found ? fc_buf_check(out) : FC_E_MISSING;
}
