/* A participant's standing, which its own page, its entries and a provider's page all show. */
#ifndef FC_NODE_HTTP_HTML_MEMBER_H
#define FC_NODE_HTTP_HTML_MEMBER_H

#include "node/control/render/show.h"
#include "node/http/html/parts.h"

/* It borrows from the replica and the page. */
struct fc_shown_member {
    struct fc_message_participant message;
    struct fc_certificate certificate;
    const char *name, *href;
    const char *state;     /* "ok", or words such as "frozen, contested" */
    const char *reason;    /* why the governors have removed or frozen it; may be NULL */
    uint32_t key_warnings; /* see fc_warnings_of_keys */
};

/* Returns false if there is no such participant, or its feed cannot be read. */
bool fc_shown_member_read(struct fc_html_page *page, struct fc_replica *replica,
                          const struct fc_hash *id, struct fc_shown_member *out);

/* Whether the member is the party with this IRI or name, by the rule that tells a provider's own
 * offers from copies. Either may be NULL. */
bool fc_shown_member_is(const struct fc_shown_member *member, struct fc_replica *replica,
                        const char *iri, const char *name);

void fc_page_member_badges(struct fc_html_page *page, const struct fc_shown_member *member);

/* The sentence which says that the governors have set its keys; NULL if they have not. */
const char *fc_page_imposed_keys_text(struct fc_html_page *page,
                                      const struct fc_shown_member *member);

/* Appends the notices that it is contested, has had its keys set, or is removed or frozen. */
void fc_page_member_notices(struct fc_html_page *page, const struct fc_shown_member *member);

/* Appends a notice if a certificate ends within a month, or has ended. */
void fc_page_ending_notice(struct fc_html_page *page, const char *name, uint64_t until_ms);

/* Appends the paragraph with the reason for a decision. `by` is "governors" or "node". */
void fc_page_reason(struct fc_html_page *page, const char *by, const char *reason);

#endif
