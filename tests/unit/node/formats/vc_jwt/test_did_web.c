/* Which DIDs the URL of a certificate speaks for: nobody on a host of many may speak for others. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "node/formats/vc_jwt/did_choice.h"
#include "store/util/limits.h"

struct pair {
    const char *did, *url;
};

static void expect(const struct pair *pairs, size_t count, bool vouched)
{
    for (size_t i = 0; i < count; i++)
        if (fc_did_is_vouched(pairs[i].did, fc_span_str(pairs[i].url)) != vouched)
            fail_msg("%s by %s", pairs[i].did, pairs[i].url);
}
#define EXPECT(pairs, vouched) expect(pairs, sizeof(pairs) / sizeof(pairs)[0], vouched)

static void test_a_host_speaks_for_the_dids_on_it(void **state)
{
    static const struct pair yes[] = {
        {"did:web:pages.example", "https://pages.example"},
        {"did:web:pages.example", "https://pages.example/"},
        {"did:web:pages.example:alice", "https://pages.example/"},
        {"did:web:pages.example:unit:1", "HTTPS://Pages.Example"},
        {"did:web:Pages.example", "https://pages.example"},
        {"did:web:pages.example", "https://pages.example:443/"},
        {"did:web:pages.example%3A443", "https://pages.example"},
        {"did:web:pages.example%3A8443:alice", "https://pages.example:8443"},
        {"did:web:pages.example%3a8443", "https://pages.example:8443/"},
        {"did:web:xn--bcher-kva.example", "https://XN--bcher-kva.example"},
        {"did:web:did-server", "https://did-server/"},
    };
    static const struct pair no[] = {
        {"did:web:pages.example", "http://pages.example"},
        {"did:web:pages.example", "https://pages.example:8443"},
        {"did:web:pages.example%3A8443", "https://pages.example"},
        {"did:web:pages.example", "https://pages.example.evil.example"},
        {"did:web:pages.example", "https://www2.pages.example"},
        {"did:web:shop.pages.example", "https://pages.example"},
        {"did:web:pages.example", "https://evil.example/pages.example"},
        {"did:web:pages.example", "https://pages.example@evil.example"},
        {"did:web:pages.example", "https://bob@pages.example"},
        {"did:web:pages.example", "https://pages.example:pw@evil.example/"},
        {"did:web:pages.example", "https://pages.example\\@evil.example/"},
        {"did:web:pages.example", "https://pages.example."},
        {"did:web:pages.example.", "https://pages.example."},
        {"did:web:pages.example", "https://pages.example:"},
        {"did:web:pages.example", "https://pages.example:0443"},
        {"did:web:pages.example%3A70000", "https://pages.example:70000"},
        {"did:web:pages.example", "https://.pages.example"},
        {"did:web:pages.example", "https://pages..example"},
        {"did:web:xn--bcher-kva.example", "https://b\xc3\xbc"
                                          "cher.example"},
        {"did:web:b%C3%BCcher.example", "https://b\xc3\xbc"
                                        "cher.example"},
        {"did:web:192.0.2.1", "https://192.0.2.1"}, /* the method has none of these */
        {"did:web:%5B2001%3Adb8%3A%3A1%5D", "https://[2001:db8::1]"},
        {"did:web:", "https://"},
        {"did:web:", "https:///"},
        {"did:web::alice", "https:///alice"},
        {"did:web:pages.example", ""},
        {"did:web:pages.example", "pages.example"},
        {"did:web:pages.example", " https://pages.example"},
    };
    (void)state;
    EXPECT(yes, true);
    EXPECT(no, false);
}

static void test_a_path_speaks_for_its_own_did(void **state)
{
    static const struct pair yes[] = {
        {"did:web:pages.example:bob", "https://pages.example/bob"},
        {"did:web:pages.example:bob", "https://pages.example/bob/"},
        {"did:web:pages.example:bob", "https://pages.example/bob/did.json"},
        {"did:web:pages.example:user:bob", "https://pages.example/user/bob"},
        {"did:web:pages.example%3A8443:bob", "https://pages.example:8443/bob"},
        {"did:web:pages.example:%7Ebob", "https://pages.example/~bob"},
        {"did:web:pages.example:b%6Fb", "https://pages.example/bob"},
        {"did:web:pages.example:bob%20b", "https://pages.example/bob%20b/"},
        {"did:web:pages.example:%c3%a9", "https://pages.example/%C3%A9"},
        {"did:web:pages.example", "https://pages.example/.well-known/did.json"},
    };
    static const struct pair no[] = {
        {"did:web:pages.example:alice", "https://pages.example/bob"},
        {"did:web:pages.example", "https://pages.example/bob"},
        {"did:web:pages.example:bob:unit", "https://pages.example/bob"},
        {"did:web:pages.example:bob", "https://pages.example/bob/unit"},
        {"did:web:pages.example:Bob", "https://pages.example/bob"},
        {"did:web:pages.example:bobby", "https://pages.example/bob"},
        {"did:web:pages.example:alice", "https://pages.example/.well-known/did.json"},
        {"did:web:pages.example", "https://pages.example/did.json"},
        {"did:web:pages.example", "https://pages.example/index.html"},
        {"did:web:pages.example:bob", "https://pages.example/bob/index.html"},
        {"did:web:pages.example", "https://pages.example/?user=bob"},
        {"did:web:pages.example", "https://pages.example?user=bob"},
        {"did:web:pages.example", "https://pages.example/#bob"},
        {"did:web:pages.example", "https://pages.example#bob"},
        {"did:web:pages.example:bob", "https://pages.example/bob?page=alice"},
        {"did:web:pages.example:bob", "https://pages.example/alice/../bob"},
        {"did:web:pages.example:..:bob", "https://pages.example/../bob"},
        {"did:web:pages.example:%2e%2e:bob", "https://pages.example/%2E%2e/bob"},
        {"did:web:pages.example:bob", "https://pages.example/./bob"},
        {"did:web:pages.example:bob", "https://pages.example//bob"},
        {"did:web:pages.example:bob", "https://pages.example/bob//"},
        {"did:web:pages.example", "https://pages.example//"},
        {"did:web:pages.example:", "https://pages.example/"},
        {"did:web:pages.example::bob", "https://pages.example/bob"},
        {"did:web:pages.example:a%2Fbob", "https://pages.example/a%2Fbob"},
        {"did:web:pages.example:a%2Fbob", "https://pages.example/a/bob"},
        {"did:web:pages.example:a%5Cbob", "https://pages.example/a%5Cbob"},
        {"did:web:pages.example:%00", "https://pages.example/%00"},
        {"did:web:pages.example:%4", "https://pages.example/%4"},
        {"did:web:pages.example:%zz", "https://pages.example/%zz"},
        {"did:web:pages.example:%40bob", "https://pages.example/@bob"}, /* RFC 3986 section 2.2 */
        {"did:web:pages.example/bob", "https://pages.example/bob"},
    };
    (void)state;
    EXPECT(yes, true);
    EXPECT(no, false);
}

static void test_a_did_speaks_for_itself(void **state)
{
    static const struct pair yes[] = {
        {"did:web:pages.example", "did:web:pages.example"},
        {"did:web:pages.example:bob", "did:web:PAGES.example%3a443:bob"},
        {"did:iota:1", "did:iota:1"},
    };
    static const struct pair no[] = {
        {"did:web:pages.example:bob", "did:web:pages.example"},
        {"did:web:pages.example", "did:web:pages.example:bob"},
        {"did:web:pages.example", "DID:WEB:pages.example"},
        {"did:iota:1", "did:iota:I"},
        {"did:iota:1", "https://pages.example"},
        {"did:webvh:abc:pages.example", "https://pages.example"},
    };
    (void)state;
    EXPECT(yes, true);
    EXPECT(no, false);
}

/* `start` and so many letters. */
static struct fc_buf longer(const char *start, size_t letters)
{
    struct fc_buf out = {};
    fc_buf_append(&out, start, strlen(start));
    while (letters-- > 0)
        fc_buf_append(&out, "a", 1);
    fc_buf_append(&out, "", 1);
    assert_int_equal(fc_buf_check(&out), FC_OK);
    return out;
}

static void test_long_ones_end(void **state)
{
    static const struct {
        struct pair starts;
        size_t most;
    } cases[] = {{{"did:web:pages.example:", "https://pages.example/"}, FC_KEY_BYTES_MAX - 1},
                 {{"did:web:", "https://"}, 253}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        for (size_t letters = 251; letters < (size_t)3 * FC_KEY_BYTES_MAX; letters++) {
            struct fc_buf did = longer(cases[i].starts.did, letters);
            struct fc_buf url = longer(cases[i].starts.url, letters);
            bool vouched =
                fc_did_is_vouched((const char *)did.data, fc_span(url.data, url.len - 1));
            assert_true(vouched == (letters <= cases[i].most));
            fc_buf_finish(&did);
            fc_buf_finish(&url);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_host_speaks_for_the_dids_on_it),
        cmocka_unit_test(test_a_path_speaks_for_its_own_did),
        cmocka_unit_test(test_a_did_speaks_for_itself),
        cmocka_unit_test(test_long_ones_end),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
