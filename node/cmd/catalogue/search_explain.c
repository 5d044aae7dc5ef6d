#include "node/cmd/catalogue/search_explain.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/os/terminal.h"

static void put(const char *before, struct fc_span text)
{
    (void)fputs(before, stdout);
    fc_terminal_put(stdout, text, FC_QUERY_SNIPPET_BYTES, false);
}

void fc_search_print_reasons(const struct fc_query_hit *hit)
{
    static const char *const vias[] = {
        [FC_VIA_PART] = " (compound, for ",   [FC_VIA_SPELLING] = " (spelling, for ",
        [FC_VIA_SYNONYM] = " (synonym of ",   [FC_VIA_RELATED] = " (related to ",
        [FC_VIA_PROPERTY] = " (filter, for ",
    };
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        const struct fc_query_reason *reason = &hit->reasons[i];
        put(i == 0 ? "  matched " : "; ", reason->field);
        put(": ", reason->word.len > 0 ? reason->word : fc_span_str("any"));
        if (reason->via != FC_VIA_WORD) {
            put(vias[reason->via], reason->typed);
            putchar(')');
        }
    }
    if (hit->reason_count > 0)
        putchar('\n');
}

void fc_search_print_advice(const struct fc_query_filter *filters, uint32_t count,
                            uint64_t truncated)
{
    for (uint32_t i = 0; i < count; i++) {
        struct fc_span value = filters[i].value;
        const char *quote = value.len > 0 && memchr(value.data, ' ', value.len) ? "\"" : "";
        printf("%s%s:", i == 0 ? "narrow with " : ", ", fc_query_field_name(filters[i].field));
        put(quote, value);
        printf("%s (%" PRIu64 ")%s", quote, filters[i].count, i + 1 == count ? "\n" : "");
    }
    if (truncated > 0) {
        printf("entries of which only the first %d distinct words were searched: %" PRIu64 "\n",
               FC_INDEX_TERMS_MAX, truncated);
    }
}

void fc_search_print_loose(uint64_t count)
{
    if (count > 0)
        printf("looser matches: %" PRIu64 " (add match:all to see them)\n", count);
}

void fc_search_print_verdict(enum fc_verdict verdict)
{
    static const char *const words[FC_VERDICTS] = {
        [FC_VERDICT_YES] = "conforms",
        [FC_VERDICT_NO] = "does not conform",
        [FC_VERDICT_UNCHECKED] = "could not be checked",
        [FC_VERDICT_PENDING] = "not checked yet",
    };
    if (words[verdict])
        printf(", %s", words[verdict]);
}

void fc_search_print_pending(bool has_rules, uint64_t pending)
{
    if (!has_rules)
        puts("the federation has no validation rules, so no entry has a verdict");
    else if (pending > 0)
        printf("incomplete: %" PRIu64 " %s not checked against the rules in force yet\n", pending,
               pending == 1 ? "entry" : "entries");
}
