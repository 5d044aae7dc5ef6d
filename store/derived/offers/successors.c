#include "store/derived/offers/successors.h"

#include <string.h>

#include "store/derived/offers/assembly.h"
#include "store/model/codes/schemes.h"
#include "store/util/ascii.h"

enum {
    /* A row records its offers' titles when it lists them. So many of them are also read as they
     * are now, each of which the job must then watch. */
    CURRENT_TITLES_MAX = 16,
    DISTINCT_NUMBER_BYTES_MIN = 5,
    DISTINCT_DIGITS_MIN = 8, /* without a letter or a sign, a shorter number may be an amount */
};

/* -- titles ------------------------------------------------------------------------------------ */

static bool has_title_digest(const struct fc_document *document, const struct fc_hash *digest)
{
    for (uint32_t i = 0; i < document->about.titles.count && !fc_hash_is_zero(digest); i++) {
        const struct fc_hash own = fc_register_title_digest(document->about.titles.items[i].text);
        if (fc_hash_eq(&own, digest))
            return true;
    }
    return false;
}

bool fc_offer_has_title(const struct fc_document *document, const char *title)
{
    const struct fc_hash digest = fc_register_title_digest(title);
    return document && has_title_digest(document, &digest);
}

/* Sets `*digest` to that of the title of the holder's entry with this key, or to zero. The run
 * keeps it, because all the holder's offers ask for the same ones. */
static enum fc_err read_title(struct fc_attester *attester, const char *key, struct fc_hash *digest)
{
    struct fc_offer_run *run = attester->run;
    const struct fc_hash *holder = &attester->stored->participant;
    const struct fc_hash hash =
        fc_hash2("fedcat.title.1", fc_span(holder->b, sizeof holder->b), fc_span_str(key));
    const struct fc_hash *known = fc_hash_map_get(&run->titles, fc_span(hash.b, sizeof hash.b));
    fc_offer_job_watch(attester->job, fc_offer_name_of_key(holder, key));
    *digest = known ? *known : (struct fc_hash){{0}};
    if (known)
        return FC_OK;

    struct fc_arena arena = {};
    struct fc_stored_entry stored;
    struct fc_document document = {};
    const enum fc_err err = fc_assembly_read_service(run, holder, key, &arena, &stored);
    if (err == FC_OK && fc_document_read(stored.content, &document, nullptr) == FC_OK)
        *digest = fc_register_title_digest(document.name);
    fc_document_finish(&document);
    fc_arena_finish(&arena);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    return fc_hash_map_add(&run->titles, fc_span(hash.b, sizeof hash.b), digest, sizeof *digest);
}

/* -- numbers ----------------------------------------------------------------------------------- */

/* Whether the number could hardly stand in a document by chance. */
static bool is_distinct(struct fc_span number)
{
    const bool is_digits = fc_span_is_made_of(number, "0123456789.,");
    return number.len >= (is_digits ? DISTINCT_DIGITS_MIN : DISTINCT_NUMBER_BYTES_MIN) &&
           strpbrk((const char *)number.data, "0123456789");
}

/* Whether the text has the number, and not merely as the start or the end of a longer one. */
static bool mentions(const char *text, struct fc_span number)
{
    for (const char *at = text; (at = strcasestr(at, (const char *)number.data)); at++) {
        const char *end = at + number.len;
        const bool goes_on =
            fc_ascii_alnum((uint8_t)end[0]) || (end[0] == '-' && fc_ascii_digit((uint8_t)end[1]));
        if (!goes_on && (at == text || !fc_ascii_alnum((uint8_t)at[-1])))
            return true;
    }
    return false;
}

static bool is_number_property(const struct fc_stmt_property *property)
{
    const char *name = property->name.local;
    return strcasestr(name, "certif") && (strcasestr(name, "ident") || strcasestr(name, "number"));
}

static bool node_cites(const struct fc_stmt_node *node, struct fc_span number, bool anywhere)
{
    if (anywhere && node->id && mentions(node->id, number))
        return true;
    for (const struct fc_stmt_property *it = node->properties; it; it = it->next) {
        if (!anywhere && !is_number_property(it))
            continue;
        for (const struct fc_stmt_value *value = it->values; value; value = value->next)
            if (value->text && mentions(value->text, number))
                return true;
    }
    return false;
}

static bool cites(const struct fc_document *document, const char *number)
{
    if (!number || !number[0])
        return false;
    const bool anywhere = is_distinct(fc_span_str(number));
    for (uint32_t i = 0; i < document->statements.node_count; i++)
        if (node_cites(document->statements.nodes[i], fc_span_str(number), anywhere))
            return true;
    return false;
}

/* -- the decision ------------------------------------------------------------------------------ */

static bool claims_scheme(const struct fc_document *document, const struct fc_code *scheme)
{
    for (uint32_t i = 0; i < document->about.certificates.count; i++) {
        const struct fc_code *claimed = document->about.certificates.items[i].scheme;
        if (claimed &&
            (fc_scheme_satisfies(claimed, scheme) || fc_scheme_satisfies(scheme, claimed)))
            return true;
    }
    return false;
}

enum fc_err fc_offer_is_successor(struct fc_attester *attester, const struct fc_register_row *row,
                                  bool *is_successor)
{
    const struct fc_document *document = attester->document;
    *is_successor = fc_offer_has_title(document, row->service) || cites(document, row->number);
    for (uint32_t i = 0; i < row->offer_count && !*is_successor; i++)
        *is_successor = has_title_digest(document, &row->offers[i].title_sha256);
    if (*is_successor || !claims_scheme(document, row->scheme))
        return FC_OK;

    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < row->offer_count && i < CURRENT_TITLES_MAX && err == FC_OK; i++) {
        struct fc_hash title;
        err = read_title(attester, row->offers[i].key, &title);
        *is_successor = *is_successor || has_title_digest(document, &title);
    }
    return err;
}
