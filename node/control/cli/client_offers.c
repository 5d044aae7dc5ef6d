#include "node/control/cli/client_offers.h"

#include <unistd.h>

#include "node/os/clock.h"

enum { POLL_US = 3 * 1000, LONG_QUEUE = 2000 };

bool fc_client_await_offers(struct fc_client *client, uint64_t timeout_us)
{
    const uint64_t deadline_us = fc_clock_mono_us() + timeout_us;
    struct fc_unpack in;
    while (fc_client_call(client, FC_VERB_PENDING_OFFERS, nullptr, &in) == FC_OK) {
        fc_unpack_array(&in, 1, 1);
        const uint64_t pending = fc_unpack_uint(&in, UINT64_MAX);
        /* Without a running node, nothing happens between calls, so waiting would not help. */
        if (pending == 0 || pending > LONG_QUEUE || !fc_client_running(client) ||
            fc_clock_mono_us() >= deadline_us)
            return pending == 0;
        usleep(POLL_US);
    }
    return false;
}

static enum fc_err request_extras(struct fc_client *client, const struct fc_hash *participant,
                                  const struct fc_hash *key_hash, bool with_provenance,
                                  struct fc_unpack *in)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 2 + with_provenance);
    fc_message_put_hash(&arguments, participant);
    fc_message_put_hash(&arguments, key_hash);
    if (with_provenance)
        fc_pack_uint(&arguments, 1);
    return fc_client_call(client, FC_VERB_EXTRAS, &arguments, in);
}

enum fc_err fc_client_extras(struct fc_client *client, const struct fc_hash *participant,
                             const struct fc_hash *key_hash, struct fc_offer_extras *out)
{
    struct fc_unpack in;
    fc_buf_clear(&out->supplement);
    fc_buf_clear(&out->attestations);
    fc_buf_clear(&out->provenance);
    enum fc_err err = request_extras(client, participant, key_hash, true, &in);
    if (err == FC_E_FORMAT || err == FC_E_ARG) /* release 0.5 has no provenance */
        err = request_extras(client, participant, key_hash, false, &in);
    /* A node of an earlier release has no extras, and refuses the request. The error depends on
     * whether the request was sent directly or wrapped in FC_VERB_AS_READER. */
    if (err != FC_OK)
        return err == FC_E_FORMAT || err == FC_E_ARG ? FC_OK : err;
    const bool has_provenance = fc_unpack_array(&in, 2, 3) == 3;
    const struct fc_span supplement = fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX);
    const struct fc_span attestations = fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX);
    fc_buf_append(&out->supplement, supplement.data, supplement.len);
    fc_buf_append(&out->attestations, attestations.data, attestations.len);
    if (has_provenance) {
        const struct fc_span provenance = fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX);
        fc_buf_append(&out->provenance, provenance.data, provenance.len);
    }
    if (out->supplement.failed || out->attestations.failed || out->provenance.failed)
        return FC_E_NOMEM;
    return fc_unpack_end(&in);
}
