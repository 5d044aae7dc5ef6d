#include "node/formats/restricted/restricted.h"

#include <assert.h>

#include "store/util/append.h"
#include "store/util/json/base64.h"

enum { ID_BYTES = 16 };
static_assert((4 * ID_BYTES + 2) / 3 == FC_RESTRICTED_ID_CHARS, "an id in base64url");
static_assert(sizeof FC_RESTRICTED_GROUP_PREFIX <= sizeof FC_RESTRICTED_OFFER_PREFIX,
              "both kinds of id fit");

static struct fc_restricted_id id_of(const char *prefix, struct fc_hash hash)
{
    struct fc_restricted_id id = {};
    struct fc_buf text = {.data = (uint8_t *)id.text, .cap = sizeof id.text}; /* never grows */
    fc_buf_text(&text, prefix);
    fc_base64url_encode(fc_span(hash.b, ID_BYTES), &text);
    assert(text.len < sizeof id.text);
    return id;
}

struct fc_restricted_id fc_restricted_offer_id(const struct fc_naming_secret *secret,
                                               struct fc_span key_hash)
{
    return id_of(FC_RESTRICTED_OFFER_PREFIX,
                 fc_hash2("fedcat.r-offer.1", fc_span(secret->b, sizeof secret->b), key_hash));
}

struct fc_restricted_id fc_restricted_group_id(const struct fc_naming_secret *secret,
                                               struct fc_span name)
{
    return id_of(FC_RESTRICTED_GROUP_PREFIX,
                 fc_hash2("fedcat.r-group.1", fc_span(secret->b, sizeof secret->b), name));
}
