/* Participants by what governors signed of them, and whose word goes first where several speak of
 * one address: whoever's it is by the certificate, else whoever was admitted first. Nobody can put
 * himself before another by what he publishes. */
#ifndef FC_NODE_FORMATS_DCAT_AP_MEMBERS_H
#define FC_NODE_FORMATS_DCAT_AP_MEMBERS_H

#include "store/record/record.h"

struct fc_dcat_member {
    struct fc_hash id;
    char *name, *url;  /* url: an address or a DID; "" */
    uint64_t since_ms; /* its certificate is valid */
};
struct fc_dcat_members { /* all zero: none */
    struct fc_dcat_member *list;
    size_t count;
    bool sorted;
};
void fc_dcat_members_finish(struct fc_dcat_members *members);
FC_MUST_USE enum fc_err fc_dcat_members_add(struct fc_dcat_members *members,
                                            const struct fc_certificate *certificate);

/* The one whose certificate has this very address or DID; NULL: none. */
const struct fc_dcat_member *fc_dcat_members_named(struct fc_dcat_members *members,
                                                   const char *iri);
/* Whether what `a` says of an address goes before what `b` says. */
bool fc_dcat_members_before(const struct fc_dcat_members *members, const char *iri,
                            const struct fc_hash *a, const struct fc_hash *b);

#endif
