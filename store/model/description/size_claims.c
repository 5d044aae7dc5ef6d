/* Compares a size with its service by reducing both to "claims". A claim is one stated fact: a kind
 * and the hash of a text, such as SITE and "DE". The service's claims are kept as a sorted array.
 * A size adds something if it has a claim that is not in that array. For example, a size hosted in
 * Germany and France adds "a site's country" to a service that is hosted only in Germany.
 *
 * Categories are compared separately, because a narrower or a broader one is allowed. */
#include "store/model/description/size_claims.h"

#include <stdlib.h>

#include "store/util/crypto.h"
#include "store/util/limits.h"
#include "store/util/sorted.h"
#include "store/util/text/words.h"

enum claim_kind {
    PROVIDER,
    PARTY, /* another company that is involved, such as a parent or a subcontractor */
    SITE,
    LAW,
    LEFTOVER, /* text about hosting or jurisdiction that was not understood */
    CATEGORY,
    BROADER_CATEGORY, /* an ancestor of one of the service's categories */
};

/* Claims are compared with memcmp, so the struct must have no padding. */
struct claim {
    uint8_t kind;
    struct fc_hash text;
};

static struct claim claim_of(enum claim_kind kind, const char *text)
{
    return (struct claim){(uint8_t)kind, fc_hash("fedcat.claim.1", fc_span_str(text ? text : ""))};
}

/* NULL stands for something that is unknown. */
static void add_claim(struct fc_buf *claims, enum claim_kind kind, const char *text)
{
    const struct claim claim = claim_of(kind, text);
    fc_buf_append(claims, &claim, sizeof claim);
}

/* Companies are compared as companies.c merges them. */
static void add_company(struct fc_buf *claims, enum claim_kind kind, const char *name)
{
    char folded[FC_TEXT_BYTES_MAX + 1];
    folded[fc_fold(fc_span_str(name ? name : ""), folded, sizeof folded - 1)] = '\0';
    add_claim(claims, kind, folded);
}

static void add_claims(struct fc_buf *claims, enum claim_kind kind, struct fc_desc_strings texts)
{
    for (uint32_t i = 0; i < texts.count; i++)
        add_claim(claims, kind, texts.items[i]);
}

static int compare_claims(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct claim));
}

static bool has_claim(struct fc_span claims, struct claim claim)
{
    return claims.len > 0 &&
           bsearch(&claim, claims.data, claims.len / sizeof claim, sizeof claim, compare_claims);
}

/* Lists all claims but the categories. If `about` is a size, `service_claims` has the claims of its
 * service. If `about` is the service itself, `service_claims` is empty. */
static void list_claims(const struct fc_description *about, struct fc_span service_claims,
                        struct fc_buf *claims)
{
    for (uint32_t i = 0; i < about->providers.count; i++) {
        const struct fc_desc_agent *provider = &about->providers.items[i];
        if (provider->iri)
            add_claim(claims, PROVIDER, provider->iri);
        /* A member may be stated under several of its names, of which the service has only one. */
        const bool service_has_member =
            provider->member && has_claim(service_claims, claim_of(PROVIDER, provider->member));
        if (provider->member && service_claims.len == 0)
            add_claim(claims, PROVIDER, provider->member);
        for (uint32_t k = 0; !service_has_member && k < provider->names.count; k++)
            add_company(claims, PROVIDER, provider->names.items[k].text);
    }
    /* The first new claim is reported, and a new site may be the reason for a new law. */
    add_claims(claims, SITE, about->hosting);
    add_claims(claims, SITE, about->site_codes);
    add_claims(claims, SITE, about->hosting_only);
    if (about->hosting_only.count == 0)
        add_claim(claims, SITE, nullptr);
    for (uint32_t i = 0; i < about->jurisdictions.count; i++) {
        const struct fc_desc_jurisdiction *each = &about->jurisdictions.items[i];
        add_claim(claims, LAW, each->country);
        if (each->party || each->role == FC_JURISDICTION_PARENT ||
            each->role == FC_JURISDICTION_SUBCONTRACTOR)
            add_company(claims, PARTY, each->party);
    }
    add_claims(claims, LAW, about->jurisdiction_only);
    if (about->jurisdiction_only.count == 0)
        add_claim(claims, LAW, nullptr);
    for (uint32_t i = 0; i < about->not_understood.count; i++) {
        const struct fc_desc_unread *unread = &about->not_understood.items[i];
        if (unread->fact == FC_UNREAD_HOSTING || unread->fact == FC_UNREAD_JURISDICTION)
            add_claim(claims, LEFTOVER, unread->text);
    }
}

static const struct fc_code *broader_category(const struct fc_code *category)
{
    return category->family ? fc_code_find(FC_CODES_CATEGORY, fc_span_str(category->family))
                            : nullptr;
}

static void list_categories(const struct fc_description *about, struct fc_buf *claims)
{
    for (uint32_t i = 0; i < about->categories.count; i++) {
        const struct fc_code *category = about->categories.items[i].code;
        add_claim(claims, CATEGORY, category->code);
        while ((category = broader_category(category)))
            add_claim(claims, BROADER_CATEGORY, category->code);
    }
}

void fc_service_claims(const struct fc_description *service, struct fc_buf *claims)
{
    list_claims(service, (struct fc_span){}, claims);
    list_categories(service, claims);
    if (service->categories.count == 0)
        add_claim(claims, CATEGORY, nullptr);
    claims->len =
        sizeof(struct claim) * fc_sort_unique(claims->data, claims->len / sizeof(struct claim),
                                              sizeof(struct claim), compare_claims);
}

/* A category is related if it is one of the service's, or narrower or broader than one of them. If
 * the service has no category, every category is related. */
static bool is_related(struct fc_span claims, const struct fc_code *category)
{
    if (has_claim(claims, claim_of(CATEGORY, nullptr)) ||
        has_claim(claims, claim_of(BROADER_CATEGORY, category->code)))
        return true;
    while (category && !has_claim(claims, claim_of(CATEGORY, category->code)))
        category = broader_category(category);
    return category != nullptr;
}

enum fc_err fc_size_addition(struct fc_span claims, const struct fc_description *size,
                             const char **addition)
{
    static const char *const addition_texts[] = {[PROVIDER] = "a provider",
                                                 [PARTY] = "a party",
                                                 [SITE] = "a site's country",
                                                 [LAW] = "a country's law",
                                                 [LEFTOVER] = "text that is not understood"};
    struct fc_buf size_claims = {};
    list_claims(size, claims, &size_claims);
    /* If the list of leftovers is full, or some links were not followed, the size may state things
     * that are not among its claims. That counts as an addition. */
    const bool is_fully_read =
        size->not_understood.count < FC_UNREAD_LISTED_MAX && !size->links_cut;
    *addition = is_fully_read ? nullptr : addition_texts[LEFTOVER];
    for (size_t at = 0; !*addition && at < size_claims.len; at += sizeof(struct claim)) {
        struct claim claim;
        memcpy(&claim, size_claims.data + at, sizeof claim);
        if (!has_claim(claims, claim))
            *addition = addition_texts[claim.kind];
    }
    for (uint32_t i = 0; !*addition && i < size->categories.count; i++)
        if (!is_related(claims, size->categories.items[i].code))
            *addition = "an unrelated category";
    const enum fc_err err = fc_buf_check(&size_claims);
    fc_buf_finish(&size_claims);
    return err;
}
