/* A row of a register: an entry with a register's media type, in which a participant states that
 * another holds a certificate (protocol.md, "Registers"). It is a schema:Certification in one fixed
 * JSON form, so that no context can change what it says. */
#ifndef FC_STORE_DERIVED_OFFERS_ISSUERS_REGISTER_ROW_H
#define FC_STORE_DERIVED_OFFERS_ISSUERS_REGISTER_ROW_H

#include "store/derived/offers/issuers/identities.h"
#include "store/model/description/attestation.h"

enum { FC_REGISTER_OFFERS_MAX = 1000, FC_REGISTER_TEXT_BYTES_MAX = 2000 };

struct fc_register_offer {
    const char *key; /* in the holder's feed */
    /* The digests of its document and of the entries that it linked (linked_digest.h) when it was
     * listed. Each is zero if it is unknown. */
    struct fc_hash sha256, linked_sha256;
    struct fc_hash title_sha256; /* likewise; see fc_register_title_digest */
};

/* The SHA-256 of a title without case, accents and surplus white space, or zero for NULL or "". A
 * row holds no title itself, so that it is neither found by one nor keeps one that was taken down.
 */
struct fc_hash fc_register_title_digest(const char *title);

/* Whether a digest that both know has changed. */
bool fc_register_offer_was_edited(const struct fc_register_offer *listed,
                                  const struct fc_register_offer *now);

struct fc_register_row { /* texts are NUL-terminated, and NULL if they are not stated */
    const char *key;     /* of its entry; required */
    const struct fc_code *scheme;
    /* The id of the certified participant. If it is zero, each node finds the holder by the next
     * three members (holder_match.h). */
    struct fc_hash holder;
    const char *holder_name, *website;
    struct fc_identity_values company_numbers;
    const char *list; /* for a mirror's row: the key of its list entry */
    /* The register's name for the certified service, what the certificate covers, its number, and
     * its URL. */
    const char *service, *scope, *number, *url;
    const char *valid_from, *valid_until; /* days as 2027-03-31, both included */
    bool withdrawn;
    bool absent; /* it is withdrawn because a complete list no longer has it */
    bool manual; /* it is withdrawn by a command, which its issuer's sheet may not reflect */
    const struct fc_register_offer *offers; /* if there are none, the row is about the holder */
    uint32_t offer_count;
};

const char *fc_register_row_media_type(const struct fc_register_row *row);

/* Appends the row's JSON document to `out`. */
void fc_register_row_write(const struct fc_register_row *row, struct fc_buf *out);

/* Parses an entry's document into the arena. Returns FC_E_FORMAT if it is not a
 * register row, its id is not the entry's key, or this release does not know its scheme. May also
 * return FC_E_NOMEM. */
enum fc_err fc_register_row_read(const struct fc_entry *entry, struct fc_span document,
                                 struct fc_arena *arena, struct fc_register_row *out);

/* Converts the row's dates to Unix times. The end is exclusive, and 0 means unbounded. */
void fc_register_row_period(const struct fc_register_row *row, uint64_t *from_ms,
                            uint64_t *until_ms);

#endif
