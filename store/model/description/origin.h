/* Who speaks in an offer: its provider, or a member that has copied it. An offer is its signer's
 * own if every provider in it has the signer's identifier, a name that the signer has or had, or an
 * IRI in one of its domains or DIDs. Registers ask the same
 * (store/derived/offers/attest_register.c).
 *
 * An offer is indexed without its signer's certificate, which may change. So both sides are reduced
 * to "marks", hashes of names and domains, and an offer is its signer's own if they share one. */
#ifndef FC_STORE_MODEL_DESCRIPTION_ORIGIN_H
#define FC_STORE_MODEL_DESCRIPTION_ORIGIN_H

#include "store/model/description/document.h"
#include "store/model/description/list_entry.h"

enum fc_offer_origin { FC_OFFER_UNATTRIBUTED, FC_OFFER_OWN, FC_OFFER_COPY };

const char *fc_offer_origin_name(enum fc_offer_origin origin); /* "own", "copy" or NULL */

/* A member's identifier in documents is this prefix and its id in hexadecimal. */
#define FC_MEMBER_IDENTIFIER_PREFIX "urn:fedcat:participant:"
enum { FC_MEMBER_IDENTIFIER_BYTES = sizeof FC_MEMBER_IDENTIFIER_PREFIX + 64 };
const char *fc_member_identifier(const struct fc_hash *member,
                                 char out[FC_MEMBER_IDENTIFIER_BYTES]);
bool fc_is_member_identifier(const char *text); /* accepts NULL */

enum { FC_ORIGIN_MARKS_MAX = 32 };

/* Names that differ only in case or accents have the same mark. */
uint64_t fc_origin_mark_of_name(struct fc_span name);

/* The mark of a size, or of an offer from a price list. No signer has it. A copy with this mark
 * does not take its signer's country, which says nothing about a cloud abroad. */
enum { FC_ORIGIN_MARK_LISTED = 1 };

struct fc_origin_marks {
    bool names_provider;
    uint32_t count;
    uint64_t items[FC_ORIGIN_MARKS_MAX];
};

/* An offer that names no provider has the marks of its issuer and its key. */
void fc_origin_marks_of_offer(const struct fc_document *document, struct fc_origin_marks *out);

/* An offer's marks as text, in which a search keeps them among its facts. */
enum { FC_ORIGIN_TEXT_BYTES = 2 + (16 * FC_ORIGIN_MARKS_MAX) };
void fc_origin_marks_to_text(const struct fc_origin_marks *marks, char out[FC_ORIGIN_TEXT_BYTES]);
void fc_origin_marks_from_text(const char *text, struct fc_origin_marks *out);

/* `name` and `url` are those in the signer's certificate. */
void fc_origin_marks_of_signer(const struct fc_hash *id, struct fc_span name, struct fc_span url,
                               struct fc_origin_marks *out);

void fc_origin_marks_add_former_name(struct fc_origin_marks *signer, struct fc_span name);

/* Whether the signer, which is now called `signer_name`, once had this other name. */
bool fc_origin_is_former_name(const struct fc_origin_marks *signer, struct fc_span signer_name,
                              struct fc_span name);

/* Adds a domain or DID that the governors have recorded for the signer. */
void fc_origin_marks_add_identity(struct fc_origin_marks *signer, struct fc_span value);

enum fc_offer_origin fc_offer_origin(const struct fc_origin_marks *offer,
                                     const struct fc_origin_marks *signer);

/* Whether the party with this IRI or name is the signer. Either may be empty. */
bool fc_origin_is_signer(const struct fc_origin_marks *signer, struct fc_span iri,
                         struct fc_span name);

bool fc_origin_is_listed_copy(const struct fc_origin_marks *offer,
                              const struct fc_origin_marks *signer);

/* Appends what a description needs to say who speaks, for struct fc_document_extras. `list_entry`
 * is the content of the list entry that the offer names, or empty. */
void fc_provenance_pack(struct fc_buf *out, struct fc_span signer_name,
                        const struct fc_origin_marks *signer, struct fc_span list_entry);

enum { FC_CITATIONS_MAX = 2, FC_CITED_URLS_MAX = 16 };

/* What one entry cites for its statements. A size does not inherit its service's date, and its
 * description cannot tell the service's documentation from its own. */
struct fc_cited_sources {
    const char *key;      /* of the size's service; NULL for the entry itself */
    const char *modified; /* may be NULL */
    struct fc_desc_strings urls;
};

/* Appends an entry's documentation and date to the output of fc_provenance_pack. `key` is as in
 * struct fc_cited_sources. */
void fc_provenance_pack_sources(struct fc_buf *out, struct fc_span key,
                                const struct fc_description *about);

/* Sets `document->about.provenance` from that. A renamed signer gets its new name. */
void fc_provenance_describe(struct fc_document *document, struct fc_span packed);

struct fc_provenance {
    enum fc_offer_origin origin;
    const char *signer;        /* its name */
    struct fc_list_entry list; /* all zero if the offer names none, or it is missing */
    /* For a size: those of its service, and then its own if it states a law itself. */
    struct fc_cited_sources cited[FC_CITATIONS_MAX];
    uint32_t cited_count;
};

/* Writes a list's URL, date and state as an object. */
struct fc_json;
void fc_list_json(struct fc_json *json, const char *key, const struct fc_list_entry *list,
                  enum fc_list_state state);

#endif
