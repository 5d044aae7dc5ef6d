/* Which parameters of a URL are an API key, and how the key is taken out of a response. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/state/sources/url_key.h"

static void test_a_key_is_moved_out_of_its_url(void **state)
{
    static const struct {
        const char *typed, *url, *key;
    } cases[] = {
        {"h/d?api_key=a1", "h/d", "api_key=a1"},
        {"h/d?ApiKey=a%2Fb&rows=5#top", "h/d?rows=5#top", "ApiKey=a%2Fb"},
        {"h/d?q=x&%24%24app_token=a+b", "h/d?q=x", "%24%24app_token=a+b"},
        {"h/d?a=1&subscription-key=k&b=2", "h/d?a=1&b=2", "subscription-key=k"},
        {"h/d?X-Amz-Credential=c&X-Amz-Date=1&X-Amz-Signature=s", "h/d?X-Amz-Date=1",
         "X-Amz-Credential=c&X-Amz-Signature=s"},
        {"h/d?code=abcdefghijklmnopqrstuvwxyz", "h/d", "code=abcdefghijklmnopqrstuvwxyz"},
        /* Filters and cursors stay. */
        {"h/d?datasetKey=7&code=DE&keyword=key&key=", "h/d?datasetKey=7&code=DE&keyword=key&key=",
         ""},
        {"h/d?resumptionToken=r&page_token=p", "h/d?resumptionToken=r&page_token=p", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char url[FC_URL_BYTES], key[FC_URL_BYTES] = "";
        (void)snprintf(url, sizeof url, "https://%s", cases[i].typed);
        assert_int_equal(fc_url_has_key(url), cases[i].key[0] != '\0');
        fc_url_key_extract(url, key);
        assert_string_equal(url + strlen("https://"), cases[i].url);
        assert_string_equal(key, cases[i].key);
    }
}

static void test_a_key_is_added_before_the_fragment(void **state)
{
    char url[FC_URL_BYTES];
    (void)state;
    assert_true(fc_url_key_add("https://h/d#a?b", "key=1", url));
    assert_string_equal(url, "https://h/d?key=1#a?b");
    assert_true(fc_url_key_add("https://h/d?page=2", "key=1", url));
    assert_string_equal(url, "https://h/d?page=2&key=1");
}

static void test_a_response_loses_the_key(void **state)
{
    static const struct {
        const char *key, *before, *after;
    } cases[] = {
        {"key=k1", "<h?key=k1> <h?key=k1&p=2> <h?p=2&key=k1#a>", "<h> <h?p=2> <h?p=2#a>"},
        {"key=k1", "h?key=k1&amp;p=2 h?p=2&amp;key=k1&amp;q", "h?p=2 h?p=2&amp;q"},
        {"key=k1", "\"h?p=2\\u0026key=k1\"", "\"h?p=2\""},
        {"key=a/b=", "h?key=a%2Fb%3d", "h"},
        {"key=a%2Fb", "h?key=a/b", "h"},
        /* Another value or another name is not the key, and a short value is not unique. */
        {"key=k1", "h?key=k12 h?monkey=k1 key=k1 k1", "h?key=k12 h?monkey=k1 key=k1 k1"},
        {"key=made-up-key-4711", "{\"you\": \"made-up-key-4711\"}",
         "{\"you\": \"1000000000000000\"}"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[200];
        (void)snprintf(text, sizeof text, "%s", cases[i].before);
        fc_url_key_scrub_text(cases[i].key, text);
        assert_string_equal(text, cases[i].after);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_key_is_moved_out_of_its_url),
        cmocka_unit_test(test_a_key_is_added_before_the_fragment),
        cmocka_unit_test(test_a_response_loses_the_key),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
