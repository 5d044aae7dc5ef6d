#include "node/cmd/catalogue/search/hit_text.h"

#include <inttypes.h>

#include "node/control/render/show.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/search/read/query_result.h"
#include "store/util/json/members.h"

enum { NAME_COLUMNS = 60, TITLE_COLUMNS = 120, SNIPPET_COLUMNS = 300 };

bool fc_search_hit_is_opened(const struct fc_json_value *hit)
{
    return fc_json_bool_of(hit, "restricted") && !fc_json_has(hit, "restricted_kind");
}

static void put(const char *before, struct fc_span text, unsigned columns)
{
    (void)fputs(before, stdout);
    fc_terminal_put(stdout, text, columns, false);
}

/* Prints a name or a snippet with what matched in bold, where the terminal has it. */
static void print_marked(const struct fc_cli *cli, const struct fc_json_value *marked,
                         unsigned columns)
{
    const struct fc_span text = fc_json_span_of(marked, "text");
    const struct fc_json_value *marks = fc_json_get(marked, "marks");
    size_t at = 0;
    for (size_t i = 0; i < fc_json_count(marks); i++) {
        const size_t from = fc_json_uint_of(fc_json_at(marks, i), "at");
        const size_t to = from + fc_json_uint_of(fc_json_at(marks, i), "length");
        if (from < at || to > text.len)
            continue;
        put("", fc_span(text.data + at, from - at), columns);
        put(fc_cli_bold(cli), fc_span(text.data + from, to - from), columns);
        (void)fputs(fc_cli_plain(cli), stdout);
        at = to;
    }
    put("", fc_span_from(text, at), columns);
}

static void print_title(const struct fc_cli *cli, const struct fc_json_value *hit)
{
    const struct fc_json_value *name = fc_json_get(hit, "name");
    const struct fc_span key = fc_json_span_of(hit, "key");
    if (fc_json_span_of(name, "text").len > 0)
        print_marked(cli, name, TITLE_COLUMNS);
    else if (fc_show_restricted_label(key))
        (void)fputs(fc_show_restricted_label(key), stdout);
    else
        put("", key, TITLE_COLUMNS);
    put("\n  ", key, FC_KEY_BYTES_MAX);
    putchar('\n');
}

/* -- the line of states ------------------------------------------------------------------------ */

/* Those that the line does not have from the hit's status and content. */
static void print_warnings(const struct fc_json_value *hit, uint32_t warnings)
{
    static const char *const words[FC_WARNINGS] = {
        [FC_WARNING_ENDED] = "its service has ended",
        [FC_WARNING_REVOKED] = "its service is revoked",
        [FC_WARNING_NOT_YET_VALID] = "not yet valid",
        [FC_WARNING_INVALID_SIGNATURE] = "wrong signature",
        [FC_WARNING_SUSPENDED] = "credential suspended",
        [FC_WARNING_CREDENTIAL_REVOKED] = "credential revoked",
        [FC_WARNING_IMPOSED_KEYS] = "keys set by the governors",
        [FC_WARNING_IMPOSED_KEYS_EARLIER] = "keys once set by the governors",
        [FC_WARNING_LIFTED] = "block lifted",
        [FC_WARNING_SERVICE_MISSING] = "its service is not in the catalogue",
    };
    for (unsigned i = 0; i < FC_WARNINGS; i++) {
        /* A status may also come from the document, or from the service of a size. */
        const bool is_other_status =
            i <= FC_WARNING_REVOKED && !fc_json_text_is(hit, "status", fc_warnings[i].name);
        if ((warnings >> i & 1) && (i > FC_WARNING_CONTESTED || is_other_status))
            printf(", %s", words[i] ? words[i] : fc_warnings[i].name);
    }
}

static void print_states(const struct fc_json_value *hit)
{
    static const char *const verdicts[FC_VERDICTS] = {
        [FC_VERDICT_YES] = "conforms",
        [FC_VERDICT_NO] = "does not conform",
        [FC_VERDICT_UNCHECKED] = "could not be checked",
        [FC_VERDICT_PENDING] = "not checked yet",
    };
    const uint32_t warnings = fc_warnings_read(hit);
    printf("  %s", fc_json_text_of(hit, "status"));
    if (fc_search_hit_is_opened(hit))
        printf(", restricted");
    if (fc_json_bool_of(hit, "contested"))
        printf(", contested");
    if (warnings & (1U << FC_WARNING_REFUSED))
        printf(", taken down");
    if (warnings & (1U << FC_WARNING_MISSING))
        printf(", not received yet");
    print_warnings(hit, warnings);
    const char *verdict = verdicts[fc_verdict_find(fc_json_span_of(hit, "conforms"))];
    if (verdict)
        printf(", %s", verdict);
}

static void print_member(const struct fc_json_value *hit, const char *name)
{
    if (fc_json_has(hit, name))
        put(", ", fc_json_span_of(hit, name), NAME_COLUMNS);
}

static void print_origin(const struct fc_json_value *hit)
{
    char age[FC_CLOCK_TEXT_BYTES];
    const struct fc_span member = fc_json_span_of(hit, "participant_name");
    const bool is_own = fc_span_eq(member, fc_json_span_of(hit, "provider"));
    const uint64_t now_ms = fc_clock_wall_ms(), signed_ms = fc_json_time_of(hit, "as_of");
    print_member(hit, "kind");
    print_member(hit, "provider");
    if (is_own || !fc_json_text_is(hit, "country_from", fc_query_source_name(FC_SAID_MEMBER)))
        print_member(hit, "country");
    if (member.len > 0 && !is_own)
        put(", by ", member, NAME_COLUMNS);
    printf(", as of %s ago\n", fc_clock_age(now_ms > signed_ms ? now_ms - signed_ms : 0, age));
}

/* -- further lines ----------------------------------------------------------------------------- */

static void print_card_text(FILE *out, const char *text, bool *has_line)
{
    (void)fputs(*has_line ? " | " : "  ", out);
    fc_terminal_put_unwrapped(out, fc_span_str(text));
    *has_line = true;
}

static void print_bracketed(FILE *out, const struct fc_json_value *item, const char *name)
{
    if (!fc_json_has(item, name))
        return;
    (void)fputs(" (", out);
    fc_terminal_put_unwrapped(out, fc_json_span_of(item, name));
    (void)fputc(')', out);
}

void fc_search_card_print(FILE *out, const struct fc_json_value *rows)
{
    bool has_line = false;
    for (size_t i = 0; i < fc_json_count(rows); i++) {
        const struct fc_json_value *items = fc_json_get(fc_json_at(rows, i), "card_items");
        const struct fc_json_value *texts = fc_json_get(fc_json_at(rows, i), "card");
        for (size_t k = 0; k < fc_json_count(items); k++) {
            print_card_text(out, fc_json_text_of(fc_json_at(items, k), "text"), &has_line);
            print_bracketed(out, fc_json_at(items, k), "warning");
            print_bracketed(out, fc_json_at(items, k), "copied_by");
        }
        for (size_t k = 0; k < fc_json_count(texts); k++)
            if (fc_json_as_text(fc_json_at(texts, k)))
                print_card_text(out, fc_json_as_text(fc_json_at(texts, k)), &has_line);
    }
    if (has_line)
        (void)fputc('\n', out);
}

static void print_converted(const struct fc_json_value *cost)
{
    const struct fc_json_value *converted = fc_json_get(cost, "converted");
    if (!converted)
        return;
    printf("  about %.2f %s a month (%.2f %s, rate %g of %s", fc_json_real_of(converted, "amount"),
           fc_json_text_of(converted, "currency"), fc_json_real_of(cost, "amount"),
           fc_json_text_of(cost, "currency"), fc_json_real_of(converted, "rate"),
           fc_json_text_of(converted, "date"));
    print_member(converted, "sender");
    put(", signed by ", fc_json_span_of(converted, "participant_name"), NAME_COLUMNS);
    puts(")");
}

/* One line that says why the hit matched, or nothing. */
static void print_reasons(const struct fc_json_value *reasons)
{
    static const char *const vias[] = {
        [FC_VIA_PART] = " (compound, for ", [FC_VIA_SPELLING] = " (spelling, for ",
        [FC_VIA_NARROWER] = " (a kind of ", [FC_VIA_SYNONYM] = " (synonym of ",
        [FC_VIA_RELATED] = " (related to ", [FC_VIA_PROPERTY] = " (filter, for ",
    };
    for (size_t i = 0; i < fc_json_count(reasons); i++) {
        const struct fc_json_value *reason = fc_json_at(reasons, i);
        const struct fc_span word = fc_json_span_of(reason, "word");
        put(i == 0 ? "  matched " : "; ", fc_json_span_of(reason, "field"), FC_QUERY_SNIPPET_BYTES);
        put(": ", word.len > 0 ? word : fc_span_str("any"), FC_QUERY_SNIPPET_BYTES);
        for (enum fc_query_via via = FC_VIA_PART; via <= FC_VIA_NARROWER; via++) {
            if (fc_json_text_is(reason, "via", fc_query_via_name(via))) {
                put(vias[via], fc_json_span_of(reason, "typed"), FC_QUERY_SNIPPET_BYTES);
                putchar(')');
            }
        }
    }
    if (fc_json_count(reasons) > 0)
        putchar('\n');
}

static void print_duplicates(const struct fc_json_value *others)
{
    for (size_t i = 0; i < fc_json_count(others); i++) {
        const struct fc_json_value *other = fc_json_at(others, i);
        put("  also by ", fc_json_span_of(other, "participant_name"), NAME_COLUMNS);
        put(": ", fc_json_span_of(other, "key"), FC_KEY_BYTES_MAX);
        puts(fc_json_bool_of(other, "restricted") ? " (restricted)" : "");
    }
}

void fc_search_hit_print(const struct fc_cli *cli, const struct fc_json_value *hit,
                         bool rows_are_converted)
{
    const struct fc_json_value *snippet = fc_json_get(hit, "snippet");
    print_title(cli, hit);
    print_states(hit);
    print_origin(hit);
    if (fc_json_span_of(snippet, "text").len > 0) {
        (void)fputs("  > ", stdout); /* so that a provider's text cannot pass for the node's */
        print_marked(cli, snippet, SNIPPET_COLUMNS);
        putchar('\n');
    }
    fc_search_card_print(stdout, fc_json_get(hit, "rows"));
    if (!rows_are_converted)
        print_converted(fc_json_get(hit, "monthly"));
    if (fc_json_has(hit, "distance_km"))
        printf("  %" PRIu64 " km away\n", fc_json_uint_of(hit, "distance_km"));
    if (fc_json_has(hit, "more"))
        printf("  and %" PRIu64 " more of its group\n", fc_json_uint_of(hit, "more"));
    print_reasons(fc_json_get(hit, "matched"));
    print_duplicates(fc_json_get(hit, "others"));
}
