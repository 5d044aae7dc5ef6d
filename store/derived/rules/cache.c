#include "store/derived/rules/cache.h"

#include <pthread.h>

#include "store/core/ledger/rules.h"
#include "store/core/rules/pieces.h"

/* The cache is process-wide. That is safe with several replicas, because a result depends only on
 * the rule set's hash. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; /* guards `loading` and `kept` */
static pthread_cond_t loaded = PTHREAD_COND_INITIALIZER;
static bool loading;

static struct load_result {
    struct fc_hash hash; /* zero if nothing is cached */
    enum fc_err err;
    struct fc_ruleset *rules;
    struct fc_error error;
} kept;

bool fc_ruleset_ruling(const struct fc_ledger *ledger, struct fc_ruleset_ruling *out)
{
    const struct fc_held *first = fc_ledger_charter_version(ledger, 1);
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_RULESET_SECTION));
    *out = (struct fc_ruleset_ruling){};
    if (!first)
        return false;
    /* The first charter's hash is the federation's id. A rule is encoded as a takedown record,
     * whose `commitment` is the hash of the rule set. */
    const struct fc_ruling ruling = fc_ledger_ruling(ledger, &first->record.hash, &name);
    if (ruling.rule.kind != FC_RULE_SECTION)
        return false;
    *out = (struct fc_ruleset_ruling){.hash = ruling.held->takedown.commitment,
                                      .record = ruling.held->record.hash,
                                      .serial = ruling.rule.serial,
                                      .reason = ruling.rule.reason};
    return true;
}

/* Whether loading the same rule set again would give the same result. */
static bool is_permanent(enum fc_err err)
{
    return err == FC_OK || err == FC_E_VERSION || err == FC_E_FORMAT || err == FC_E_BOUND;
}

static void load_rules(struct fc_replica *replica, struct load_result *result)
{
    struct fc_buf data = {};
    result->err = fc_rules_section(replica, fc_span_str(FC_RULESET_SECTION), &data);
    if (result->err == FC_OK)
        result->err = fc_ruleset_create(fc_buf_span(&data), &result->rules, &result->error);
    else
        (void)fc_error_set(&result->error, result->err, "%s", fc_err_text(result->err));
    fc_buf_finish(&data);
}

/* Called with the mutex held, which is released meanwhile. */
static void load_and_cache(struct fc_replica *replica, struct load_result *result)
{
    loading = true;
    pthread_mutex_unlock(&mutex);
    load_rules(replica, result);
    pthread_mutex_lock(&mutex);
    loading = false;
    pthread_cond_broadcast(&loaded);
    if (is_permanent(result->err)) {
        fc_ruleset_release(kept.rules);
        kept = *result;
    }
}

enum fc_err fc_ruleset_in_force(struct fc_replica *replica, bool wait, struct fc_ruleset **out,
                                struct fc_error *error)
{
    struct fc_ruleset_ruling ruling;
    *out = nullptr;
    if (!fc_ruleset_ruling(fc_replica_ledger(replica), &ruling))
        return FC_E_MISSING;

    struct load_result result = {.hash = ruling.hash, .err = FC_E_AGAIN};
    pthread_mutex_lock(&mutex);
    while (wait && loading && !fc_hash_eq(&kept.hash, &ruling.hash))
        pthread_cond_wait(&loaded, &mutex);
    if (!fc_hash_is_zero(&kept.hash) && fc_hash_eq(&kept.hash, &ruling.hash))
        result = kept;
    else if (!loading)
        load_and_cache(replica, &result);
    *out = fc_ruleset_retain(result.rules);
    pthread_mutex_unlock(&mutex);

    if (error)
        *error = result.error;
    return result.err;
}

void fc_ruleset_cache_clear(void)
{
    pthread_mutex_lock(&mutex);
    fc_ruleset_release(kept.rules);
    kept = (struct load_result){};
    pthread_mutex_unlock(&mutex);
}
