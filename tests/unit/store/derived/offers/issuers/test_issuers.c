/* The section "issuers": its encoding, key fingerprints, and permitted schemes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/derived/offers/issuers/issuers.h"
#include "store/util/append.h"

/* RFC 8037, appendix A.3. In these texts, ' stands for ". */
#define X           "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"
#define JWK         "{'crv':'Ed25519','kty':'OKP','x':'" X "'}"
#define FINGERPRINT "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k"
#define DIGITS      "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
#define KEYS        "'keys':['" FINGERPRINT "']"
#define SCHEMES     "'schemes':['hds']"
#define HOUSE       "'name':'House','id':'did:web:a.example'"
#define REGISTER    "'name':'Register','participant':'" DIGITS "'"
#define BEFORE      "{'version':1,'issuers':["
#define AFTER       "],'keys':{'" FINGERPRINT "':" JWK "}}"
#define ONE(issuer) BEFORE "{" issuer "}" AFTER

static struct fc_buf json_of(const char *text)
{
    struct fc_buf json = {};
    for (; *text; text++)
        fc_buf_append(&json, *text == '\'' ? "\"" : text, 1);
    return json;
}

static enum fc_err parse(const char *text, struct fc_issuers *out, struct fc_error *fault)
{
    struct fc_buf json = json_of(text);
    const enum fc_err err = fc_issuers_parse(fc_buf_span(&json), out, fault);
    fc_buf_finish(&json);
    return err;
}

static enum fc_err fingerprint_of(const char *text, char out[FC_KEY_FINGERPRINT_BYTES])
{
    struct fc_arena arena = {};
    struct fc_buf json = json_of(text);
    const struct fc_json_view *jwk = nullptr;
    assert_int_equal(fc_json_view_load(&arena, fc_buf_span(&json), true, &jwk, nullptr), FC_OK);
    const enum fc_err err = fc_issuer_key_fingerprint(jwk, out);
    fc_arena_finish(&arena);
    fc_buf_finish(&json);
    return err;
}

static void fingerprints_are_jwk_thumbprints(void **state)
{
    (void)state;
    static const char rfc_7638[] =
        "{'kty':'RSA','n':'0vx7agoebGcQSuuPiLJXZptN9nndrQmbXEps2aiAFbWhM78LhWx4cbbfAAtVT86zwu1RK7aP"
        "FFxuhDR1L6tSoc_BJECPebWKRXjBZCiFV4n3oknjhMstn64tZ_2W-5JsGY4Hc5n9yBXArwl93lqt7_RN5w6Cf0h4Qy"
        "Q5v-65YGjQR0_FDW2QvzqY368QQMicAtaSqzs8KJZgnYb9c7d0zgdAZHzu6qMQvRL5hajrn1n91CbOpbISD08qNLyr"
        "dkt-bFTWhAI4vMQFh6WeZu0fM4lFd2NcRwr3XPksINHaQ-G_xBniIqbw0Ls1jF44-csFCur-kEgU8awapJzKnqDKgw"
        "','e':'AQAB','alg':'RS256','kid':'2011-04-29'}";
    char text[FC_KEY_FINGERPRINT_BYTES];
    assert_int_equal(fingerprint_of(rfc_7638, text), FC_OK);
    assert_string_equal(text, "NzbLsXh8uDCcd-6MNwXF4W_7noWXFZAfHkxZsRGC9Xs");
    assert_int_equal(fingerprint_of(JWK, text), FC_OK);
    assert_string_equal(text, FINGERPRINT);
    assert_int_equal(fingerprint_of("{'kty':'OKP','crv':'Ed25519','x':'a','d':'b'}", text),
                     FC_E_FORMAT);
    assert_int_equal(fingerprint_of("{'kty':'EC','crv':'P-256','x':'a'}", text), FC_E_FORMAT);
    assert_int_equal(fingerprint_of("{'kty':'oct','k':'a'}", text), FC_E_FORMAT);
    assert_int_equal(fingerprint_of("{'x':'a'}", text), FC_E_FORMAT);
}

static void a_section_is_written_as_it_was_read(void **state)
{
    (void)state;
#define SUMMARY                                                                                    \
    BEFORE "\n{" HOUSE ",'schemes':['gaia-x-l1','future']," KEYS "},\n{" REGISTER "," SCHEMES      \
           "},\n{'name':'A \\'twin\\'','id':'did:web:b.example'," SCHEMES "," KEYS "}\n],\n"
    static const char text[] = SUMMARY "'keys':{\n'" FINGERPRINT "':" JWK "\n}}\n";
    struct fc_issuers issuers;
    struct fc_buf expected = json_of(text), written = {};
    assert_int_equal(parse(text, &issuers, nullptr), FC_OK);
    assert_int_equal(issuers.state, FC_ISSUERS_READY);
    assert_int_equal(issuers.count, 3);
    assert_ptr_equal(fc_issuers_find(&issuers, DIGITS), &issuers.items[1]);
    assert_null(fc_issuers_find(&issuers, "did:web:c.example"));
    assert_true(issuers.items[1].is_participant);
    assert_int_equal(issuers.items[1].participant.b[1], 0x11);
    assert_int_equal(fc_issuers_write(issuers.items, issuers.count, &written), strlen(SUMMARY));
    assert_true(fc_span_eq(fc_buf_span(&written), fc_buf_span(&expected)));
    fc_issuers_finish(&issuers);

    fc_buf_clear(&written);
    fc_issuers_write(nullptr, 0, &written);
    assert_int_equal(fc_issuers_parse(fc_buf_span(&written), &issuers, nullptr), FC_OK);
    assert_int_equal(issuers.count, 0);
    fc_issuers_finish(&issuers);
    fc_buf_finish(&written);
    fc_buf_finish(&expected);
}

static void assert_refused(const char *text, const char *reason)
{
    struct fc_issuers issuers;
    struct fc_error fault = {};
    if (parse(text, &issuers, &fault) != FC_E_FORMAT || !strstr(fault.text, reason))
        fail_msg("\"%s\" instead of \"%s\" for %.300s", fault.text, reason, text);
    assert_int_equal(issuers.state, FC_ISSUERS_MALFORMED);
    assert_int_equal(issuers.count, 0);
    fc_issuers_finish(&issuers);
}

static void a_malformed_section_names_no_issuer(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"", ""},
        {"{'version':1,'issuers':[],'issuers':[]}", ""},
        {ONE("'name':'A\\u0000B','participant':'" DIGITS "'," SCHEMES), ""},
        {"[]", "version"},
        {"{'issuers':[]}", "version"},
        {"{'version':2,'issuers':[]}", "version"},
        {"{'version':'1','issuers':[]}", "version"},
        {"{'version':1,'issuers':[],'until':1}", "unknown member \"until\""},
        {"{'version':1}", "must list"},
        {"{'version':1,'issuers':{}}", "must list"},
        {BEFORE "'text'" AFTER, "name"},
        {ONE("'participant':'" DIGITS "'," SCHEMES), "name"},
        {ONE("'name':'','participant':'" DIGITS "'," SCHEMES), "name"},
        {ONE(REGISTER "," SCHEMES ",'until':1"), "unknown member \"until\""},
        {ONE("'name':'A'," SCHEMES), "either a DID"},
        {ONE("'name':'A','id':'https://a.example'," SCHEMES "," KEYS), "either a DID"},
        {ONE(REGISTER ",'id':'did:web:a.example'," SCHEMES), "either a DID"},
        {ONE(REGISTER "," SCHEMES "," KEYS), "either a DID"},
        {ONE("'name':'A','participant':'0011'," SCHEMES), "either a DID"},
        {ONE("'name':'A','participant':'00112233445566778899AABBCCDDEEFF"
             "00112233445566778899AABBCCDDEEFF'," SCHEMES),
         "either a DID"},
        {BEFORE "{" REGISTER "," SCHEMES "},{" REGISTER "," SCHEMES "}" AFTER, "2 is listed twice"},
        {ONE(REGISTER), "schemes"},
        {ONE(REGISTER ",'schemes':[]"), "schemes"},
        {ONE(REGISTER ",'schemes':'hds'"), "schemes"},
        {ONE(REGISTER ",'schemes':[1]"), "schemes"},
        {ONE(HOUSE "," SCHEMES), "fingerprint"},
        {ONE(HOUSE "," SCHEMES ",'keys':[]"), "fingerprint"},
        {ONE(HOUSE "," SCHEMES ",'keys':[1]"), "fingerprint"},
        {ONE(HOUSE "," SCHEMES ",'keys':['absent']"), "fingerprint"},
        {ONE(HOUSE "," SCHEMES ",'keys':['" FINGERPRINT "','" FINGERPRINT "']"), "fingerprint"},
        {BEFORE "{" HOUSE "," SCHEMES "," KEYS "}]}", "fingerprint"},
        {BEFORE "{" HOUSE "," SCHEMES "," KEYS "}],'keys':{'" FINGERPRINT
                "':{'crv':'Ed25519','kty':'OKP','x':'another'}}}",
         "fingerprint"},
        {BEFORE "{" HOUSE "," SCHEMES "," KEYS "}],'keys':{'" FINGERPRINT
                "':{'crv':'Ed25519','kty':'OKP','x':'" X "','d':'secret'}}}",
         "fingerprint"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_refused(cases[i][0], cases[i][1]);
}

static void long_name(struct fc_buf *out, unsigned bytes)
{
    fc_buf_format(out, ONE("'name':'%0*d','participant':'" DIGITS "'," SCHEMES), (int)bytes, 0);
}

static void long_id(struct fc_buf *out, unsigned bytes)
{
    fc_buf_format(out, ONE("'name':'A','id':'did:%0*d'," SCHEMES "," KEYS), (int)bytes - 4, 0);
}

static void many_issuers(struct fc_buf *out, unsigned count)
{
    fc_buf_text(out, BEFORE);
    for (unsigned i = 0; i < count; i++)
        fc_buf_format(out, "%s{'name':'A','participant':'%064u'," SCHEMES "}", i ? "," : "", i);
    fc_buf_text(out, AFTER);
}

static void many_schemes(struct fc_buf *out, unsigned count)
{
    fc_buf_text(out, BEFORE "{" REGISTER ",'schemes':[");
    for (unsigned i = 0; i < count; i++)
        fc_buf_format(out, "%s'%u'", i ? "," : "", i);
    fc_buf_text(out, "]}" AFTER);
}

static void many_keys(struct fc_buf *out, unsigned count)
{
    struct fc_buf keys = {};
    fc_buf_text(out, BEFORE "{" HOUSE "," SCHEMES ",'keys':[");
    for (unsigned i = 0; i < count; i++) {
        char jwk[64], fingerprint[FC_KEY_FINGERPRINT_BYTES];
        (void)snprintf(jwk, sizeof jwk, "{'kty':'OKP','crv':'Ed25519','x':'%u'}", i);
        assert_int_equal(fingerprint_of(jwk, fingerprint), FC_OK);
        fc_buf_format(out, "%s'%s'", i ? "," : "", fingerprint);
        fc_buf_format(&keys, "%s'%s':%s", i ? "," : "", fingerprint, jwk);
    }
    fc_buf_format(out, "]}],'keys':{%.*s}}", (int)keys.len, (const char *)keys.data);
    fc_buf_finish(&keys);
}

static void assert_limit(void (*write)(struct fc_buf *, unsigned), unsigned max, const char *reason)
{
    struct fc_buf text = {};
    struct fc_issuers issuers;
    write(&text, max);
    fc_buf_append(&text, "", 1);
    assert_int_equal(parse((const char *)text.data, &issuers, nullptr), FC_OK);
    fc_issuers_finish(&issuers);
    fc_buf_clear(&text);
    write(&text, max + 1);
    fc_buf_append(&text, "", 1);
    assert_refused((const char *)text.data, reason);
    fc_buf_finish(&text);
}

static void limits_are_exact(void **state)
{
    (void)state;
    assert_limit(long_name, FC_ISSUER_NAME_BYTES_MAX, "name");
    assert_limit(long_id, FC_ISSUER_ID_BYTES_MAX, "either a DID");
    assert_limit(many_issuers, FC_ISSUERS_MAX, "must list");
    assert_limit(many_schemes, FC_ISSUER_SCHEMES_MAX, "schemes");
    assert_limit(many_keys, FC_ISSUER_KEYS_MAX, "fingerprint");
}

static bool permits(const char *permitted, const char *code)
{
    const struct fc_issuer issuer = {.schemes = {permitted}, .scheme_count = 1};
    const struct fc_code *scheme = fc_code_find(FC_CODES_SCHEME, fc_span_str(code));
    assert_non_null(scheme);
    return fc_issuer_may_attest(&issuer, scheme);
}

static void a_family_permits_its_members_only(void **state)
{
    (void)state;
    assert_true(permits("iso-27001", "iso-27001"));
    assert_true(permits("iso-27001", "iso-27001:2022"));
    assert_true(permits("gaia-x", "gaia-x-l3"));
    assert_false(permits("iso-27001:2022", "iso-27001"));
    assert_false(permits("iso-27001:2022", "iso-27001:2013"));
    assert_false(permits("gaia-x-l1", "gaia-x-l3"));
    assert_false(permits("gaia-x-l3", "gaia-x-l1"));
    assert_false(permits("iso-27001", "iso-27017"));
    assert_false(
        fc_issuer_may_attest(&(struct fc_issuer){.schemes = {"hds"}, .scheme_count = 1}, nullptr));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(fingerprints_are_jwk_thumbprints),
        cmocka_unit_test(a_section_is_written_as_it_was_read),
        cmocka_unit_test(a_malformed_section_names_no_issuer),
        cmocka_unit_test(limits_are_exact),
        cmocka_unit_test(a_family_permits_its_members_only),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
