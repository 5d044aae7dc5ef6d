/* Restricted offers, groups and reading keys from anyone. The input is read as an entry, and also
 * as the plaintext that a hostile provider encrypted correctly. */
#include <stdlib.h>

#include "tests/unit/node/formats/restricted/example.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct example e;

static void require(bool holds)
{
    if (!holds)
        abort();
}

static void read_offer(struct fc_span text)
{
    struct fc_restricted_opened opened;
    struct fc_buf again = {};
    if (fc_restricted_offer_open(text, &e.offer_place, e.keys, 2, &opened, nullptr) == FC_OK)
        require(fc_restricted_offer_seal(&opened.offer, &e.offer_place, e.keys, &e.seed, &again,
                                         nullptr) == FC_OK);
    else
        require(!opened.plain.data && !opened.offer.document.data);
    fc_restricted_opened_finish(&opened);
    fc_buf_finish(&again);
}

static void read_group(struct fc_span text)
{
    struct fc_restricted_group group;
    enum fc_err err =
        fc_restricted_group_recover(text, &e.group_place, &e.provider, &group, nullptr);
    require(err == FC_OK ? group.key_count > 0 : !group.keys && !group.members);
    fc_restricted_group_finish(&group);
}

static void read_as_plaintext(struct fc_span input, bool is_group)
{
    struct fc_buf plain = {}, text = {};
    struct fc_jwe_secrets secrets;
    fc_buf_append(&plain, input.data, input.len);
    fc_jwe_secrets_derive(e.seed.b, input, &secrets);
    const struct fc_jwe_message message = {is_group ? e.group_place.key : e.offer_place.key,
                                           &secrets, &plain};
    if (is_group) {
        struct fc_key provider = fc_box_key_public(&e.provider);
        require(fc_jwe_write_ecdh(&message, &provider, 1, 1, &text) == FC_OK);
        read_group(fc_buf_span(&text));
    } else {
        struct fc_sip_key hint;
        memcpy(hint.b, e.keys[0].hint, sizeof hint.b);
        struct fc_sip128 kid =
            fc_sip128(&hint, fc_span(&secrets.content_key_hash, sizeof(struct fc_hash)));
        require(fc_jwe_write_a256kw(&message, e.keys[0].wrap, kid.b, &text) == FC_OK);
        read_offer(fc_buf_span(&text));
    }
    fc_buf_finish(&text);
    fc_buf_finish(&plain);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_span input = fc_span(data, size);
    struct fc_key key;
    if (!e.group.keys) {
        require(fc_crypto_init() == FC_OK);
        example_init(&e);
    }
    if (fc_reading_key_entry_parse(input, &key, nullptr) == FC_OK) {
        struct fc_jwa_key kek;
        require(fc_jwe_agree(&e.provider, &key, &kek) == FC_OK);
    }
    read_offer(input);
    read_group(input);
    if (size == 0 || data[0] != '{')
        read_as_plaintext(input, size > 0 && data[0] == 0x95); /* an array of five */
    return 0;
}
