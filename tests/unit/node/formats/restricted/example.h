/* The group and the offer of tests/vectors/restricted.json. Every secret is one byte repeated. */
#ifndef FC_TESTS_UNIT_NODE_FORMATS_RESTRICTED_EXAMPLE_H
#define FC_TESTS_UNIT_NODE_FORMATS_RESTRICTED_EXAMPLE_H

#include "node/formats/restricted/group.h"
#include "node/formats/restricted/jwe.h"
#include "node/formats/restricted/offer.h"
#include "node/formats/restricted/reading_key.h"

/* It points into itself, so it cannot be copied. */
struct example {
    struct fc_box_key provider, readers[2], outsider;
    struct fc_restricted_seed seed;
    struct fc_group_key keys[2];
    struct fc_restricted_member members[3]; /* the last has no reading key */
    struct fc_restricted_group group;
    struct fc_restricted_offer offer;
    struct fc_restricted_id group_id, offer_id;
    struct fc_restricted_place group_place, offer_place;
};

static inline void example_init(struct example *e)
{
    *e = (struct example){
        .group = {e->keys, 2, "suppliers", .members = e->members, .member_count = 3}};
    memset(&e->provider, 0x01, sizeof e->provider);
    memset(&e->outsider, 0x04, sizeof e->outsider);
    memset(&e->seed, 0x05, sizeof e->seed);
    memset(&e->group.naming_secret, 0x06, sizeof e->group.naming_secret);
    memset(&e->group_place.participant, 0x10, sizeof e->group_place.participant);
    for (int i = 0; i < 3; i++)
        memset(&e->members[i].participant, 0x11 + i, sizeof e->members[i].participant);
    for (int i = 0; i < 2; i++) {
        memset(&e->readers[i], 0x02 + i, sizeof e->readers[i]);
        memset(e->keys[i].wrap, 0x20 + i, sizeof e->keys[i].wrap);
        memset(e->keys[i].hint, 0x30 + i, sizeof e->keys[i].hint);
        e->members[i].reading_key = fc_box_key_public(&e->readers[i]);
    }
    e->offer = (struct fc_restricted_offer){
        fc_span_str("urn:example:offer:1"), fc_span_str("application/ld+json"),
        FC_STATUS_DEPRECATED,
        fc_span_str("{\"@id\":\"urn:example:offer:1\",\"title\":\"Gearbox test data\"}")};
    e->group_id = fc_restricted_group_id(&e->group.naming_secret, fc_span_str(e->group.name));
    struct fc_hash key_hash = fc_key_hash(e->offer.key);
    e->offer_id =
        fc_restricted_offer_id(&e->group.naming_secret, fc_span(key_hash.b, sizeof key_hash.b));
    e->group_place.key = fc_span_str(e->group_id.text);
    e->offer_place =
        (struct fc_restricted_place){e->group_place.participant, fc_span_str(e->offer_id.text)};
}

static inline enum fc_err example_seal_group(const struct example *e, struct fc_buf *out,
                                             struct fc_error *fault)
{
    return fc_restricted_group_seal(&e->group, &e->group_place, &e->provider, &e->seed, out, fault);
}

static inline enum fc_err example_seal_offer(const struct example *e, struct fc_buf *out,
                                             struct fc_error *fault)
{
    return fc_restricted_offer_seal(&e->offer, &e->offer_place, &e->keys[0], &e->seed, out, fault);
}

#endif
