#include "store/derived/offers/tables/names.h"

#include "store/index/analyser/identifier_terms.h"
#include "store/util/splitmix.h"

/* The scopes of the names that belong to no feed or status list. */
enum { SCOPE_DOC = 1, SCOPE_LABELLED, SCOPE_ISSUER, SCOPE_PUBLIC, SCOPE_IDENTITIES, SCOPE_MEMBERS };

/* The scope of an entry's name is the first 8 bytes of its participant's id. Names about the
 * participant itself use the bitwise complement of that scope, so that they cannot collide with its
 * entries, and one of these ids. In the same way, the names of a status list's bits use the
 * complement of the list's scope. */
enum { ID_HOLDER, ID_FEED };

struct fc_offer_name fc_offer_name_in_feed(const struct fc_hash *participant, uint32_t id)
{
    return (struct fc_offer_name){fc_get_be64(participant->b), id};
}

struct fc_offer_name fc_offer_name_of_key(const struct fc_hash *participant, const char *key)
{
    const struct fc_hash hash = fc_key_hash(fc_span_str(key));
    return fc_offer_name_in_feed(participant, fc_get_be32(hash.b));
}

struct fc_offer_name fc_offer_name_of_subject(const struct fc_hash *participant,
                                              const char *subject)
{
    return fc_offer_name_in_feed(participant, fc_column_of_subject(fc_span_str(subject)));
}

struct fc_offer_name fc_offer_name_of_holder(const struct fc_hash *participant)
{
    return (struct fc_offer_name){~fc_get_be64(participant->b), ID_HOLDER};
}

bool fc_offer_name_is_holder(struct fc_offer_name name)
{
    return name.id == ID_HOLDER;
}

struct fc_offer_name fc_offer_name_of_feed(const struct fc_hash *participant)
{
    return (struct fc_offer_name){~fc_get_be64(participant->b), ID_FEED};
}

struct fc_offer_name fc_offer_name_of_issuer(const char *id)
{
    const struct fc_hash hash = fc_key_hash(fc_span_str(id));
    return (struct fc_offer_name){SCOPE_ISSUER, fc_get_be32(hash.b)};
}

struct fc_offer_name fc_offer_name_of_public_evidence(void)
{
    return (struct fc_offer_name){SCOPE_PUBLIC, 0};
}

struct fc_offer_name fc_offer_name_of_identities(void)
{
    return (struct fc_offer_name){SCOPE_IDENTITIES, 0};
}

struct fc_offer_name fc_offer_name_of_members(void)
{
    return (struct fc_offer_name){SCOPE_MEMBERS, 0};
}

struct fc_offer_name fc_offer_name_of_doc(uint32_t doc)
{
    return (struct fc_offer_name){SCOPE_DOC, doc};
}

struct fc_offer_name fc_offer_name_of_labelled(const struct fc_hash *id_hash)
{
    return (struct fc_offer_name){SCOPE_LABELLED, fc_get_be32(id_hash->b)};
}

struct fc_offer_name fc_offer_name_of_list(const char *issuer, const char *list)
{
    const struct fc_hash hash =
        fc_hash2("fedcat.status.1", fc_span(issuer, strlen(issuer) + 1), fc_span_str(list));
    return (struct fc_offer_name){fc_get_be64(hash.b), fc_get_be32(hash.b + 8)};
}

struct fc_offer_name fc_offer_name_of_bit(struct fc_offer_name list, uint32_t index)
{
    return (struct fc_offer_name){~list.scope, index};
}

uint32_t fc_offer_name_hash(struct fc_offer_name name)
{
    return (uint32_t)fc_splitmix_scramble(fc_splitmix_scramble(name.scope) + name.id);
}
