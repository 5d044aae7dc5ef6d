/* Texts as editors of portals save them, and as people write them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "store/util/text/html.h"

static void html_is_read_as_text(void **state)
{
    static const char *const cases[][2] = {
        {"<p style=\"color:red\"><strong>Donn&eacute;es</strong> sur l&#39;eau<br/>mise&nbsp;à "
         "jour</p>",
         "Données sur l'eau\nmise à jour"},
        {"<p>One</p>\n<p>Two</p>", "One\n\nTwo"},
        {"<ul><li>a</li><li>b</li></ul>after", "- a\n- b\n\nafter"},
        {"<DIV>x\n   y</DIV>", "x y"},
        {"<table><tr><td>a</td><td>b</td></tr></table>", "a b"},
        {"<a href=\"/x?a=1>0\">link</a>", "link"},
        {"<!-- no -->text", "text"},
        {"<script>alert('<b>')</script>x<style>p{}</style>", "x"},
        {"&#8364;&#x20AC;&#128;&euro;", "€€€€"},
        {"R&amp;D, AT&T, &unknown; &#xZZ; &; &#0;", "R&D, AT&T, &unknown; &#xZZ; &; &#0;"},
        {"&lt;b&gt; &amp;lt;", "<b> &lt;"},
        {"Zu&shy;sammen", "Zusammen"},
        /* Not HTML: as it was written. */
        {"a < b and c > d\n  e", "a < b and c > d\n  e"},
        {"a<b and c>d", "a<b and c>d"},
        {"<name> and <your key>", "<name> and <your key>"},
        {"<b", "<b"},
        {"<p>", ""},
        {"", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char *text = strdup(cases[i][0]);
        assert_non_null(text);
        text[fc_html_to_text(text, strlen(text))] = '\0';
        assert_string_equal(text, cases[i][1]);
        free(text);
    }
}

/* The text is so long that searching all of it for the end of each tag would time the test out. */
static void unclosed_tags_are_read_in_one_pass(void **state)
{
    static const char *const parts[] = {"<a ", "<a x=\"", "<!--", "<script>", "&#", "<a x=\">"};
    enum { BYTES = 16 * 1024 * 1024 };
    char *text = malloc(BYTES);
    (void)state;
    assert_non_null(text);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        size_t len = strlen(parts[i]);
        for (size_t at = 0; at < BYTES; at++)
            text[at] = parts[i][at % len];
        assert_in_range(fc_html_to_text(text, BYTES), 0, BYTES);
    }
    free(text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(html_is_read_as_text),
        cmocka_unit_test(unclosed_tags_are_read_in_one_pass),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
