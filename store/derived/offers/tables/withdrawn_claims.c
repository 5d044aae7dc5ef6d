/* One table of pages (pages.h). A record has an item for each scheme: a byte that says whom the
 * withdrawal names, the scheme's code, and a NUL. */
#include "store/derived/offers/tables/withdrawn_claims.h"

#include "store/kv/core/scan.h"
#include "store/model/codes/schemes.h"

enum { PAGE_BITS = 9, NAMES_OFFER = 'o', NAMES_PROVIDER = 'p' };

static struct fc_page_table table(void)
{
    return (struct fc_page_table){fc_offer_key(FC_OFFER_ROW_WITHDRAWN), PAGE_BITS};
}

/* Returns the first byte of the record's item for the scheme, or 0 if it has none. */
static uint8_t find_item(struct fc_span record, const struct fc_code *scheme)
{
    while (record.len > 0) {
        const struct fc_span item = fc_span_take(&record, '\0');
        if (item.len > 0 && fc_span_eq(fc_span_from(item, 1), fc_span_str(scheme->code)))
            return item.data[0];
    }
    return 0;
}

/* Whether some claim of the scheme, or of one of its editions or levels, is not withdrawn. */
static bool is_still_claimed(struct fc_desc_certificates claims, struct fc_attestations withdrawals,
                             const struct fc_code *scheme)
{
    for (uint32_t i = 0; i < claims.count; i++) {
        const struct fc_desc_certificate *claim = &claims.items[i];
        if (claim->scheme && !claim->inactive && fc_scheme_satisfies(claim->scheme, scheme) &&
            !fc_attestations_find_withdrawal(withdrawals, claim->scheme, 0))
            return true;
    }
    return false;
}

static void pack_claim(struct fc_desc_certificates claims, struct fc_attestations withdrawals,
                       const struct fc_code *claimed, struct fc_buf *out)
{
    const struct fc_attestation *withdrawal =
        fc_attestations_find_withdrawal(withdrawals, claimed, 0);
    if (!withdrawal || find_item(fc_buf_span(out), claimed))
        return;
    const uint8_t names =
        withdrawal->kind == FC_ATTESTATION_PROVIDER ? NAMES_PROVIDER : NAMES_OFFER;
    const struct fc_scheme_matches matches = fc_scheme_matches(claimed);
    for (size_t i = 0; i < matches.count; i++) {
        const struct fc_code *scheme = matches.items[i];
        if (find_item(fc_buf_span(out), scheme) || is_still_claimed(claims, withdrawals, scheme))
            continue;
        fc_buf_append(out, &names, sizeof names);
        fc_buf_append(out, scheme->code, strlen(scheme->code) + 1);
    }
}

void fc_withdrawn_claims_pack(struct fc_desc_certificates claims,
                              struct fc_attestations attestations, struct fc_buf *out)
{
    /* Whether another attestation confirms a claim depends on the time, so a search decides that.
     */
    struct fc_buf list = {};
    for (uint32_t i = 0; i < attestations.count; i++)
        if (fc_attestation_is_withdrawal(&attestations.items[i]))
            fc_buf_append(&list, &attestations.items[i], sizeof attestations.items[i]);
    const struct fc_attestations withdrawals = {
        (const struct fc_attestation *)(const void *)list.data,
        (uint32_t)(list.len / sizeof(struct fc_attestation))};
    for (uint32_t i = 0; i < claims.count && withdrawals.count > 0; i++)
        pack_claim(claims, withdrawals, claims.items[i].scheme, out);
    out->failed |= list.failed;
    fc_buf_finish(&list);
}

void fc_withdrawn_claims_write(struct fc_page_writer *writer, uint32_t doc, struct fc_span record)
{
    const struct fc_page_table pages = table();
    fc_page_writer_add(writer, &pages, doc, record);
}

enum fc_err fc_withdrawn_claims_find(struct fc_txn *txn, const struct fc_code *scheme,
                                     struct fc_docs *of_offer, struct fc_docs *of_provider)
{
    const struct fc_page_table pages = table();
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_INDEX, fc_index_span(&pages.prefix));
    while (fc_kv_scan_next(&scan)) {
        struct fc_page_reader reader = fc_page_reader(scan.key, scan.value, PAGE_BITS);
        while (fc_page_next(&reader)) {
            const uint8_t names = find_item(reader.record, scheme);
            if (names == NAMES_OFFER)
                fc_docs_add(of_offer, reader.doc);
            else if (names == NAMES_PROVIDER)
                fc_docs_add(of_provider, reader.doc);
        }
        if (reader.rest.len > 0)
            scan.err = FC_E_CORRUPT;
    }
    return fc_kv_scan_end(&scan);
}
