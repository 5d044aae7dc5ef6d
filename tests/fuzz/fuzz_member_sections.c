/* A list of mirrors or identities that parses is written in a form that parses to as many items.
 * One that does not has no items, and says why. A normalised value stays as it is. */
#include <stdlib.h>

#include "store/derived/offers/issuers/identities.h"
#include "store/derived/offers/issuers/mirrors.h"
#include "store/util/append.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void try_mirrors(struct fc_span data)
{
    struct fc_mirrors mirrors, again = {};
    struct fc_error fault = {};
    struct fc_buf text = {};
    if (fc_mirrors_parse(data, &mirrors, &fault) != FC_OK && (mirrors.count > 0 || !fault.text[0]))
        abort();
    fc_mirrors_write(&mirrors, &text);
    if (fc_mirrors_parse(fc_buf_span(&text), &again, nullptr) != FC_OK ||
        again.count != mirrors.count)
        abort();
    fc_mirrors_finish(&mirrors);
    fc_mirrors_finish(&again);
    fc_buf_finish(&text);
}

static void try_identities(struct fc_span data)
{
    struct fc_identities identities, again = {};
    struct fc_error fault = {};
    struct fc_buf text = {};
    if (fc_identities_parse(data, &identities, &fault) != FC_OK &&
        (identities.count > 0 || !fault.text[0]))
        abort();
    fc_buf_text(&text, "{\"version\":1,\"identities\":[");
    for (uint32_t i = 0; i < identities.count; i++) {
        fc_buf_text(&text, i > 0 ? "," : "");
        fc_member_identity_write(&identities.items[i], &text);
    }
    fc_buf_text(&text, "]}");
    if (fc_identities_parse(fc_buf_span(&text), &again, nullptr) != FC_OK ||
        again.count != identities.count)
        abort();
    fc_identities_finish(&identities);
    fc_identities_finish(&again);
    fc_buf_finish(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    try_mirrors(fc_span(data, size));
    try_identities(fc_span(data, size));
    for (enum fc_identity_kind kind = FC_IDENTITY_NUMBER; kind <= FC_IDENTITY_DID; kind++) {
        char once[FC_IDENTITY_VALUE_BYTES], twice[FC_IDENTITY_VALUE_BYTES];
        if (fc_identity_normalise(kind, fc_span(data, size), once) &&
            (!fc_identity_normalise(kind, fc_span_str(once), twice) || strcmp(once, twice) != 0))
            abort();
    }
    return 0;
}
