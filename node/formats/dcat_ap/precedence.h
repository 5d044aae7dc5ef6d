/* The participants as an export knows them, and whose statements count when several describe one
 * IRI (store/derived/changelog/precedence.h). The list is built only from certificates, so
 * published content cannot change that order. */
#ifndef FC_NODE_FORMATS_DCAT_AP_PRECEDENCE_H
#define FC_NODE_FORMATS_DCAT_AP_PRECEDENCE_H

#include "store/core/record/record.h"
#include "store/util/hash_map.h"

struct fc_dcat_member {
    struct fc_hash id;
    char *name, *url;  /* url: a URL, a DID or "" */
    uint64_t since_ms; /* start of its certificate's validity */
};

/* A zeroed list is empty. It owns its members' strings. */
struct fc_dcat_members {
    struct fc_dcat_member *list;
    size_t count;
    bool sorted;                /* by URL */
    struct fc_hash_map domains; /* a domain in lower case -> the id of a member that has it */
};

void fc_dcat_members_finish(struct fc_dcat_members *members);

/* Adds a copy of a certificate's details. Fails only with FC_E_NOMEM. */
enum fc_err fc_dcat_members_add(struct fc_dcat_members *members,
                                const struct fc_certificate *certificate);

/* Returns the participant whose certificate has exactly this URL or DID, or NULL. It sorts the list
 * if necessary. The result is valid until a member is added. */
const struct fc_dcat_member *fc_dcat_members_find_by_url(struct fc_dcat_members *members,
                                                         const char *iri);

/* Whether an IRI is in the domain of another member, and not in that of `participant`. */
bool fc_dcat_members_is_foreign(const struct fc_dcat_members *members, const char *iri,
                                const struct fc_hash *participant);

/* Whether `a`'s description of an IRI takes precedence over `b`'s. */
bool fc_dcat_members_before(const struct fc_dcat_members *members, const char *iri,
                            const struct fc_hash *a, const struct fc_hash *b);

#endif
