#include "node/http/limits/memory.h"

#include <pthread.h>
#include <search.h>
#include <stdlib.h>

#include "store/util/sorted.h"

/* The sum of one caller's claims. */
struct fc_memory_account {
    struct fc_hash caller; /* must come first: it is the key of the tree */
    struct fc_memory_usage usage;
    size_t claims;
};

struct fc_memory {
    pthread_mutex_t mutex; /* guards the members below */
    struct fc_memory_usage all, anonymous;
    void *accounts; /* tree of the callers with reservations (search.h) */
};

enum fc_err fc_memory_create(struct fc_memory **out)
{
    struct fc_memory *memory = calloc(1, sizeof *memory);
    *out = nullptr;
    if (!memory || pthread_mutex_init(&memory->mutex, nullptr) != 0) {
        free(memory);
        return FC_E_NOMEM;
    }
    *out = memory;
    return FC_OK;
}

void fc_memory_destroy(struct fc_memory *memory)
{
    if (memory) {
        tdestroy(memory->accounts, free);
        pthread_mutex_destroy(&memory->mutex);
        free(memory);
    }
}

/* Attaches the claim to its caller's account, which is created if necessary. */
static enum fc_err open_account(struct fc_memory *memory, struct fc_memory_claim *claim)
{
    struct fc_memory_account **found = tfind(&claim->caller, &memory->accounts, fc_compare_hashes);
    struct fc_memory_account *account = found ? *found : calloc(1, sizeof *account);
    if (!account)
        return FC_E_NOMEM;
    account->caller = claim->caller;
    if (!found && !tsearch(account, &memory->accounts, fc_compare_hashes)) {
        free(account);
        return FC_E_NOMEM;
    }
    account->claims++;
    claim->account = account;
    return FC_OK;
}

static bool has_responses(const struct fc_memory_usage *usage)
{
    return usage->total > usage->requests;
}

/* Checks `bytes` against each limit that applies. The first response of a caller, or of all
 * anonymous callers, is exempt from that share: see fc_memory_reserve. */
static enum fc_err check_limits(const struct fc_memory *memory, const struct fc_memory_claim *claim,
                                bool is_request, size_t bytes, struct fc_memory_limit *limit)
{
    const struct fc_memory_usage *own = &claim->account->usage, *anonymous = &memory->anonymous;
    const struct {
        bool applies;
        size_t used;
        struct fc_memory_limit limit;
    } shares[] = {
        {is_request,
         own->requests,
         {"request bodies of one caller", FC_MEMORY_CALLER_REQUESTS_BYTES_MAX}},
        {is_request || has_responses(own),
         own->total,
         {"requests and responses of one caller", FC_MEMORY_CALLER_BYTES_MAX}},
        {claim->anonymous && is_request,
         anonymous->requests,
         {"request bodies of all callers without a token", FC_MEMORY_ANONYMOUS_REQUESTS_BYTES_MAX}},
        {claim->anonymous && (is_request || has_responses(anonymous)),
         anonymous->total,
         {"requests and responses of all callers without a token", FC_MEMORY_ANONYMOUS_BYTES_MAX}},
        {is_request, memory->all.requests, {"all request bodies", FC_MEMORY_REQUESTS_BYTES_MAX}},
        {true, memory->all.total, {"all requests and responses", FC_MEMORY_BYTES_MAX}},
    };
    for (size_t i = 0; i < sizeof shares / sizeof shares[0]; i++)
        if (shares[i].applies && shares[i].used + bytes > shares[i].limit.bytes) {
            *limit = shares[i].limit;
            return FC_E_BOUND;
        }
    return FC_OK;
}

static void add_usage(struct fc_memory_usage *to, struct fc_memory_usage usage)
{
    to->requests += usage.requests;
    to->total += usage.total;
}

static void subtract_usage(struct fc_memory_usage *from, struct fc_memory_usage usage)
{
    from->requests -= usage.requests;
    from->total -= usage.total;
}

enum fc_err fc_memory_reserve(struct fc_memory *memory, struct fc_memory_claim *claim,
                              enum fc_memory_use use, size_t bytes, struct fc_memory_limit *limit)
{
    bool is_request = use == FC_MEMORY_REQUEST;
    const struct fc_memory_usage added = {.requests = is_request ? bytes : 0, .total = bytes};
    pthread_mutex_lock(&memory->mutex);
    enum fc_err err = claim->account ? FC_OK : open_account(memory, claim);
    if (err == FC_OK)
        err = check_limits(memory, claim, is_request, bytes, limit);
    if (err == FC_OK) {
        add_usage(&claim->usage, added);
        add_usage(&claim->account->usage, added);
        add_usage(&memory->all, added);
        if (claim->anonymous)
            add_usage(&memory->anonymous, added);
    }
    pthread_mutex_unlock(&memory->mutex);
    return err;
}

void fc_memory_release(struct fc_memory *memory, struct fc_memory_claim *claim)
{
    struct fc_memory_account *account = claim->account;
    if (!account)
        return;
    pthread_mutex_lock(&memory->mutex);
    subtract_usage(&account->usage, claim->usage);
    subtract_usage(&memory->all, claim->usage);
    if (claim->anonymous)
        subtract_usage(&memory->anonymous, claim->usage);
    if (--account->claims == 0) {
        tdelete(account, &memory->accounts, fc_compare_hashes);
        free(account);
    }
    pthread_mutex_unlock(&memory->mutex);
    claim->account = nullptr;
    claim->usage = (struct fc_memory_usage){};
}
