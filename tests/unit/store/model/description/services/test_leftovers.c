/* What was not understood never helps an offer. Each row adds members to a service that is German
 * throughout, and gives the filters that it then passes and the statements that are listed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "store/model/description/buyer_filters.h"
#include "store/model/description/document.h"
#include "store/model/description/walk.h"
#include "store/util/append.h"

#define HOSTING  "hosting-only:EU "
#define LAW      "jurisdiction-only:EU "
#define CURRENT  "lifecycle:current"
#define WITH_US  "hosting-only:DE,US jurisdiction-only:DE,US " CURRENT
#define IN(code) "'location':{'countryCode':'" code "'}"
#define SEAT(code)                                                                                 \
    "'legalAddress':{'countryCode':'" code "'},'headquartersAddress':{'countryCode':'" code "'}"
#define GERMAN_PROVIDER "'providedBy':{'name':'Wolke'," SEAT("DE") "}"

struct row {
    const char *members; /* JSON with ' for " */
    const char *filters;
    const char *unread; /* "FACT PATH=TEXT;" for each */
};

static void describe(const char *members, struct fc_buf *filters, struct fc_buf *unread)
{
    static constexpr uint64_t new_year_2027_ms = 1798761600000;
    struct fc_buf json = {};
    struct fc_document document;
    fc_buf_format(&json,
                  "{'@id':'urn:x','@type':'ServiceOffering','hostedOn':{" IN("DE") "},%s,%s}",
                  GERMAN_PROVIDER, members);
    for (size_t i = 0; i < json.len; i++)
        if (json.data[i] == '\'')
            json.data[i] = '"';
    assert_int_equal(fc_document_describe(fc_buf_span(&json), &document, nullptr), FC_OK);
    fc_desc_buyer_filters(&document.about, FC_STATUS_ACTIVE, new_year_2027_ms, filters);
    for (uint32_t i = 0; i < document.about.not_understood.count; i++) {
        const struct fc_desc_unread *item = &document.about.not_understood.items[i];
        fc_buf_format(unread, "%s %s=%s;", fc_unread_fact_name(item->fact), item->path, item->text);
    }
    fc_buf_append(filters, "", 1);
    fc_buf_append(unread, "", 1);
    fc_document_finish(&document);
    fc_buf_finish(&json);
}

static void check_rows(const struct row *rows)
{
    unsigned wrong = 0;
    for (; rows->members; rows++) {
        struct fc_buf filters = {}, unread = {};
        describe(rows->members, &filters, &unread);
        if (strcmp((const char *)filters.data, rows->filters) != 0 ||
            (rows->unread && strcmp((const char *)unread.data, rows->unread) != 0)) {
            print_error("%.200s\n    passes %s\n    unread %.200s\n", rows->members, filters.data,
                        unread.data);
            wrong++;
        }
        fc_buf_finish(&filters);
        fc_buf_finish(&unread);
    }
    assert_int_equal(wrong, 0);
}

static void a_leftover_country_must_lie_in_the_set(void **state)
{
    (void)state;
    check_rows((const struct row[]){
        {"'x':'United States'", WITH_US, "hosting x=United States;jurisdiction x=United States;"},
        {"'failover':{" IN("US") "}", WITH_US, nullptr},
        {"'backupRegion':'US'", WITH_US, nullptr},
        {"'additionalProperty':{'name':'Backup site','value':'US'}", WITH_US, nullptr},
        {"'failover':{" IN("DE") "}", HOSTING LAW CURRENT, ""},
        {"'failover':{" IN("FR") "}", HOSTING LAW CURRENT, nullptr},
        {"'backupRegion':'Atlantis'", CURRENT,
         "hosting backupRegion=Atlantis;jurisdiction backupRegion=Atlantis;"},
        {"'backupRegion':'Europe'", CURRENT, nullptr},
        {"'partner':{'@type':'LegalPerson'," SEAT("US") "}",
         HOSTING "jurisdiction-only:DE,US " CURRENT, nullptr},
        {0}});
}

static void some_countries_and_codes_are_harmless(void **state)
{
    (void)state;
    check_rows((const struct row[]){
        {"'contactPoint':{'address':{'addressCountry':'US'}}", HOSTING LAW CURRENT, ""},
        {"'areaServed':'United States'", HOSTING LAW CURRENT, ""},
        {"'manufacturer':{'name':'Chip'," SEAT("US") "}", HOSTING LAW CURRENT, ""},
        {"'size':{'value':5,'unit':'GB'},'encrypted':'NO'", HOSTING LAW CURRENT, ""},
        {"'multiRegion':true,'backupRegion':'none'", HOSTING LAW CURRENT, ""},
        {0}});
}

static void dependencies_and_owners_count(void **state)
{
    (void)state;
    check_rows((const struct row[]){
        {"'dependsOn':{'hostedOn':{" IN("FR") "},'providedBy':{'name':'B'," SEAT("FR") "}}",
         HOSTING LAW CURRENT, ""},
        {"'dependsOn':{'hostedOn':{" IN("DE") "},'providedBy':{'name':'B'," SEAT("US") "}}",
         HOSTING "jurisdiction-only:DE,US " CURRENT, ""},
        {"'dependsOn':{'hostedOn':{" IN("US") "}," GERMAN_PROVIDER "}", WITH_US, ""},
        {"'dependsOn':{'@id':'https://elsewhere.example/service'}", CURRENT, nullptr},
        {"'aggregationOfResources':{" IN("DE") ",'ownedBy':{'name':'B'," SEAT("US") "}}",
         HOSTING "jurisdiction-only:DE,US " CURRENT, ""},
        {"'productOfferingRelationship':{'id':'urn:y','relationshipType':'requires'}", CURRENT,
         nullptr},
        {"'productOfferingRelationship':{'id':'urn:y','relationshipType':'substitution'}",
         HOSTING LAW CURRENT, ""},
        {"'bundledProductOffering':{'id':'urn:y'}", CURRENT, nullptr},
        {"'hasPolicy':{'governingLawCountries':'US'}", HOSTING "jurisdiction-only:DE,US " CURRENT,
         ""},
        {"'x':{'y':{'governingLawCountries':'US'}}", HOSTING "jurisdiction-only:DE,US " CURRENT,
         ""},
        {0}});
}

#define CERTIFICATE(more) "'hasCertification':{'name':'ISO 27001'" more "}"
#define CERTIFIED         HOSTING LAW "certified:iso-27001 " CURRENT

static void only_a_good_status_is_current(void **state)
{
    (void)state;
    check_rows((const struct row[]){
        {CERTIFICATE(""), CERTIFIED, ""},
        {CERTIFICATE(",'certificationStatus':'CertificationActive'"), CERTIFIED, ""},
        {CERTIFICATE(",'certificationStatus':'pending'"), HOSTING LAW CURRENT, ""},
        {CERTIFICATE(",'status':'rejected'"), HOSTING LAW CURRENT, ""},
        {CERTIFICATE(",'certificationStatus':'blorp'"), HOSTING LAW CURRENT,
         "certificate hasCertification/certificationStatus=blorp;"},
        {CERTIFICATE(",'certificationStatus':'https://schema.org/CertificationActive'"), CERTIFIED,
         ""},
        {CERTIFICATE(",'validUntil':'2030-01-01'"), CERTIFIED, ""},
        {CERTIFICATE(",'validUntil':'last spring'"), HOSTING LAW CURRENT,
         "certificate hasCertification/validUntil=last spring;"},
        {CERTIFICATE(",'expiryDate':'2020-01-01'"), HOSTING LAW CURRENT,
         "certificate hasCertification/expiryDate=2020-01-01;"},
        {"'hasCertification':'ISO 27001 ✗'", HOSTING LAW CURRENT,
         "certificate hasCertification=ISO 27001 ✗;"},
        {"'lifecycleStatus':'Launched'", HOSTING LAW CURRENT, ""},
        {"'lifecycleStatus':'In design'", HOSTING LAW "lifecycle:unavailable", ""},
        {"'lifecycleStatus':'Launched','isSellable':false", HOSTING LAW "lifecycle:unavailable",
         ""},
        {"'lifecycleStatus':'Retired'", HOSTING LAW "lifecycle:retired", ""},
        {"'lifecycleStatus':'blorp'", HOSTING LAW "lifecycle:unknown",
         "lifecycle lifecycleStatus=blorp;"},
        {0}});
}

static void statements_that_lie_too_deep_are_unknown(void **state)
{
    struct fc_buf members = {};
    (void)state;
    for (int i = 0; i <= FC_WALK_DEPTH_MAX; i++)
        fc_buf_format(&members, "'x':{");
    fc_buf_format(&members, "'y':1");
    for (int i = 0; i <= FC_WALK_DEPTH_MAX; i++)
        fc_buf_format(&members, "}");
    fc_buf_append(&members, "", 1);
    check_rows((const struct row[]){{(const char *)members.data, CURRENT, nullptr}, {0}});
    fc_buf_finish(&members);
}

static void a_country_counts_although_the_list_is_full(void **state)
{
    struct fc_buf members = {};
    (void)state;
    for (int i = 0; i < FC_UNREAD_LISTED_MAX; i++)
        fc_buf_format(&members, "'a%d':'France',", i);
    fc_buf_format(&members, "'z':'United States'");
    fc_buf_append(&members, "", 1);
    check_rows(
        (const struct row[]){{(const char *)members.data,
                              "hosting-only:DE,FR,US jurisdiction-only:DE,FR,US " CURRENT, nullptr},
                             {0}});
    fc_buf_finish(&members);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_leftover_country_must_lie_in_the_set),
        cmocka_unit_test(some_countries_and_codes_are_harmless),
        cmocka_unit_test(dependencies_and_owners_count),
        cmocka_unit_test(only_a_good_status_is_current),
        cmocka_unit_test(statements_that_lie_too_deep_are_unknown),
        cmocka_unit_test(a_country_counts_although_the_list_is_full),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
