/* An entry with all that its page, the comparison and a provider's page say about it. */
#ifndef FC_NODE_HTTP_HTML_ENTRY_SHOWN_ENTRY_H
#define FC_NODE_HTTP_HTML_ENTRY_SHOWN_ENTRY_H

#include "node/control/rows/sources.h"
#include "node/formats/vc_jwt/credential.h"
#include "node/http/html/member.h"
#include "node/http/server/request_options.h"

/* Who is said to provide an offer. The provider need not be the member that publishes it, and its
 * name, country and contact may stand in another entry or in its certificate. Strings may be NULL.
 */
struct fc_shown_provider {
    const char *id;   /* its IRI, or else its name */
    const char *name; /* NULL if it is only an IRI, a DID or a host name */
    const char *name_in_language;
    const char *country, *country_note; /* a code, and whose statement it is */
    bool is_publisher;
    bool is_described;  /* by an entry or a certificate */
    const char *copier; /* the member that describes it, unless that is the provider itself */
    struct fc_fact_row contact; /* for an offer that has none of its own; may be empty */
};

struct fc_shown_entry {
    struct fc_html_page *page;
    struct fc_readable readable;
    struct fc_replica *replica; /* the one of `readable` that has the entry; NULL for a draft */
    struct fc_shown_member member;
    struct fc_entry entry;
    bool is_hidden;    /* the governors have frozen its feed */
    bool is_decrypted; /* it is a restricted offer, from a private view */
    uint32_t warnings;

    /* All zero if the content is missing, hidden, encrypted or unreadable. */
    struct fc_document document;
    struct fc_files files;
    struct fc_row_reader reader;
    struct fc_fact_rows rows;
    bool has_credential; /* its signature was checked */
    struct fc_credential credential;
    struct fc_shown_provider provider;

    /* What the others borrow from. */
    struct fc_buf entry_bytes, content;
    struct fc_offer_extras extras;
    struct fc_files_feed feed;
    struct fc_request_rates rates;
    struct fc_shown_entry *provider_entry;
};

/* Returns NULL if the reader can see no such entry. Costs are in the page's currency. */
struct fc_shown_entry *fc_shown_entry_load(struct fc_html_page *page,
                                           const struct fc_readable *readable,
                                           const struct fc_hash *participant,
                                           const struct fc_hash *key_hash);
/* Completes `provider` with what the search index has found in other entries. */
void fc_shown_entry_find_provider(struct fc_shown_entry *shown);

/* The same for a document that is not published yet. It borrows from `files`. */
struct fc_shown_entry *fc_shown_entry_draft(struct fc_html_page *page, struct fc_replica *replica,
                                            const struct fc_hash *participant,
                                            const struct fc_files *files);
void fc_shown_entry_destroy(struct fc_shown_entry *shown); /* NULL is fine */

bool fc_shown_entry_is(const struct fc_shown_entry *shown, const char *kind);
bool fc_shown_entry_is_offer(const struct fc_shown_entry *shown);

/* Chooses among translations, the reader's language first. `text` is NULL if there is none. */
struct fc_desc_text fc_shown_entry_text(const struct fc_shown_entry *shown,
                                        struct fc_desc_texts texts);
/* Its name or, without one, what it is called. */
struct fc_desc_text fc_shown_entry_title(const struct fc_shown_entry *shown);

/* A link to the provider, or to the publisher if the document gives no clear name. */
struct fc_placeholder fc_shown_entry_provider_link(const struct fc_shown_entry *shown);
/* Appends the provider's country, with the note on whose statement it is. */
void fc_page_provider_country(const struct fc_shown_entry *shown);

/* "Stated by the provider" or, unless `copier` is NULL, by that member. */
const char *fc_page_stated_by(struct fc_html_page *page, const char *copier);

/* Returns NULL unless the text is a name, and more than an IRI, a DID or a host name. */
const char *fc_clear_name(const char *text);

/* Reads "PARTICIPANT.KEY_HASH". */
bool fc_entry_id_read(struct fc_span text, struct fc_hash *participant, struct fc_hash *key_hash);

#endif
