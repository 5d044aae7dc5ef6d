#include "store/model/description/size_claims.h"

#include <stdlib.h>

#include "store/util/crypto.h"
#include "store/util/limits.h"
#include "store/util/sorted.h"
#include "store/util/text/words.h"

enum claim_kind { PROVIDER, PARTY, SITE, LAW, LEFTOVER, CATEGORY, BROADER_CATEGORY };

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

/* `known` has the claims of the service if `about` is a size, and is otherwise empty. */
static void list_claims(const struct fc_description *about, struct fc_span known,
                        struct fc_buf *claims)
{
    for (uint32_t i = 0; i < about->providers.count; i++) {
        const struct fc_desc_agent *provider = &about->providers.items[i];
        if (provider->iri)
            add_claim(claims, PROVIDER, provider->iri);
        /* A member may be stated under several of its names, of which the service has only one. */
        const bool is_known =
            provider->member && has_claim(known, claim_of(PROVIDER, provider->member));
        if (provider->member && known.len == 0)
            add_claim(claims, PROVIDER, provider->member);
        for (uint32_t k = 0; !is_known && k < provider->names.count; k++)
            add_company(claims, PROVIDER, provider->names.items[k].text);
    }
    for (uint32_t i = 0; i < about->jurisdictions.count; i++) {
        const struct fc_desc_jurisdiction *each = &about->jurisdictions.items[i];
        add_claim(claims, LAW, each->country);
        if (each->party || each->role == FC_JURISDICTION_PARENT ||
            each->role == FC_JURISDICTION_SUBCONTRACTOR)
            add_company(claims, PARTY, each->party);
    }
    add_claims(claims, LAW, about->jurisdiction_only);
    add_claims(claims, SITE, about->hosting);
    add_claims(claims, SITE, about->site_codes);
    add_claims(claims, SITE, about->hosting_only);
    if (about->jurisdiction_only.count == 0)
        add_claim(claims, LAW, NULL);
    if (about->hosting_only.count == 0)
        add_claim(claims, SITE, NULL);
    for (uint32_t i = 0; i < about->not_understood.count; i++) {
        const struct fc_desc_unread *unread = &about->not_understood.items[i];
        if (unread->fact == FC_UNREAD_HOSTING || unread->fact == FC_UNREAD_JURISDICTION)
            add_claim(claims, LEFTOVER, unread->text);
    }
}

static const struct fc_code *broader_category(const struct fc_code *category)
{
    return category->family ? fc_code_find(FC_CODES_CATEGORY, fc_span_str(category->family)) : NULL;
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
    list_claims(service, (struct fc_span){0}, claims);
    list_categories(service, claims);
    if (service->categories.count == 0)
        add_claim(claims, CATEGORY, NULL);
    claims->len =
        sizeof(struct claim) * fc_sort_unique(claims->data, claims->len / sizeof(struct claim),
                                              sizeof(struct claim), compare_claims);
}

/* A narrower or a broader category is related. A service that names none rules out none. */
static bool is_related(struct fc_span claims, const struct fc_code *category)
{
    if (has_claim(claims, claim_of(CATEGORY, NULL)) ||
        has_claim(claims, claim_of(BROADER_CATEGORY, category->code)))
        return true;
    while (category && !has_claim(claims, claim_of(CATEGORY, category->code)))
        category = broader_category(category);
    return category != NULL;
}

enum fc_err fc_size_addition(struct fc_span claims, const struct fc_description *size,
                             const char **addition)
{
    static const char *const names[] = {[PROVIDER] = "a provider",
                                        [PARTY] = "a party",
                                        [SITE] = "a site's country",
                                        [LAW] = "a country's law",
                                        [LEFTOVER] = "text that is not understood"};
    struct fc_buf own = {0};
    list_claims(size, claims, &own);
    /* A full list of leftovers may have been cut. */
    const bool is_whole = size->not_understood.count < FC_UNREAD_LISTED_MAX && !size->links_cut;
    *addition = is_whole ? NULL : names[LEFTOVER];
    for (size_t at = 0; !*addition && at < own.len; at += sizeof(struct claim)) {
        struct claim claim;
        memcpy(&claim, own.data + at, sizeof claim);
        if (!has_claim(claims, claim))
            *addition = names[claim.kind];
    }
    for (uint32_t i = 0; !*addition && i < size->categories.count; i++)
        if (!is_related(claims, size->categories.items[i].code))
            *addition = "an unrelated category";
    const enum fc_err err = fc_buf_check(&own);
    fc_buf_finish(&own);
    return err;
}
