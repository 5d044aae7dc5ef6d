/* E-mail addresses and telephone numbers lose their parameters and further recipients. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "store/model/document/contact.h"

static void check(const char *(*read)(const char *, char[FC_CONTACT_BYTES]), const char *text,
                  const char *wanted)
{
    char out[FC_CONTACT_BYTES];
    const char *found = read(text, out);
    if (found && wanted ? strcmp(found, wanted) != 0 : found != wanted)
        fail_msg("%s: %s", text, found ? found : "nothing");
}

static void emails(void **state)
{
    static const char *const plain[] = {
        "a@x.example",
        "MAILTO:a@x.example",
        "mailto:a%40x.example",
        "mailto:a@x.example?bcc=b@y.example&body=Pay now",
        "mailto:a@x.example%3Fbcc=b@y.example",
        "mailto:a@x.example%253Fbcc=b@y.example",
        "mailto:a@x.example&cc=b@y.example",
        "mailto:a@x.example,b@y.example",
        "mailto:a@x.example%2Cb@y.example",
        "a@x.example; b@y.example",
        "mailto:a@x.example%0D%0ABcc:b@y.example",
        "mailto:a@x.example#top",
    };
    static const char *const none[] = {
        "",
        "mailto:",
        "mailto:?to=a@x.example",
        "mailto:a?bcc=b@y.example",
        "@x.example",
        "a@",
        "a@b@x.example",
        "A <a@x.example>",
        "mailto:a%FF@x.example",
        "https://x.example/@a",
    };
    char long_domain[2 * FC_CONTACT_BYTES] = "a@";
    (void)state;
    for (size_t i = 0; i < sizeof plain / sizeof plain[0]; i++)
        check(fc_contact_email, plain[i], "a@x.example");
    for (size_t i = 0; i < sizeof none / sizeof none[0]; i++)
        check(fc_contact_email, none[i], nullptr);
    check(fc_contact_email, "o'neil+r&d@k%C3%B6ln.example", "o'neil+r&d@k\u00f6ln.example");
    memset(long_domain + 2, 'x', FC_CONTACT_BYTES);
    check(fc_contact_email, long_domain, nullptr);
}

static void phones(void **state)
{
    (void)state;
    check(fc_contact_phone, "+49 (30) 123-45", "+49 (30) 123-45");
    check(fc_contact_phone, "tel:+4930123;ext=7", "+4930123");
    check(fc_contact_phone, "tel:%2B4930123%2C%2C900%23", "+4930123");
    check(fc_contact_phone, "tel:+4930123?body=x", "+4930123");
    check(fc_contact_phone, "----", nullptr);
    check(fc_contact_phone, "tel:*21*4930123#", nullptr);
    check(fc_contact_phone, "0800 FLOWERS", nullptr);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(emails), cmocka_unit_test(phones)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
