/* The names of certificates as they are issued, and the filters that find them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "store/model/codes/schemes.h"

static const char *code_of(const struct fc_code *code)
{
    return code ? code->code : "";
}

static void a_name_gives_a_claim_and_never_a_wider_query(void **state)
{
    static const struct {
        const char *name, *claim;
        bool is_exact;
    } rows[] = {
        {"BSI C5:2020 Type 2", "c5:2020:type-2", true},
        {"C5:2020 Typ 2", "c5:2020:type-2", true},
        {"BSI C5 Type II", "c5:type-2", true},
        {"BSI-C5-Testat Typ 2", "c5:type-2", true},
        {"c5:2020:type-1", "c5:2020:type-1", true},
        {"DIN EN ISO/IEC 27001:2024-01", "iso-27001", false},
        {"ISO/IEC 27001:2022/Amd 1:2024", "iso-27001:2022", false},
        {"NEN-EN-ISO/IEC 27001:2023", "iso-27001", false},
        {"ISO/CEI 27001:2022", "iso-27001:2022", true},
        {"PN-EN ISO/IEC 27001:2023-08", "iso-27001", false},
        {"ISAE 3402 Typ 2", "isae-3402:type-2", true},
        {"PCI DSS Level 1 Service Provider", "pci-dss:level-1", true},
        {"FedRAMP High", "fedramp:high", true},
        {"ACN QC4", "acn:qc4", true},
        {"EU Cloud CoC Level 3", "eu-cloud-coc:level-3", true},
        {"SEAL-3", "seal:level-3", true},
        {"ENS categoría alta", "ens:high", true},
        {"SecNumCloud 4", "secnumcloud", false},
        {"FedRAMP Level 4", "fedramp", false},
        {"FedRAMP Low High", "fedramp", false},
        {"ISO 27001 in progress", "", false},
        {"BSI C5:2020 Type 2 planned", "", false},
        {"ISO 27001 ✗", "", false},
        {"ISO 27001?", "", false},
        {"ISO 27001 (31.12.2022)", "", false},
        {"ISO 27001 2020-12-31", "", false},
        {"Harbour Seal", "", false},
        {"Type 2", "", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct fc_span name = fc_span_str(rows[i].name);
        const char *claim = code_of(fc_code_find(FC_CODES_SCHEME, name));
        const char *query = code_of(fc_scheme_find_exact(name));
        if (strcmp(claim, rows[i].claim) != 0 || strcmp(query, rows[i].is_exact ? claim : "") != 0)
            fail_msg("%s claims \"%s\" and asks for \"%s\"", rows[i].name, claim, query);
    }
}

static void a_level_matches_only_itself_and_its_family(void **state)
{
    static const struct {
        const char *held, *wanted;
        bool matches;
    } rows[] = {
        {"c5:2020:type-2", "c5", true},           {"c5:2020:type-2", "c5:2020", true},
        {"c5:2020:type-2", "c5:type-2", true},    {"c5:2020:type-2", "c5:type-1", false},
        {"c5:2020:type-2", "c5:2016", false},     {"c5:type-2", "c5:2020:type-2", false},
        {"fedramp", "fedramp:high", false},       {"fedramp:high", "fedramp:low", false},
        {"isae-3402:type-2", "c5:type-2", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct fc_code *held = fc_scheme_find_exact(fc_span_str(rows[i].held));
        const struct fc_code *wanted = fc_scheme_find_exact(fc_span_str(rows[i].wanted));
        if (!held || !wanted || fc_scheme_satisfies(held, wanted) != rows[i].matches)
            fail_msg("%s against %s", rows[i].held, rows[i].wanted);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_name_gives_a_claim_and_never_a_wider_query),
        cmocka_unit_test(a_level_matches_only_itself_and_its_family),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
