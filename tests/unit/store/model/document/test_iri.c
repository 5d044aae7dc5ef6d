/* What is no part of an IRI is found wherever it stands: long ones are read many letters at a time.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "store/model/document/text.h"

static void barred_characters_are_found(void **state)
{
    static const char scheme[] = "urn:", barred[] = " <>\"{}|\\^`";
    enum { LEN_MAX = 70 };
    (void)state;
    for (size_t len = sizeof scheme; len <= LEN_MAX; len++) {
        char *iri = malloc(len + 1); /* nothing behind it may be read */
        assert_non_null(iri);
        memset(iri, 'x', len);
        memcpy(iri, scheme, sizeof scheme - 1);
        iri[len] = '\0';
        assert_true(fc_iri_ok(iri));
        for (size_t at = sizeof scheme - 1; at < len; at++)
            for (int c = 1; c < 256; c++) {
                bool bad = c < ' ' || c == 0x7f || strchr(barred, c);
                iri[at] = (char)c;
                if (fc_iri_ok(iri) == bad)
                    fail_msg("%#x at %zu of %zu", (unsigned)c, at, len);
                iri[at] = 'x';
            }
        free(iri);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(barred_characters_are_found)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
