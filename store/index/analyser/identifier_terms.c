#include "store/index/analyser/identifier_terms.h"

#include <string.h>

#include "store/index/analyser/origin_values.h"

uint32_t fc_column_of_sha256(const struct fc_hash *sha256)
{
    uint32_t value = fc_get_be32(sha256->b);
    return value ? value : 1;
}

uint32_t fc_column_of_subject(struct fc_span subject)
{
    const struct fc_hash hash = fc_hash("fedcat.subject.1", subject);
    return fc_column_of_sha256(&hash);
}

struct fc_filter_item fc_issuer_item(struct fc_span issuer)
{
    const struct fc_hash hash = fc_hash("fedcat.issuer.1", issuer);
    return fc_filter_item(FC_FILTER_ISSUER, fc_span(hash.b, 16));
}

/* Whether the entry must be processed further by store/derived/offers, which connects offers with
 * the entries that they link and with their attestations. */
static bool needs_follow_up(const struct fc_entry *entry, const struct fc_description *about)
{
    if (about->has_links || about->has_evidence)
        return true;
    if (fc_is_register_media_type(entry->media_type))
        return true;
    /* Others may refer to an offer by its credential's id instead of its key. */
    const char *credential_id = about->credential ? about->credential->id : NULL;
    return credential_id && !fc_span_eq(entry->key, fc_span_str(credential_id)) &&
           fc_document_is_offer(fc_span_str(about->kind));
}

void fc_identifier_terms_add(struct fc_buf *terms, const struct fc_entry *entry,
                             struct fc_span content, const struct fc_document *document)
{
    const struct fc_span key = entry->key;
    if (document && needs_follow_up(entry, &document->about))
        fc_terms_add_item(terms, FC_TAG_FILTER, (const uint8_t[]){FC_FILTER_FOLLOW_UP}, 1);
    if (document && document->about.is_supporting)
        fc_terms_add_item(terms, FC_TAG_FILTER, (const uint8_t[]){FC_FILTER_SUPPORTING}, 1);

    if (document)
        fc_origin_terms_add(terms, entry, content, document);

    if (content.data) {
        const struct fc_hash sha256 = fc_sha256(content);
        fc_terms_add_number(terms, FC_COLUMN_SHA256, fc_column_of_sha256(&sha256));
    }
    const struct fc_span subject =
        fc_span_str(document && document->subject ? document->subject : "");
    if (subject.len > 0 && !fc_span_eq(subject, key))
        fc_terms_add_number(terms, FC_COLUMN_SUBJECT, fc_column_of_subject(subject));

    /* Loire and Tagus are releases of the Gaia-X credential format. */
    const char *format = document && document->format ? document->format : "";
    if (strcmp(format, "loire") == 0 || strcmp(format, "tagus") == 0)
        fc_terms_add_item(terms, FC_TAG_FILTER, (const uint8_t[]){FC_FILTER_GAIA_X}, 1);
    if (document && document->issuer) {
        const struct fc_filter_item item = fc_issuer_item(fc_span_str(document->issuer));
        fc_terms_add_item(terms, FC_TAG_FILTER, item.bytes, item.len);
    }
}
