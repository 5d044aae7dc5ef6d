#include "store/index/analyser/identifier_terms.h"

#include <string.h>

#include "store/index/analyser/origin_values.h"
#include "store/rdf/write/write.h"
#include "store/util/quick_hash.h"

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

uint32_t fc_column_of_name(const char *name)
{
    const uint32_t value = (uint32_t)fc_quick_hash(0, fc_span_str(name));
    return value ? value : 1;
}

static bool is_imported(struct fc_span content)
{
    size_t head_bytes;
    return fc_rdf_json_begins(content, &head_bytes) && content.len > head_bytes;
}

const enum fc_column fc_lookup_columns[FC_LOOKUPS] = {[FC_LOOKUP_TITLE] = FC_COLUMN_TITLE,
                                                      [FC_LOOKUP_SUBJECT] = FC_COLUMN_SUBJECT,
                                                      [FC_LOOKUP_SERVICE] = FC_COLUMN_SERVICE,
                                                      [FC_LOOKUP_IMPORTED] = FC_COLUMN_IMPORTED};

void fc_lookup_values(struct fc_span key, struct fc_span content,
                      const struct fc_document *document, uint32_t out[FC_LOOKUPS])
{
    const struct fc_span subject = fc_span_str(document->subject ? document->subject : "");
    const char *service = document->about.variant_of;
    if (!service)
        service = document->subject;
    memset(out, 0, FC_LOOKUPS * sizeof *out);
    if (document->name)
        out[FC_LOOKUP_TITLE] = fc_column_of_name(document->name);
    if (subject.len > 0 && !fc_span_eq(subject, key))
        out[FC_LOOKUP_SUBJECT] = fc_column_of_subject(subject);
    if (service && strcmp(document->about.kind, "service") == 0)
        out[FC_LOOKUP_SERVICE] = fc_column_of_name(service);
    out[FC_LOOKUP_IMPORTED] = is_imported(content);
}

static void add_lookup_values(struct fc_buf *terms, struct fc_span key, struct fc_span content,
                              const struct fc_document *document)
{
    uint32_t values[FC_LOOKUPS];
    fc_lookup_values(key, content, document, values);
    for (size_t i = 0; i < FC_LOOKUPS; i++)
        if (values[i] != 0)
            fc_terms_add_number(terms, fc_lookup_columns[i], values[i]);
}

struct fc_filter_item fc_issuer_item(struct fc_span issuer)
{
    const struct fc_hash hash = fc_hash("fedcat.issuer.1", issuer);
    return fc_filter_item(FC_FILTER_ISSUER, fc_span(hash.b, 16));
}

/* Whether store/derived/offers has to read the entry even if it has no links. */
static bool concerns_attestations(const struct fc_entry *entry, const struct fc_description *about)
{
    if (about->has_evidence || fc_is_register_media_type(entry->media_type))
        return true;
    /* Others may refer to an offer by its credential's id instead of its key. */
    const char *credential_id = about->credential ? about->credential->id : nullptr;
    return credential_id && !fc_span_eq(entry->key, fc_span_str(credential_id)) &&
           fc_document_is_offer(fc_span_str(about->kind));
}

static void add_key_hash(struct fc_buf *terms, unsigned column, struct fc_span key)
{
    const struct fc_hash hash = fc_key_hash(key);
    fc_terms_add_number(terms, column, fc_get_be32(hash.b));
}

/* Whether the entry is a size whose supplement holds just its service. */
static bool only_inherits(const struct fc_description *about, struct fc_span supplement)
{
    struct fc_linked_entry service;
    return about->has_inherited && !about->links_service_twice &&
           fc_supplement_next(&supplement, &service) && supplement.len == 0;
}

/* Adds nothing unless the columns can hold all links. A link that has found an entry may have
 * brought further ones. A size's service is the exception, because its links are among these. */
static void add_link_hashes(struct fc_buf *terms, const struct fc_description *about,
                            struct fc_span supplement)
{
    if (about->links.count > FC_LINK_COLUMNS / FC_LINK_HASHES || about->links_cut)
        return;
    if ((supplement.len > 0 || about->variant_of) && !only_inherits(about, supplement))
        return;
    for (uint32_t i = 0; i < about->links.count; i++) {
        const struct fc_span iri = fc_span_str(about->links.items[i]);
        const size_t before_fragment = strcspn(about->links.items[i], "#");
        const unsigned first = FC_COLUMN_LINKS + (i * FC_LINK_HASHES);
        fc_terms_add_number(terms, first + FC_LINK_AS_SUBJECT, fc_column_of_subject(iri));
        add_key_hash(terms, first + FC_LINK_AS_KEY, iri);
        add_key_hash(terms, first + FC_LINK_WITHOUT_FRAGMENT, fc_span(iri.data, before_fragment));
    }
}

/* Marks an entry that store/derived/offers must connect with the entries that it links, or with its
 * attestations. */
static void add_follow_up(struct fc_buf *terms, const struct fc_entry *entry,
                          const struct fc_description *about, struct fc_span supplement)
{
    const bool must_be_read = about && concerns_attestations(entry, about);
    /* A supplement may be a wrong guess, which only a job removes. */
    if (must_be_read || supplement.len > 0 || (about && about->has_links))
        fc_terms_add_item(terms, FC_TAG_FILTER, (const uint8_t[]){FC_FILTER_FOLLOW_UP}, 1);
    if (about && !must_be_read)
        add_link_hashes(terms, about, supplement);
}

void fc_identifier_terms_add(struct fc_buf *terms, const struct fc_entry *entry,
                             struct fc_span content, struct fc_span supplement,
                             const struct fc_document *document)
{
    const struct fc_span key = entry->key;
    add_follow_up(terms, entry, document ? &document->about : nullptr, supplement);
    if (document && document->about.is_supporting)
        fc_terms_add_item(terms, FC_TAG_FILTER, (const uint8_t[]){FC_FILTER_SUPPORTING}, 1);

    if (document)
        fc_origin_terms_add(terms, entry, content, document);

    if (content.data) {
        const struct fc_hash sha256 = fc_sha256(content);
        fc_terms_add_number(terms, FC_COLUMN_SHA256, fc_column_of_sha256(&sha256));
    }
    if (document)
        add_lookup_values(terms, key, content, document);

    /* Loire and Tagus are releases of the Gaia-X credential format. */
    const char *format = document && document->format ? document->format : "";
    if (strcmp(format, "loire") == 0 || strcmp(format, "tagus") == 0)
        fc_terms_add_item(terms, FC_TAG_FILTER, (const uint8_t[]){FC_FILTER_GAIA_X}, 1);
    if (document && document->issuer) {
        const struct fc_filter_item item = fc_issuer_item(fc_span_str(document->issuer));
        fc_terms_add_item(terms, FC_TAG_FILTER, item.bytes, item.len);
    }
}
