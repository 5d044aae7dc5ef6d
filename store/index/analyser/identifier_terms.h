/* Index terms that find an entry by something other than its key: by the SHA-256 of its content, by
 * the subject that it describes, or by its issuer. The first two differ for almost every entry, and
 * as ordinary terms would each need a row. They are therefore stored as 32-bit hashes in columns
 * (terms.h).
 *
 * If an offer has a few links and nothing else to follow up, their hashes are stored in columns
 * too. store/derived/offers can then tell without parsing it whether any leads to an entry.
 *
 * This module also adds the markers FC_FILTER_FOLLOW_UP, FC_FILTER_SUPPORTING and FC_FILTER_GAIA_X,
 * which filter_values.h explains. */
#ifndef FC_STORE_INDEX_ANALYSER_IDENTIFIER_TERMS_H
#define FC_STORE_INDEX_ANALYSER_IDENTIFIER_TERMS_H

#include "store/index/analyser/filter_values.h"
#include "store/model/description/document.h"

/* These return column values, which are never 0. */
uint32_t fc_column_of_sha256(const struct fc_hash *sha256);
uint32_t fc_column_of_subject(struct fc_span subject);

/* Makes the FC_TAG_FILTER item for a credential's issuer. */
struct fc_filter_item fc_issuer_item(struct fc_span issuer);

/* Appends the entry's identifier items to `terms`. `content` has NULL data if there is none, and
 * `document` is NULL if the content cannot be parsed. */
void fc_identifier_terms_add(struct fc_buf *terms, const struct fc_entry *entry,
                             struct fc_span content, struct fc_span supplement,
                             const struct fc_document *document);

/* Hashes a title, or the IRI of a service or a provider. The result is never 0. */
uint32_t fc_column_of_name(const char *name);

/* The columns by which the review of a change finds related entries of the same feed. */
enum fc_lookup_field {
    FC_LOOKUP_TITLE,
    FC_LOOKUP_SUBJECT,  /* only if it is not the key */
    FC_LOOKUP_SERVICE,  /* of a size, and of the service itself */
    FC_LOOKUP_IMPORTED, /* always 1 */
    FC_LOOKUPS
};
extern const enum fc_column fc_lookup_columns[FC_LOOKUPS];

/* Writes an entry's value for each lookup, or 0 where it has none. */
void fc_lookup_values(struct fc_span key, struct fc_span content,
                      const struct fc_document *document, uint32_t out[FC_LOOKUPS]);

#endif
