/* What the sections "issuers", "mirrors" and "identities" of the federation's rules have in common
 * (protocol.md, section 11.10). Each is a JSON object with a version and one list. They are read
 * strictly, because a member that this release does not know could be a restriction. */
#ifndef FC_STORE_DERIVED_OFFERS_ISSUERS_TRUST_SECTION_H
#define FC_STORE_DERIVED_OFFERS_ISSUERS_TRUST_SECTION_H

#include "store/core/replica/replica.h"
#include "store/util/json/view_load.h"

enum { FC_TRUST_SECTION_VERSION = 1 };

enum fc_issuers_state {
    FC_ISSUERS_NONE, /* the rules have no such section */
    FC_ISSUERS_READY,
    FC_ISSUERS_UNAVAILABLE, /* it has not arrived */
    FC_ISSUERS_MALFORMED,
};

const char *fc_issuers_state_name(enum fc_issuers_state state); /* as the API shows it */

struct fc_trust_version {
    enum fc_issuers_state state; /* FC_ISSUERS_READY if `data` is complete; it is not parsed */
    struct fc_span data;
    bool is_later; /* it is newer than the one in force */
};

/* Visits the version of a section that is in force, if there is one. While a charter is disputed,
 * the ledger may hold newer versions that are not in force. These are visited next, because only
 * what all of them grant counts. Returns the errors of `each` and of the store. */
typedef enum fc_err fc_trust_version_each(void *ctx, const struct fc_trust_version *version);
enum fc_err fc_trust_section_each(struct fc_replica *replica, const char *name,
                                  fc_trust_version_each *each, void *ctx);

/* Identifies those versions without reading them. It is zero if there are none. */
struct fc_hash fc_trust_section_stamp(struct fc_replica *replica, const char *name);

/* Parses a section and checks its version. `members` names all that it may have: "version", the
 * list, any others, and NULL. The list may have `max` items. Returns FC_E_FORMAT with a message, or
 * FC_E_NOMEM. */
enum fc_err fc_trust_section_parse(struct fc_arena *arena, struct fc_span data,
                                   const char *const *members, uint32_t max,
                                   const struct fc_json_view **root, struct fc_error *error);

/* Fails unless the item is an object with only `known` members. The message calls it by `noun` and
 * `number`, as in "issuer 3". */
enum fc_err fc_trust_item_check(const struct fc_json_view *item, const char *const *known,
                                const char *noun, unsigned number, struct fc_error *error);

/* Returns a member's text, or NULL if it is missing, empty or longer than `max`. */
const char *fc_trust_item_text(const struct fc_json_view *item, const char *name, size_t max);

/* Reads the member "participant", which must be an id in lower-case hex. Returns its text, or
 * NULL. */
const char *fc_trust_item_participant(const struct fc_json_view *item, struct fc_hash *out);

/* Appends `,"name":["a","b"]`. */
void fc_trust_item_write_texts(struct fc_buf *out, const char *name, const char *const *texts,
                               uint32_t count);

#endif
