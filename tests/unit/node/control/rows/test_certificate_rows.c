/* The rows that tell attested, claimed and ended certificates apart, and those of linked entries.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/search/hit_text.h"
#include "node/control/rows/fact_rows.h"
#include "node/http/html/page_facts.h"
#include "store/core/record/entry.h"
#include "store/model/description/origin.h"

static constexpr uint64_t NOW_MS = 1767225600000; /* the start of 2026 */
static constexpr uint64_t DAY_MS = 86400000;

static const struct fc_code *scheme(const char *code)
{
    const struct fc_code *found = fc_code_find(FC_CODES_SCHEME, fc_span_str(code));
    assert_non_null(found);
    return found;
}

static struct fc_attestation attestation(enum fc_attestation_kind kind, const char *code)
{
    return (struct fc_attestation){.kind = kind,
                                   .scheme = scheme(code),
                                   .issuer = "did:web:house.example",
                                   .issuer_name = "House",
                                   .key = "urn:l"};
}

static struct fc_desc_certificate claim(const char *code)
{
    return (struct fc_desc_certificate){.name = {.iri = "https://a.example/c"},
                                        .scheme = scheme(code),
                                        .first_day = INT32_MIN,
                                        .last_day = INT32_MAX};
}

static struct fc_fact_rows rows_of(const struct fc_description *about, bool for_card)
{
    const struct fc_row_reader reader = {fc_words_choose("en"), "en-GB", NOW_MS};
    struct fc_fact_rows rows;
    const enum fc_row_scope scope = for_card ? FC_ROWS_CARD : FC_ROWS_ALL;
    assert_int_equal(fc_fact_rows_of_entry(about, &reader, scope, &rows), FC_OK);
    return rows;
}

static void print_card(const struct fc_fact_rows *rows, FILE *out)
{
    struct fc_buf text = {};
    struct fc_json_value *hit;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_fact_rows_json(json, rows);
    assert_int_equal(fc_json_write(json, &text), FC_OK);
    assert_int_equal(fc_json_parse(fc_buf_span(&text), &hit, nullptr), FC_OK);
    fc_search_card_print(out, fc_json_get(hit, "rows"));
    fc_json_free(hit);
    fc_json_destroy(json);
    fc_buf_finish(&text);
}

/* Compares what the command line prints: all the rows, or the card's line. */
static void assert_printed(const struct fc_description *about, bool for_card, const char *wanted)
{
    char *text = nullptr;
    size_t len = 0;
    struct fc_fact_rows rows = rows_of(about, for_card);
    FILE *out = open_memstream(&text, &len);
    assert_non_null(out);
    if (for_card)
        print_card(&rows, out);
    else
        fc_fact_rows_print(&rows, out);
    assert_int_equal(fclose(out), 0);
    assert_string_equal(text, wanted);
    free(text);
    fc_fact_rows_finish(&rows);
}

static void standings_are_told_apart(void **state)
{
    struct fc_attestation all[] = {attestation(FC_ATTESTATION_LABEL, "gaia-x-l2"),
                                   attestation(FC_ATTESTATION_REGISTER, "hds"),
                                   attestation(FC_ATTESTATION_PROVIDER, "c5")};
    const struct fc_desc_certificate claims[] = {claim("hds"), claim("c5")};
    const struct fc_provenance own = {.origin = FC_OFFER_OWN};
    const struct fc_description about = {
        .provenance = &own, .attestations = {all, 3}, .certificates = {claims, 2}};
    (void)state;
    all[0].list_ms = NOW_MS - DAY_MS;
    all[1].problem = FC_PROBLEM_WITHDRAWN;
    all[1].until_ms = NOW_MS + DAY_MS;
    assert_printed(
        &about, false,
        "certificates  Attested | Gaia-X Label Level 2 | Issuer: House · status list of 31 "
        "December 2025 | urn:l\n"
        "              Ended | HDS | Withdrawn from the register. | Issuer: House | urn:l\n"
        "              Claimed | HDS | Withdrawn by House\n"
        "              Claimed | BSI C5\n"
        "              Claimed: Stated by the provider. The catalogue has not checked this.\n"
        "of provider   Attested for the provider | BSI C5 | Issuer: House | urn:l\n");
    assert_printed(&about, true,
                   "  Attested: Gaia-X Label Level 2 | Ended: HDS (Withdrawn from the register.) | "
                   "Stated by the provider: HDS (Withdrawn by House) | "
                   "Stated by the provider: BSI C5 | Attested for the provider: BSI C5\n");
}

static void a_claim_is_hidden_only_if_all_of_it_is_attested(void **state)
{
    const struct fc_attestation all[] = {attestation(FC_ATTESTATION_REGISTER, "iso-27001:2022"),
                                         attestation(FC_ATTESTATION_REGISTER, "ens")};
    const struct fc_desc_certificate claims[] = {claim("iso-27001"), claim("ens"),
                                                 claim("ens:high")};
    const struct fc_description about = {.attestations = {all, 2}, .certificates = {claims, 3}};
    (void)state;
    assert_printed(&about, true,
                   "  Attested: ISO/IEC 27001:2022 | Attested: ENS | Claimed: ENS High\n");
}

static void a_register_row_ends_after_its_last_day(void **state)
{
    struct fc_attestation row = attestation(FC_ATTESTATION_REGISTER, "hds");
    const struct fc_description about = {.attestations = {&row, 1}};
    (void)state;
    row.service = "Vault";
    row.scope = "Paris";
    row.edited = true;
    row.until_ms = NOW_MS + DAY_MS;
    assert_printed(&about, false,
                   "certificates  Attested | HDS – Vault | Offer edited since it was listed | "
                   "Issuer: House · until 1 January 2026 · scope: Paris | urn:l\n");
    assert_printed(&about, true, "  Attested: HDS – Vault (Offer edited since it was listed)\n");
    row.until_ms = NOW_MS;
    assert_printed(&about, true, "  Ended: HDS – Vault (Expired on 31 December 2025.)\n");
    row.until_ms = 0;
    row.from_ms = NOW_MS + DAY_MS;
    assert_printed(&about, true, "");
    assert_printed(&about, false,
                   "certificates  Not valid yet | HDS – Vault | Not valid until 2 January 2026. | "
                   "Issuer: House · scope: Paris | urn:l\n");
}

static void cards_omit_repeated_and_renewed_labels(void **state)
{
    static const char *const codes[] = {"hds", "hds", "hds", "c5", "ens", "eucs", "tisax", "emas"};
    struct fc_attestation all[8];
    const struct fc_description about = {.attestations = {all, 8}};
    (void)state;
    for (size_t i = 0; i < 8; i++)
        all[i] = attestation(FC_ATTESTATION_LABEL, codes[i]);
    all[1].key = "urn:another-carrier";
    all[2].until_ms = NOW_MS;
    assert_printed(&about, true,
                   "  Attested: HDS | Attested: BSI C5 | Attested: ENS | Attested: EUCS +2\n");
}

static void every_problem_has_a_reason_and_never_counts(void **state)
{
    struct fc_attestation label = attestation(FC_ATTESTATION_LABEL, "gaia-x-l3");
    const struct fc_description about = {.attestations = {&label, 1}};
    (void)state;
    for (unsigned problem = 1; problem < FC_ATTESTATION_PROBLEMS; problem++) {
        label.problem = (enum fc_attestation_problem)problem;
        const bool ended = fc_attestation_state(&label, NOW_MS) == FC_ATTESTATION_ENDED;
        struct fc_fact_rows rows = rows_of(&about, false);
        assert_int_equal(rows.count, 1);
        assert_string_equal(rows.list[0].name, ended ? "labels" : "not_counted");
        assert_int_equal(rows.list[0].items[0].standing, ended ? FC_ROW_ENDED : FC_ROW_INVALID);
        assert_non_null(rows.list[0].items[0].warning);
        assert_int_equal(rows.list[0].card_item_count, ended);
        fc_fact_rows_finish(&rows);
    }
    label = (struct fc_attestation){.problem = FC_PROBLEM_COPY, .key = "urn:l"};
    assert_printed(&about, false,
                   "not counted   Not attested | This entry is a copy of another provider's offer, "
                   "and is not attested. | urn:l\n");
}

static void the_words_of_a_register_stay_text(void **state)
{
    struct fc_attestation row = attestation(FC_ATTESTATION_REGISTER, "hds");
    struct fc_html_page page = {.words = fc_words_choose("en"), .root = "/below"};
    (void)state;
    row.service = row.scope = row.issuer_name = "<img>";
    struct fc_fact_rows rows = rows_of(&(struct fc_description){.attestations = {&row, 1}}, false);
    const struct fc_fact_row *labels = fc_fact_row_named(&rows, "labels");
    fc_page_fact(&page, labels);
    fc_page_certificate(&page, &labels->card_items[0]);
    assert_false(fc_span_contains(fc_buf_span(&page.main), "<img>"));
    assert_true(fc_span_contains(fc_buf_span(&page.main), "scope: &lt;img&gt;"));
    assert_true(fc_span_contains(fc_buf_span(&page.main), "href=\"/below/entry/0000"));
    fc_page_finish(&page);
    fc_fact_rows_finish(&rows);
}

static void linked_entries_lead_to_their_pages(void **state)
{
    const char *const linked = "urn:address", *const missing = "https://a.example/site";
    const struct fc_description about = {
        .assembled_from = {&linked, 1}, .unresolved = {&missing, 1}, .links_cut = true};
    const struct fc_row_reader reader = {fc_words_choose("en"), "en", NOW_MS};
    const struct fc_hash participant = {{0xab}}, key_hash = fc_key_hash(fc_span_str(linked));
    struct fc_fact_rows rows;
    (void)state;
    assert_printed(&about, false,
                   "linked        urn:address\n"
                   "unresolved    Some links were not followed, because a limit was reached.\n"
                   "              https://a.example/site\n");
    assert_int_equal(fc_fact_rows_in_feed(&about, &participant, &reader, &rows), FC_OK);
    const struct fc_span path = fc_span_str(rows.list[0].items[0].href);
    assert_true(fc_span_contains(path, "/entry/ab00"));
    assert_true(fc_span_contains(path, fc_hex_of(&key_hash)));
    fc_fact_rows_finish(&rows);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(standings_are_told_apart),
        cmocka_unit_test(a_claim_is_hidden_only_if_all_of_it_is_attested),
        cmocka_unit_test(a_register_row_ends_after_its_last_day),
        cmocka_unit_test(cards_omit_repeated_and_renewed_labels),
        cmocka_unit_test(every_problem_has_a_reason_and_never_counts),
        cmocka_unit_test(the_words_of_a_register_stay_text),
        cmocka_unit_test(linked_entries_lead_to_their_pages),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
