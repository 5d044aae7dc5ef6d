#include "node/http/dsp/unlisted.h"

#include <stdlib.h>
#include <string.h>

#include "node/http/interop/current_offers.h"
#include "store/search/read/key_order.h"
#include "store/search/run/marked.h"

static enum fc_err open_offers(struct fc_replica *replica, struct fc_dsp_unlisted *unlisted)
{
    struct fc_query *query = unlisted->query = malloc(sizeof *query);
    if (!query)
        return FC_E_NOMEM;
    enum fc_err err = fc_current_offers_query(query);
    if (err == FC_OK)
        err = fc_query_matches_open(replica, query, &unlisted->others);
    if (err != FC_OK)
        unlisted->others = (struct fc_query_matches){};
    return err;
}

enum fc_err fc_dsp_unlisted_open(struct fc_replica *replica, bool has_default_policy,
                                 struct fc_dsp_unlisted *unlisted)
{
    enum fc_access_mark mark = FC_ACCESS_NO_POLICY;
    *unlisted = (struct fc_dsp_unlisted){.outcome = FC_DSP_NO_POLICY};
    if (has_default_policy) {
        mark = FC_ACCESS_NO_POLICY_OR_ADDRESS;
        unlisted->outcome = FC_DSP_NO_ENDPOINT;
    }
    enum fc_err err = open_offers(replica, unlisted);
    if (err == FC_OK)
        err = fc_marked_take(&unlisted->others, mark, &unlisted->docs);
    if (err != FC_OK || fc_docs_count(unlisted->docs) == 0)
        fc_dsp_unlisted_close(unlisted);
    /* Without a usable index, the scan reads every entry. */
    return err == FC_E_MISSING || err == FC_E_STALE || err == FC_E_CORRUPT ? FC_OK : err;
}

void fc_dsp_unlisted_close(struct fc_dsp_unlisted *unlisted)
{
    fc_docs_destroy(unlisted->docs);
    fc_query_matches_close(&unlisted->others);
    free(unlisted->query);
    *unlisted = (struct fc_dsp_unlisted){};
}

static struct fc_short_key short_key_of(const struct fc_interop_place *place)
{
    struct fc_short_key key;
    memcpy(key.participant, place->participant.b, sizeof key.participant);
    memcpy(key.key_hash, place->key_hash.b, sizeof key.key_hash);
    return key;
}

/* Advances to the next key in order. Returns false if there is none. */
static bool increment(struct fc_short_key *key)
{
    uint8_t *bytes = (uint8_t *)key;
    for (size_t i = sizeof *key; i > 0; i--)
        if (++bytes[i - 1] != 0)
            return true;
    return false;
}

enum fc_err fc_dsp_unlisted_count(const struct fc_dsp_unlisted *unlisted,
                                  const struct fc_interop_place *after,
                                  const struct fc_interop_place *last, uint64_t *count)
{
    if (!after->placed && !last) {
        *count += fc_docs_count(unlisted->docs);
        return FC_OK;
    }
    struct fc_short_key low = {}, high;
    if (after->placed) {
        low = short_key_of(after);
        if (!increment(&low))
            return FC_OK;
    }
    if (last)
        high = short_key_of(last);
    else
        memset(&high, 0xff, sizeof high);
    if ((last && !last->placed) || memcmp(&low, &high, sizeof low) > 0)
        return FC_OK;

    struct fc_docs *within = fc_docs_copy(unlisted->docs);
    if (!within)
        return FC_E_NOMEM;
    const enum fc_err err =
        fc_key_order_keep_keys(&unlisted->others, low, high, FC_KEY_ORDER_FEW, within);
    *count += fc_docs_count(within);
    fc_docs_destroy(within);
    return err;
}
