/* Checks the structure of credentials and presentations against the W3C Verifiable Credentials Data
 * Model. Signatures are not verified, and the result depends only on the bytes.
 *
 * The first item of "@context" must be the base context of version 1.1 or 2.0. The rules of 2.0
 * apply if its context is anywhere in the list and that of 1.1 is not; otherwise those of 1.1 do.
 *
 * These departures from the standard are accepted, because widely used issuers make them: keywords
 * for their aliases ("@id", "@type"), a single context without its list, a time without seconds or
 * zone, JWT claims in place of members, the untyped evidence of Gaia-X notaries, and types that no
 * context defines, which the 2.0 context allowed until 2024. */
#ifndef FC_NODE_FORMATS_VC_JWT_DATA_MODEL_H
#define FC_NODE_FORMATS_VC_JWT_DATA_MODEL_H

#include "store/util/bytes.h"

struct fc_data_model_problem { /* valid during the callback */
    /* A JSON Pointer to the member that is wrong or missing. For a member inside a JWT, the pointer
     * is written as if the decoded credential stood in place of the JWT. */
    const char *pointer;
    /* Says what is wrong and what is allowed. It never quotes the document. */
    const char *message;
    unsigned line; /* of the member, the object that lacks it, or the JWT that holds it */
    /* The problem is common among wallets, so signature checks let it pass. The only such problem
     * is a string, normally a JWT, in place of a credential object in a 2.0 presentation. */
    bool tolerated;
};

typedef void fc_data_model_report(void *ctx, const struct fc_data_model_problem *problem);

/* Reports each problem of the credentials and presentations in a JSON document or JWT. Other
 * documents, and bytes that cannot be parsed, have none. May return FC_E_NOMEM. */
enum fc_err fc_data_model_check(struct fc_span bytes, fc_data_model_report *report, void *ctx);

/* Parses a credential's date and time to Unix milliseconds. Returns false if it is invalid or
 * before 1970. */
bool fc_data_model_time(const char *text, uint64_t *ms);

#endif
