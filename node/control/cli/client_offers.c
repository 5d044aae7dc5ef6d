#include "node/control/cli/client_offers.h"

#include <unistd.h>

#include "node/control/cli/answer.h"
#include "node/os/clock.h"
#include "store/util/append.h"

enum { POLL_US = 3 * 1000, LONG_QUEUE = 2000 };

enum fc_err fc_client_pending_offers(struct fc_client *client, uint64_t *count)
{
    struct fc_json_value *answer;
    const enum fc_err err = fc_client_answer(client, FC_VERB_PENDING_OFFERS, nullptr, &answer);
    *count = fc_json_uint_of(answer, "pending_offers");
    fc_json_free(answer);
    return err;
}

bool fc_client_await_offers(struct fc_client *client, uint64_t timeout_us)
{
    const uint64_t deadline_us = fc_clock_mono_us() + timeout_us;
    for (uint64_t pending; fc_client_pending_offers(client, &pending) == FC_OK; usleep(POLL_US))
        /* Without a running node, nothing happens between calls, so waiting would not help. */
        if (pending == 0 || pending > LONG_QUEUE || !fc_client_running(client) ||
            fc_clock_mono_us() >= deadline_us)
            return pending == 0;
    return false;
}

enum fc_err fc_client_extras(struct fc_client *client, const struct fc_hash *participant,
                             const struct fc_hash *key_hash, struct fc_offer_extras *out)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    fc_buf_clear(&out->supplement);
    fc_buf_clear(&out->attestations);
    fc_buf_clear(&out->provenance);
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, participant);
    fc_message_put_hash(&arguments, key_hash);
    const enum fc_err err = fc_client_call(client, FC_VERB_EXTRAS, &arguments, &in);
    if (err != FC_OK)
        return err;
    fc_unpack_array(&in, 4, 4);
    fc_buf_put(&out->supplement, fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX));
    fc_buf_put(&out->attestations, fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX));
    fc_buf_put(&out->provenance, fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX));
    out->is_assembled = fc_unpack_uint(&in, 1) == 1;
    if (out->supplement.failed || out->attestations.failed || out->provenance.failed)
        return FC_E_NOMEM;
    return fc_unpack_end(&in);
}
