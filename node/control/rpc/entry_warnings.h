/* Warnings that tell a user not to rely on an entry, for example because it has expired or its
 * signature is invalid. Search results, web pages and commands all get their warnings here. */
#ifndef FC_NODE_CONTROL_RPC_ENTRY_WARNINGS_H
#define FC_NODE_CONTROL_RPC_ENTRY_WARNINGS_H

#include "node/formats/vc_jwt/credential.h"
#include "store/core/record/entry.h"
#include "store/core/replica/replica.h"
#include "store/model/description/description.h"
#include "store/util/json/json.h"

/* Each row is X(id, name in the API, whether the warning is severe, explanation). The explanation
 * is the id of a translated message, or NULL. The web page labels the warning with the message
 * "state.NAME". */
#define FC_WARNING_TABLE(X)                                                                        \
    X(DEPRECATED, "deprecated", false, "flag.deprecated")                                          \
    X(ENDED, "ended", false, "flag.ended")                                                         \
    X(REVOKED, "revoked", true, "flag.revoked")                                                    \
    X(HIDDEN, "hidden", false, "flag.hidden")                                                      \
    X(MISSING, "missing", false, nullptr)                                                          \
    X(REFUSED, "refused", true, nullptr)                                                           \
    X(CONTESTED, "contested", true, "flag.contested_text")                                         \
    X(FROZEN, "frozen", false, "flag.frozen")                                                      \
    X(RETIRED, "retired", false, "flag.lifecycle")                                                 \
    X(WITHDRAWN, "withdrawn", false, "flag.lifecycle")                                             \
    X(OBSOLETE, "obsolete", false, "flag.lifecycle")                                               \
    X(DISCONTINUED, "discontinued", false, "flag.lifecycle")                                       \
    X(EXPIRED, "expired", false, nullptr)                                                          \
    X(NOT_YET_VALID, "not_yet_valid", false, nullptr)                                              \
    X(INVALID_SIGNATURE, "invalid_signature", true, "flag.invalid_signature")                      \
    X(SUSPENDED, "suspended", true, "signature.suspended")                                         \
    X(CREDENTIAL_REVOKED, "credential_revoked", true, "signature.revoked")                         \
    X(IMPOSED_KEYS, "imposed_keys", true, "flag.imposed_keys")                                     \
    X(IMPOSED_KEYS_EARLIER, "imposed_keys_earlier", false, "flag.imposed_keys_earlier")            \
    X(UNAVAILABLE, "unavailable", false, nullptr)                                                  \
    X(LIFTED, "lifted", false, "withheld.lifted_text")                                             \
    X(SERVICE_MISSING, "service_missing", false, nullptr)

enum fc_warning {
#define FC_WARNING_ID(id, ...) FC_WARNING_##id,
    FC_WARNING_TABLE(FC_WARNING_ID)
#undef FC_WARNING_ID
};

enum { FC_WARNINGS = FC_WARNING_SERVICE_MISSING + 1 };

struct fc_warning_definition {
    const char *name;
    bool grave;
    const char *explanation; /* may be NULL */
};

extern const struct fc_warning_definition fc_warnings[FC_WARNINGS];

/* Each fc_warnings_of_* function returns a bit mask, indexed by enum fc_warning. */

/* Warnings about keys that the governors have set for the member. */
uint32_t fc_warnings_of_keys(struct fc_replica *replica, const struct fc_participant *member);

/* Warnings from the feed and the ledger, including those of fc_warnings_of_keys. */
uint32_t fc_warnings_of_entry(struct fc_replica *replica, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, enum fc_status status,
                              enum fc_content_state content, bool hidden);

/* Warnings from the document's lifecycle and period of validity, and from its service's status. */
uint32_t fc_warnings_of_description(const struct fc_description *about, uint64_t now_ms);

/* The warnings of a search hit's entry and document. */
struct fc_query_hit;
uint32_t fc_warnings_of_hit(struct fc_replica *replica, const struct fc_query_hit *hit,
                            uint64_t now_ms);

/* Warnings from the check of the document's signature and status lists. */
uint32_t fc_warnings_of_credential(const struct fc_credential *credential);

/* Adds "warnings", an array of the warnings' names, to an open JSON object. */
void fc_warnings_json(struct fc_json *json, uint32_t warnings);

/* The reverse: reads the member "warnings" of an object. */
uint32_t fc_warnings_read(const struct fc_json_value *object);

#endif
