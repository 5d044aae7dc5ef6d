/* The encoding of an entry's index terms, which are everything that the search index records about
 * it: its words, its facet values, its name, and numbers such as dates and prices. The analyser
 * writes them into one byte string, from which the index is then updated. In the index, an entry is
 * called a document. */
#ifndef FC_STORE_INDEX_ANALYSER_TERMS_H
#define FC_STORE_INDEX_ANALYSER_TERMS_H

#include "store/core/record/entry.h"
#include "store/index/analyser/facets.h"

enum {
    FC_INDEX_TERMS_MAX = 32768, /* per document; the rest is not indexed */
    FC_INDEX_VALUE_BYTES = 112, /* of a facet value; see fc_facet_shorten */
    FC_INDEX_PROVIDER_BYTES = 120,
    FC_INDEX_NAME_BYTES = 32,     /* of a folded name, for lookup */
    FC_INDEX_WRITTEN_BYTES = 255, /* of a name as written, for sorting */
};

/* Added to days since 1970, so that earlier days are positive too. */
#define FC_DAY_ZERO 0x40000000

/* A column holds one number for each document, for ranges, sorting and look-up. The number is 0 if
 * the document does not specify it. */
enum fc_column {
    /* FROM and UNTIL bound the time in which the entry is valid. They and the next four columns
     * hold days since 1970 plus FC_DAY_ZERO. */
    FC_COLUMN_FROM,
    FC_COLUMN_UNTIL,
    FC_COLUMN_ISSUED,
    FC_COLUMN_MODIFIED,
    FC_COLUMN_START, /* of the time covered */
    FC_COLUMN_END,
    FC_COLUMN_MODIFIED_AT, /* Unix seconds */
    FC_COLUMN_WEST,        /* fc_column_of_degrees */
    FC_COLUMN_SOUTH,
    FC_COLUMN_EAST, /* a full turn more if the box crosses the antimeridian */
    FC_COLUMN_NORTH,
    FC_COLUMN_PRICE,     /* fc_column_of_price */
    FC_COLUMN_PER_MONTH, /* the same for the cheapest plan, in the order of enum fc_price_unit */
    FC_COLUMN_PER_GB_MONTH,
    FC_COLUMN_PER_HOUR,
    FC_COLUMN_PER_YEAR,
    FC_COLUMN_PRICE_ORDER, /* fc_column_of_price_order */
    FC_COLUMN_MONTHLY,     /* fc_column_of_monthly */
    FC_COLUMN_MIN_TERM,    /* fc_column_of_months */
    FC_COLUMN_SHA256,      /* fc_column_of_sha256 */
    FC_COLUMN_SUBJECT,     /* fc_column_of_subject */
    FC_COLUMN_SERVICE,     /* of a service: hashes by which searches group it */
    FC_COLUMN_PROVIDER,
    FC_COLUMN_TITLE,      /* fc_column_of_name */
    FC_COLUMN_IMPORTED,   /* 1 if the document has the form that an import of RDF gives it */
    FC_COLUMN_ATTRIBUTES, /* and one more for each: see machine_values.h */
};

/* The hashes by which a link's IRI may find an entry (identifier_terms.h). */
enum fc_link_hash { FC_LINK_AS_SUBJECT, FC_LINK_AS_KEY, FC_LINK_WITHOUT_FRAGMENT };

/* The last columns have these hashes for each of a document's first four links. */
enum {
    FC_LINK_HASHES = FC_LINK_WITHOUT_FRAGMENT + 1,
    FC_LINK_COLUMNS = 4 * FC_LINK_HASHES,
    FC_COLUMN_LINKS = FC_COLUMN_ATTRIBUTES + FC_ATTRIBUTES,
    FC_COLUMNS = FC_COLUMN_LINKS + FC_LINK_COLUMNS,
};

/* Encoded terms are a header followed by items. The header is the generation (4 bytes), version
 * (8), status (1), from (4) and until (4), all big-endian. An item is a tag byte, a length byte and
 * that many bytes.
 *
 * An item with a tag below FC_TIERS is a word. Its tag is an enum fc_document_tier, which says
 * whether the word occurs in a name, a keyword, the body text and so on. These are the other
 * tags. */
enum {
    FC_TAG_FACET = 0x10,  /* a facet's value; the enum fc_facet is added to the tag */
    FC_TAG_FILTER = 0x2f, /* stored like a facet's value, but not counted (filter_values.h) */
    FC_TAG_PROVIDER = 0x30,
    FC_TAG_NAME = 0x31,         /* the name in lower case, without accents */
    FC_TAG_WRITTEN_NAME = 0x32, /* the name as it is written */
    FC_TAG_NUMBER = 0x33,       /* a column and its value, 32 bits */
    FC_TERMS_HEAD = 21,         /* the size of the header */
};

static_assert(FC_TAG_FACET + FC_FACETS_INDEXED <= FC_TAG_FILTER, "every facet has a tag");

/* The decoded header, and the items that follow it. */
struct fc_terms {
    uint32_t generation;
    fc_version version;
    enum fc_status status;
    uint32_t from, until; /* the validity, in days + FC_DAY_ZERO, or 0 if not specified */
    struct fc_span items;
};

/* Decodes the header; `out->items` points into `row`. Fails with FC_E_CORRUPT. */
enum fc_err fc_terms_parse(struct fc_span row, struct fc_terms *out);

/* Encodes the header. */
void fc_terms_head(uint8_t out[FC_TERMS_HEAD], const struct fc_terms *terms);

/* Extracts the value of every column. */
void fc_terms_columns(const struct fc_terms *terms, uint32_t values[FC_COLUMNS]);

/* These two append an item. A failed allocation is recorded in the buffer. */
static inline void fc_terms_add_item(struct fc_buf *terms, uint8_t tag, const void *bytes,
                                     size_t len)
{
    uint8_t *to = fc_buf_extend(terms, 2 + len);
    if (!to)
        return;
    to[0] = tag;
    to[1] = (uint8_t)len;
    if (len > 0)
        memcpy(to + 2, bytes, len);
}

void fc_terms_add_number(struct fc_buf *terms, enum fc_column column, uint32_t value);

/* Decodes an FC_TAG_NUMBER item into its column's element of `values`. */
void fc_terms_number(struct fc_span bytes, uint32_t values[FC_COLUMNS]);

/* Reads the next item and advances `items`, or returns false at the end. */
bool fc_terms_next(struct fc_span *items, uint8_t *tag, struct fc_span *bytes);

#endif
