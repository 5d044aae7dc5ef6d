#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include <string.h>

#include "node/cmd/catalogue/search_follow.h"
#include "node/cmd/catalogue/search_sentence.h"
#include "node/cmd/catalogue/search_table.h"
#include "node/cmd/catalogue/search_unjudged.h"
#include "node/cmd/node/reindex.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_offers.h"
#include "node/control/render/show.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/control/rpc/search/search_reasons.h"
#include "node/control/rpc/search/search_request.h"
#include "node/formats/vc_jwt/credential.h"
#include "node/http/rows/machine_summary.h"
#include "node/http/v1/search_form.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/model/document/stem.h"
#include "store/search/read/query_result.h"
#include "store/util/append.h"
#include "store/util/config/option.h"

struct input {
    char **words;
    int word_count;
    struct fc_buf query; /* the words, a blank between them */
    uint64_t limit;
    uint32_t facets, attributes;
    enum fc_collapse collapse;
    const char *collapse_name, *facet_names, *cursor, *reader;
    bool exact, supporting, asks_about_law;
    bool hides_supporting;
    const char *declined[FC_QUERY_DECLINED_MAX];
    uint32_t declined_count;
    bool follow;
    struct fc_query_fault note;
    const char *interpret; /* "", "yes" or "no"; NULL if the option is absent */
    struct fc_sentence sentence;
    struct fc_buf typed; /* the sentence, if `query` is its reading */
};

static const struct fc_option options[] = {
    {"limit", 'n', "COUNT", "Maximum number of entries (default: 20; 0: counts only)",
     FC_NUMBER(limit, FC_QUERY_LIMIT_MAX)},
    {"facets", 'f', "LIST",
     "Also count by " FC_FACET_NAMES
     "as a comma-separated list, or by all of them if LIST is omitted",
     FC_TEXT(facet_names), .flags = OPTION_ARG_OPTIONAL},
    {"collapse", 0, "service|provider", "List only the cheapest match of each service or provider",
     FC_TEXT(collapse_name)},
    {"exact", 'e', NULL, "Match only entries with all the words, as typed or inflected",
     FC_FLAG(exact)},
    {"interpret", 0, "no",
     "Read a sentence as filters, which is the default at a terminal; with =no, search for its "
     "words",
     FC_TEXT(interpret), .flags = OPTION_ARG_OPTIONAL},
    {"supporting", 0, NULL,
     "Also list entries that only add facts to offers, such as labels and register rows. At a "
     "terminal, they are otherwise left out",
     FC_FLAG(supporting)},
    {"without", 'w', "WORD",
     "Do not search for this word, which fedcat has added to your query and shown after \"also "
     "for\" (may be repeated)",
     FC_TEXTS(declined, declined_count)},
    {"next", 'x', "CURSOR",
     "Show the next page; the cursor is on the last line of the previous one", FC_TEXT(cursor)},
    {"follow", 'F', NULL, "Print new and changed entries as they arrive, until interrupted",
     FC_FLAG(follow)},
    {"reader", 0, "WHO", "Include the restricted offers that this participant's reading key opens",
     FC_TEXT_ONCE(reader)},
    FC_ARGUMENTS(words, word_count, NULL),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    const char *facets = input->facet_names;
    if (facets && !fc_search_facets(fc_span_str(facets[0] ? facets : "all"), &input->facets, &input->attributes)) {
        argp_error(state, "invalid --facets \"%s\": the facets are " FC_FACET_NAMES "or all",
                   facets);
    }
    if (input->collapse_name && !fc_collapse_find(fc_span_str(input->collapse_name), &input->collapse))
        argp_error(state, "invalid --collapse \"%s\": use service or provider", input->collapse_name);
    if (input->interpret && !fc_is_one_of(input->interpret, (const char *const[]){"", "yes", "no", NULL}))
        argp_error(state, "invalid --interpret \"%s\": give no value, or no", input->interpret);
    if (input->follow && (input->cursor || facets || input->reader))
        argp_error(state, "--follow cannot be combined with --next, --facets or --reader");
    for (int i = 0; i < input->word_count; i++) {
        fc_buf_append(&input->query, " ", i > 0);
        fc_buf_append(&input->query, input->words[i], strlen(input->words[i]));
    }
}

/* -- an answer --------------------------------------------------------------------------------- */

static void get_text(struct fc_unpack *in, struct fc_query_text *out)
{
    fc_unpack_array(in, 2, 2);
    out->text = fc_unpack_str(in, 4 * FC_QUERY_SNIPPET_BYTES);
    uint32_t numbers = fc_unpack_array(in, 0, 2 * FC_QUERY_MARKS_MAX);
    out->mark_count = numbers / 2;
    for (uint32_t i = 0; i < numbers; i++) {
        uint16_t number = (uint16_t)fc_unpack_uint(in, UINT16_MAX);
        if (i % 2 == 0)
            out->marks[i / 2].at = number;
        else
            out->marks[i / 2].len = number;
    }
}

struct shown {
    struct fc_query_hit hit;
    struct fc_query_origin others[FC_QUERY_OTHERS_MAX]; /* that it leads to */
    struct fc_query_reason reasons[FC_QUERY_REASONS];
    struct fc_hit_check check;
};

static void get_hit(struct fc_unpack *in, struct shown *shown)
{
    struct fc_query_hit *out = &shown->hit;
    struct fc_query_origin *others = shown->others;
    *out = (struct fc_query_hit){0};
    fc_unpack_array(in, FC_SEARCH_HIT_FIELDS, FC_SEARCH_HIT_FIELDS);
    out->participant = fc_message_get_hash(in);
    out->key_hash = fc_message_get_hash(in);
    out->key = fc_unpack_str(in, FC_KEY_BYTES_MAX);
    out->version = fc_unpack_uint(in, UINT64_MAX);
    out->status = (enum fc_status)fc_unpack_uint(in, FC_STATUS_REVOKED);
    out->content = (enum fc_content_state)fc_unpack_uint(in, FC_CONTENT_REFUSED);
    out->contested = fc_unpack_uint(in, 1) == 1;
    out->time_ms = fc_unpack_uint(in, UINT64_MAX);
    out->accepted_ms = fc_unpack_uint(in, UINT64_MAX);
    out->score = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    get_text(in, &out->name);
    get_text(in, &out->snippet);
    out->kind = fc_unpack_str(in, 4 * FC_QUERY_SNIPPET_BYTES);
    out->provider = fc_unpack_str(in, 4 * FC_QUERY_SNIPPET_BYTES);
    out->country = fc_unpack_str(in, 4 * FC_QUERY_SNIPPET_BYTES);
    out->provider_from = (enum fc_query_source)fc_unpack_uint(in, FC_SAID_MEMBER);
    out->country_from = (enum fc_query_source)fc_unpack_uint(in, FC_SAID_MEMBER);
    out->member = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    out->partial = fc_unpack_uint(in, 1) == 1;
    out->others = others;
    out->other_count = fc_unpack_array(in, 0, FC_QUERY_OTHERS_MAX);
    for (uint32_t i = 0; i < out->other_count; i++) {
        fc_unpack_array(in, 5, 5);
        others[i].participant = fc_message_get_hash(in);
        others[i].key_hash = fc_message_get_hash(in);
        others[i].key = fc_unpack_str(in, FC_KEY_BYTES_MAX);
        others[i].member = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
        others[i].view = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    }
    out->valid_until_ms = fc_unpack_uint(in, UINT64_MAX);
    shown->check = (struct fc_hit_check){
        .standing = (enum fc_standing_state)fc_unpack_uint(in, FC_STANDING_REVOKED)};
    out->reasons = shown->reasons;
    out->reason_count = fc_reasons_unpack(in, shown->reasons);
    out->verdict = (enum fc_verdict)fc_unpack_uint(in, FC_VERDICT_PENDING);
    out->view = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    uint64_t signature = fc_unpack_uint(in, 1 + FC_CREDENTIAL_WRONG);
    shown->check.has_signature = signature > 0;
    shown->check.signature = (enum fc_credential_state)(signature > 0 ? signature - 1 : 0);
    shown->check.warnings = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    out->card = fc_unpack_bin(in, FC_RESPONSE_CARD_BYTES_MAX);
    out->attestations = fc_unpack_bin(in, FC_RESPONSE_BYTES_MAX);
    out->monthly = fc_unpack_str(in, FC_RESPONSE_BYTES_MAX);
    out->machine = fc_unpack_str(in, FC_RESPONSE_BYTES_MAX);
    const uint64_t distance = fc_unpack_uint(in, UINT32_MAX);
    out->has_distance = distance > 0;
    out->distance_km = (uint32_t)(distance - out->has_distance);
    out->more = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    out->origin = (enum fc_offer_origin)fc_unpack_uint(in, FC_OFFER_COPY);
    out->list = fc_unpack_str(in, FC_RESPONSE_BYTES_MAX);
    shown->check.now_ms = fc_clock_wall_ms();
}

/* The end of an answer, which says how complete it is. */
struct progress {
    bool by_verdict, has_rules, by_attestation;
    uint64_t pending_verdicts, pending_offers, other_currencies;
    enum fc_issuers_state issuers;
    uint32_t caveats;
    struct fc_span unjudged; /* see search_unjudged.h */
};

static struct progress get_progress(struct fc_unpack *in)
{
    struct progress progress;
    progress.by_verdict = fc_unpack_uint(in, 1) == 1;
    progress.has_rules = fc_unpack_uint(in, 1) == 1;
    progress.pending_verdicts = fc_unpack_uint(in, UINT64_MAX);
    progress.pending_offers = fc_unpack_uint(in, UINT64_MAX);
    progress.by_attestation = fc_unpack_uint(in, 1) == 1;
    progress.issuers = (enum fc_issuers_state)fc_unpack_uint(in, FC_ISSUERS_MALFORMED);
    progress.other_currencies = fc_unpack_uint(in, UINT64_MAX);
    progress.caveats = (uint32_t)fc_unpack_uint(in, UINT32_MAX);
    progress.unjudged = fc_unpack_str(in, FC_RESPONSE_BYTES_MAX);
    return progress;
}

static uint32_t get_also(struct fc_unpack *in, struct fc_query_also also[FC_QUERY_ALSO_MAX])
{
    uint32_t count = fc_unpack_array(in, 0, FC_QUERY_ALSO_MAX);
    for (uint32_t i = 0; i < count; i++) {
        fc_unpack_array(in, 3, 3);
        also[i].typed = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
        also[i].word = fc_unpack_str(in, FC_QUERY_TEXT_BYTES_MAX);
        const char *code = fc_stem_language_known(fc_unpack_str(in, 3));
        also[i].language = code ? code : "";
    }
    return in->err == FC_OK ? count : 0;
}

/* Only a facet that was asked for is answered. */
static const char *get_facet_name(struct fc_unpack *in)
{
    fc_unpack_array(in, 3, 3);
    const uint64_t number = fc_unpack_uint(in, FC_FACETS + FC_ATTRIBUTES - 1);
    return number < FC_FACETS ? fc_facet_name((enum fc_facet)number) : fc_attributes[number - FC_FACETS].name;
}

static struct fc_query_value get_value(struct fc_unpack *in)
{
    struct fc_query_value value = {0};
    fc_unpack_array(in, 3, 3);
    value.value = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    value.name = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    value.count = fc_unpack_uint(in, UINT64_MAX);
    return value;
}

/* -- for people -------------------------------------------------------------------------------- */

/* With what matched in bold, where the terminal has it. */
static void print_text(struct fc_cli *cli, const struct fc_query_text *text, unsigned columns)
{
    size_t at = 0;
    for (uint32_t i = 0; i < text->mark_count; i++) {
        size_t from = text->marks[i].at, to = from + text->marks[i].len;
        if (from < at || to > text->text.len)
            continue;
        fc_terminal_put(stdout, fc_span(text->text.data + at, from - at), columns, false);
        fputs(fc_cli_bold(cli), stdout);
        fc_terminal_put(stdout, fc_span(text->text.data + from, to - from), columns, false);
        fputs(fc_cli_plain(cli), stdout);
        at = to;
    }
    if (at < text->text.len)
        fc_terminal_put(stdout, fc_span(text->text.data + at, text->text.len - at), columns, false);
}

static void print_part(struct fc_span text)
{
    if (text.len > 0) {
        fputs(", ", stdout);
        fc_terminal_put(stdout, text, 60, false);
    }
}

static void print_by(struct fc_span name)
{
    putchar(' ');
    fc_terminal_put(stdout, name, 60, false);
}

/* Those that the line does not have from the hit's status and content. */
static void print_warnings(const struct shown *shown)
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
        const char *own = fc_status_name(shown->hit.status);
        bool is_other_status = i <= FC_WARNING_REVOKED && (!own || strcmp(own, fc_warnings[i].name) != 0);
        if ((shown->check.warnings >> i & 1) && (i > FC_WARNING_CONTESTED || is_other_status))
            printf(", %s", words[i] ? words[i] : fc_warnings[i].name);
    }
}

/* What the page's card says of a service: its price, certificates, locations and law. */
static void print_card(struct fc_client *client, const struct fc_query_hit *hit, uint64_t now_ms, bool asks_about_law)
{
    const struct fc_row_reader reader = {fc_words_choose("en"), "", now_ms, asks_about_law};
    struct fc_search_rows rows;
    fc_search_rows_read(client, hit, &reader, &rows);
    fc_fact_rows_print_card(&rows.rows, stdout);
    fc_search_rows_finish(&rows);
}

/* The explanations that `fedcat search` prints for people. */

static void put(const char *before, struct fc_span text)
{
    (void)fputs(before, stdout);
    fc_terminal_put(stdout, text, FC_QUERY_SNIPPET_BYTES, false);
}

/* One line that says why a hit matched, or nothing. */
static void search_print_reasons(const struct fc_query_hit *hit)
{
    static const char *const vias[] = {
        [FC_VIA_PART] = " (compound, for ", [FC_VIA_SPELLING] = " (spelling, for ",
        [FC_VIA_NARROWER] = " (a kind of ", [FC_VIA_SYNONYM] = " (synonym of ",
        [FC_VIA_RELATED] = " (related to ", [FC_VIA_PROPERTY] = " (filter, for ",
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

/* The suggested filters in query syntax, and a note if some entries are not fully indexed. */
static void search_print_advice(const struct fc_query_filter *filters, uint32_t count,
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

/* Continues a hit's line of facts; nothing if no rule applies. */
static void search_print_verdict(enum fc_verdict verdict)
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

/* Of a search by verdict: says so if it is incomplete, or has no rules to go by. */
static void search_print_pending(bool has_rules, uint64_t pending)
{
    if (!has_rules)
        puts("the federation has no validation rules, so no entry has a verdict");
    else if (pending > 0)
        printf("incomplete: %" PRIu64 " %s not checked against the rules in force yet\n", pending,
               pending == 1 ? "entry" : "entries");
}

static void print_offers_progress(const struct progress *progress)
{
    static const char *const reasons[] = {
        [FC_ISSUERS_NONE] = "the governors have not named any issuers",
        [FC_ISSUERS_UNAVAILABLE] = "the governors' list of issuers has not arrived",
        [FC_ISSUERS_MALFORMED] = "the governors' list of issuers is malformed",
    };
    if (progress->by_attestation && reasons[progress->issuers])
        printf("%s, so nothing is attested\n", reasons[progress->issuers]);
    if (progress->other_currencies > 0)
        printf("left out because their monthly cost is in another currency: %" PRIu64 "\n",
               progress->other_currencies);
    if (progress->pending_offers > 0)
        printf("incomplete: the links and labels of about %" PRIu64 " %s are still being read\n",
               progress->pending_offers, progress->pending_offers == 1 ? "entry" : "entries");
}

static void print_caveats(uint32_t caveats, bool has_facets)
{
    if ((caveats & FC_QUERY_INEXACT_COUNTS) && has_facets)
        puts("the facets' counts are not exact");
    if (caveats & FC_QUERY_UNGROUPED)
        puts("not grouped: too many entries have the phrase's words to check them all");
    if (caveats & FC_QUERY_FOLDED_ORDER)
        puts("sorted by the first letters, without accents: there are too many hits for more");
    if (caveats & FC_QUERY_SHORT_PAGE)
        puts("checking the phrase took too long to fill this page; the next may have more hits");
}

static void print_hit(struct fc_cli *cli, struct fc_client *client, const struct shown *shown, uint64_t now_ms, bool asks_about_law)
{
    const struct fc_query_hit *hit = &shown->hit;
    char age[FC_CLOCK_TEXT_BYTES];
    const char *status = fc_status_name(hit->status);
    if (hit->name.text.len > 0)
        print_text(cli, &hit->name, 120);
    else if (fc_show_restricted_label(hit->key))
        fputs(fc_show_restricted_label(hit->key), stdout);
    else
        fc_terminal_put(stdout, hit->key, 120, false);
    fputs("\n  ", stdout);
    fc_terminal_put(stdout, hit->key, FC_KEY_BYTES_MAX, false);
    fputs("\n  ", stdout);
    fputs(status ? status : "?", stdout);
    fputs(hit->view > 0 ? ", restricted" : "", stdout);
    fputs(hit->contested ? ", contested" : "", stdout);
    const bool is_lifted = shown->check.warnings & (1U << FC_WARNING_LIFTED);
    if (hit->content == FC_CONTENT_REFUSED && !is_lifted)
        fputs(", taken down", stdout);
    if (hit->content == FC_CONTENT_MISSING)
        fputs(", not received yet", stdout);
    print_warnings(shown);
    search_print_verdict(hit->verdict);
    print_part(hit->kind);
    print_part(hit->provider);
    if (hit->country_from != FC_SAID_MEMBER || fc_span_eq(hit->member, hit->provider))
        print_part(hit->country);
    if (hit->member.len > 0 && !fc_span_eq(hit->member, hit->provider)) {
        fputs(", by", stdout);
        print_by(hit->member);
    }
    printf(", as of %s ago\n",
           fc_clock_age(now_ms > hit->time_ms ? now_ms - hit->time_ms : 0, age));
    if (hit->snippet.text.len > 0) {
        fputs("  > ", stdout); /* so that a provider's text cannot pass for the node's marks */
        print_text(cli, &hit->snippet, 300);
        putchar('\n');
    }
    print_card(client, hit, now_ms, asks_about_law);
    fc_search_print_converted(hit->monthly);
    if (hit->has_distance)
        printf("  %" PRIu32 " km away\n", hit->distance_km);
    if (hit->more > 0)
        printf("  and %" PRIu32 " more of its group\n", hit->more);
    search_print_reasons(hit);
    for (uint32_t i = 0; i < hit->other_count; i++) {
        fputs("  also by", stdout);
        print_by(hit->others[i].member);
        fputs(": ", stdout);
        fc_terminal_put(stdout, hit->others[i].key, FC_KEY_BYTES_MAX, false);
        puts(hit->others[i].view > 0 ? " (restricted)" : "");
    }
}

/* Prints the hits as a table if most of them are machines, and sets `*is_printed`. */
static enum fc_err print_machines(struct fc_cli *cli, struct fc_client *client, const struct input *input,
                                  const struct shown *hits, uint32_t count, bool *is_printed)
{
    const struct fc_row_reader reader = {fc_words_choose("en"), "", fc_clock_wall_ms(), input->asks_about_law};
    uint32_t machines = 0;
    for (uint32_t i = 0; i < count; i++)
        if (hits[i].hit.partial) /* a table could not set these apart */
            return FC_OK;
    struct fc_search_line *lines = calloc(count + 1, sizeof *lines);
    if (!lines)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < count; i++) {
        lines[i].hit = &hits[i].hit;
        lines[i].warnings = hits[i].check.warnings;
        fc_search_rows_read_for_table(client, &hits[i].hit, reader, &lines[i].rows);
        machines += fc_rows_are_machine(&lines[i].rows.rows);
    }
    *is_printed = 2 * machines > count;
    const enum fc_err err = *is_printed ? fc_search_print_table(cli, lines, count) : FC_OK;
    for (uint32_t i = 0; i < count; i++)
        fc_search_rows_finish(&lines[i].rows);
    free(lines);
    return err;
}

static enum fc_err print_hits(struct fc_cli *cli, struct fc_client *client, const struct input *input, struct fc_unpack *in)
{
    const uint32_t announced = fc_unpack_array(in, 0, FC_QUERY_LIMIT_MAX);
    struct shown *hits = calloc(announced + 1, sizeof *hits);
    uint32_t count = 0;
    bool is_printed = false;
    enum fc_err err = FC_OK;
    if (!hits)
        return FC_E_NOMEM;
    while (count < announced && in->err == FC_OK) {
        get_hit(in, &hits[count]);
        count += in->err == FC_OK;
    }
    if (isatty(STDOUT_FILENO))
        err = print_machines(cli, client, input, hits, count, &is_printed);
    for (uint32_t i = 0, partial = 0; i < count && !is_printed && err == FC_OK; i++) {
        if (hits[i].hit.partial && partial++ == 0)
            puts("-- with some of the words:");
        print_hit(cli, client, &hits[i], fc_clock_wall_ms(), input->asks_about_law);
    }
    free(hits);
    return err;
}

static void print_facet(struct fc_cli *cli, struct fc_unpack *in)
{
    const char *name = get_facet_name(in);
    uint32_t count = fc_unpack_array(in, 0, FC_QUERY_FACET_VALUES_MAX);
    if (count > 0)
        printf("%s%s%s", fc_cli_bold(cli), name, fc_cli_plain(cli));
    for (uint32_t i = 0; i < count && in->err == FC_OK; i++) {
        struct fc_query_value value = get_value(in);
        fputs(i ? ", " : "  ", stdout);
        fc_terminal_put(stdout, value.name, 60, false);
        printf(" %" PRIu64, value.count);
    }
    uint64_t others = fc_unpack_uint(in, UINT64_MAX);
    if (others > 0)
        printf(", and %" PRIu64 " more", others);
    if (count > 0)
        putchar('\n');
}

/* "Krankenhaus" was also looked for as hôpital, ziekenhuis. */
static void print_also(const struct fc_query_also *also, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        bool first = i == 0 || !fc_span_eq(also[i].typed, also[i - 1].typed) ||
                     !also[i].language[0] != !also[i - 1].language[0];
        if (first) {
            fputs(i > 0 ? "\n" : "", stdout);
            fputs(also[i].language[0] ? "also for " : "no match for ", stdout);
            fc_terminal_put(stdout, also[i].typed, 60, false);
            fputs(also[i].language[0] ? ": " : ", searched for: ", stdout);
        } else {
            fputs(", ", stdout);
        }
        fc_terminal_put(stdout, also[i].word, 60, false);
    }
    fputs(count > 0 ? "\n" : "", stdout);
}

static enum fc_err print_answer(struct fc_cli *cli, struct fc_client *client, const struct input *input, struct fc_unpack *in)
{
    fc_unpack_array(in, FC_SEARCH_RESPONSE_FIELDS, FC_SEARCH_RESPONSE_FIELDS);
    uint64_t total = fc_unpack_uint(in, UINT64_MAX);
    bool at_most = fc_unpack_uint(in, 1) == 1;
    uint64_t entries = fc_unpack_uint(in, UINT64_MAX);
    (void)fc_unpack_uint(in, UINT64_MAX);
    printf("%s%" PRIu64 " of %" PRIu64 " entries%s\n", at_most ? "at most " : "", total, entries,
           fc_sentence_has(&input->sentence, FC_PART_NOT_APPLIED) ? " match the rest" : "");
    if (total == 0 && input->hides_supporting)
        fc_cli_note(cli, "register rows and labels were left out; --supporting includes them");
    const enum fc_err err = print_hits(cli, client, input, in);
    if (err != FC_OK)
        return err;
    uint32_t facets = fc_unpack_array(in, 0, FC_FACETS + FC_ATTRIBUTES);
    for (uint32_t i = 0; i < facets && in->err == FC_OK; i++)
        print_facet(cli, in);
    struct fc_span next = fc_unpack_str(in, FC_QUERY_CURSOR_BYTES_MAX);
    struct fc_query_also also[FC_QUERY_ALSO_MAX];
    print_also(also, get_also(in, also));
    struct fc_query_filter filters[FC_QUERY_FILTERS];
    uint32_t count = fc_filters_unpack(in, filters);
    search_print_advice(filters, count, fc_unpack_uint(in, UINT64_MAX));
    uint64_t loose = fc_unpack_uint(in, UINT64_MAX);
    if (loose > 0)
        printf("looser matches: %" PRIu64 " (add match:all to see them)\n", loose);
    const struct progress progress = get_progress(in);
    if (progress.by_verdict)
        search_print_pending(progress.has_rules, progress.pending_verdicts);
    print_offers_progress(&progress);
    fc_search_print_unjudged(cli, progress.unjudged);
    print_caveats(progress.caveats, facets > 0);
    if (next.len > 0 && input->limit > 0)
        printf("more: --next %.*s\n", (int)next.len, (const char *)next.data);
    else if (at_most && input->limit > 0)
        puts("no more hits");
    return fc_unpack_end(in);
}

/* -- as JSON ----------------------------------------------------------------------------------- */

static void hit_json(struct fc_json *json, const struct shown *shown)
{
    fc_search_hit_json(json, &shown->hit, NULL, &shown->check);
    fc_json_end(json);
}

static void facet_json(struct fc_json *json, struct fc_unpack *in)
{
    const char *name = get_facet_name(in);
    uint32_t count = fc_unpack_array(in, 0, FC_QUERY_FACET_VALUES_MAX);
    fc_json_object(json, name);
    fc_json_array(json, "values");
    for (uint32_t i = 0; i < count && in->err == FC_OK; i++) {
        struct fc_query_value value = get_value(in);
        fc_search_value_json(json, &value);
    }
    fc_json_end(json);
    fc_json_uint(json, "others", fc_unpack_uint(in, UINT64_MAX));
    fc_json_end(json);
}

/* Of the terminal: "de" of "de_AT.UTF-8". Empty: it has none. */
static struct fc_span own_language(void)
{
    const char *names[] = {"LC_ALL", "LC_MESSAGES", "LANG"};
    const char *value = NULL;
    for (size_t i = 0; i < 3 && (!value || !value[0]); i++)
        value = getenv(names[i]);
    size_t len = value ? strcspn(value, "_.@") : 0;
    return fc_span(value, len == 2 || len == 3 ? len : 0);
}

static enum fc_err answer_json(struct fc_json *json, const struct input *input,
                               struct fc_unpack *in)
{
    fc_unpack_array(in, FC_SEARCH_RESPONSE_FIELDS, FC_SEARCH_RESPONSE_FIELDS);
    fc_json_object(json, NULL);
    fc_json_uint(json, "total", fc_unpack_uint(in, UINT64_MAX));
    fc_json_bool(json, "at_most", fc_unpack_uint(in, 1) == 1);
    fc_json_uint(json, "entries", fc_unpack_uint(in, UINT64_MAX));
    fc_json_time(json, "as_of", fc_unpack_uint(in, UINT64_MAX));
    uint32_t hits = fc_unpack_array(in, 0, FC_QUERY_LIMIT_MAX);
    fc_json_array(json, "hits");
    for (uint32_t i = 0; i < hits && in->err == FC_OK; i++) {
        struct shown shown;
        get_hit(in, &shown);
        hit_json(json, &shown);
    }
    fc_json_end(json);
    uint32_t facets = fc_unpack_array(in, 0, FC_FACETS + FC_ATTRIBUTES);
    fc_json_object(json, "facets");
    for (uint32_t i = 0; i < facets && in->err == FC_OK; i++)
        facet_json(json, in);
    fc_json_end(json);
    fc_show_span_json(json, "next", fc_unpack_str(in, FC_QUERY_CURSOR_BYTES_MAX));
    struct fc_query_also also[FC_QUERY_ALSO_MAX];
    fc_search_also_json(json, also, get_also(in, also));
    struct fc_query_filter filters[FC_QUERY_FILTERS];
    fc_search_filters_json(json, filters, fc_filters_unpack(in, filters));
    fc_json_uint(json, "truncated_entries", fc_unpack_uint(in, UINT64_MAX));
    fc_json_uint(json, "loose_matches", fc_unpack_uint(in, UINT64_MAX));
    const struct progress progress = get_progress(in);
    fc_search_currencies_json(json, progress.other_currencies);
    fc_search_limits_json(json, progress.caveats);
    if (progress.by_verdict)
        fc_search_pending_json(json, progress.has_rules, progress.pending_verdicts);
    fc_search_offers_json(json, progress.pending_offers, progress.by_attestation, progress.issuers);
    fc_search_copy_unjudged(json, progress.unjudged, &input->note);
    if (input->interpret && strcmp(input->interpret, "no") != 0) {
        const struct fc_buf *text = input->sentence.is_read ? &input->typed : &input->query;
        const enum fc_err err = fc_search_sentence_json(json, &input->sentence, fc_buf_span(text), own_language());
        if (err != FC_OK)
            return err;
    }
    fc_json_end(json);
    return fc_unpack_end(in);
}

static enum fc_exit show(struct fc_cli *cli, struct fc_client *client, const struct input *input, struct fc_unpack *in)
{
    if (!cli->json) {
        enum fc_err err = print_answer(cli, client, input, in);
        return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "answer");
    }
    struct fc_json *json = fc_json_create();
    enum fc_err err = answer_json(json, input, in);
    if (err != FC_OK) {
        fc_json_destroy(json);
        return fc_cli_fail(cli, err, "answer");
    }
    return fc_cli_print_json(cli, json);
}

/* -- asking ------------------------------------------------------------------------------------ */

static enum fc_err check_encoding(struct fc_cli *cli, struct input *input)
{
    struct fc_query query;
    fc_query_init(&query);
    enum fc_err err = fc_query_parse(&query, fc_buf_span(&input->query), &input->note);
    if (err != FC_OK) {
        fc_cli_warn(cli, "%s", input->note.text);
        cli->status = FC_EXIT_USAGE;
    }
    return err;
}

/* What there is to tell of a question; it is read once more where it is answered. */
static void read_note(struct fc_cli *cli, struct input *input)
{
    struct fc_query query;
    fc_query_init(&query);
    if (fc_query_parse(&query, fc_buf_span(&input->query), &input->note) == FC_OK && input->note.text[0])
        fc_cli_note(cli, "%s", input->note.text);
    input->asks_about_law = fc_query_is_about_law(&query);
}

static enum fc_err ask(struct fc_client *client, const struct input *input, struct fc_span query,
                       bool together, struct fc_unpack *in)
{
    const struct fc_search_request request = {.text = query,
                                              .limit = (uint32_t)input->limit,
                                              .facets = input->facets,
                                              .attributes = input->attributes,
                                              .cursor = fc_span_str(input->cursor ? input->cursor : ""),
                                              .language = own_language(),
                                              .demands_all_words = input->exact,
                                              .together = together,
                                              .hide_supporting = input->hides_supporting,
                                              .collapse = input->collapse,
                                              .declined = input->declined,
                                              .declined_count = input->declined_count};
    struct fc_buf arguments = {0};
    fc_search_request_pack(&request, &arguments);
    return fc_client_call(client, FC_VERB_SEARCH, &arguments, in);
}

/* Makes `in` read a copy, because showing the hits makes further calls. */
static enum fc_err keep_answer(struct fc_unpack *in, struct fc_buf *copy)
{
    fc_buf_append(copy, in->data + in->pos, in->len - in->pos);
    fc_unpack_init(in, fc_buf_span(copy));
    return fc_buf_check(copy);
}

/* -- sentences --------------------------------------------------------------------------------- */

/* Reads the start of an answer up to its hits. Returns their number, and sets `*total`. */
static uint32_t get_hit_count(struct fc_unpack *in, uint64_t *total)
{
    fc_unpack_array(in, FC_SEARCH_RESPONSE_FIELDS, FC_SEARCH_RESPONSE_FIELDS);
    *total = fc_unpack_uint(in, UINT64_MAX);
    for (int i = 0; i < 3; i++)
        (void)fc_unpack_uint(in, UINT64_MAX);
    return fc_unpack_array(in, 0, FC_QUERY_LIMIT_MAX);
}

/* The interpreter's lookup. */
static enum fc_err look_up(void *client, const char *text, uint32_t limit,
                           struct fc_sentence_found *found)
{
    const struct input input = {.limit = limit, .exact = true};
    struct fc_unpack in;
    uint64_t total;
    const enum fc_err err = ask(client, &input, fc_span_str(text), false, &in);
    if (err != FC_OK)
        return err;
    const uint32_t hits = get_hit_count(&in, &total);
    found->has_match = total > 0;
    for (uint32_t i = 0; i < hits && in.err == FC_OK; i++) {
        struct shown shown;
        get_hit(&in, &shown);
        if (in.err == FC_OK)
            fc_sentence_found_add(found, &shown.hit);
    }
    return in.err;
}

/* Replaces the query by its reading, if it is a sentence and the user wants that. A script gets
 * a search for the words, and a note if a terminal would have read the sentence. */
static enum fc_err interpret(struct fc_cli *cli, struct fc_client *client, struct input *input)
{
    char language[4];
    const bool is_default = !input->interpret && !cli->json && !input->exact;
    if (!is_default && (!input->interpret || strcmp(input->interpret, "no") == 0))
        return FC_OK;
    (void)snprintf(language, sizeof language, "%.*s", FC_SPAN_ARGS(own_language()));
    const struct fc_sentence_request request = {.text = fc_buf_span(&input->query),
                                                .language = language,
                                                .lookup = look_up,
                                                .ctx = client};
    const enum fc_err err = fc_interpret(&request, &input->sentence);
    if (err != FC_OK || !input->sentence.is_read)
        return err;
    if (is_default && !isatty(STDOUT_FILENO)) {
        fc_search_suggest_reading(cli, &input->sentence);
        fc_sentence_finish(&input->sentence);
        return FC_OK;
    }
    if (!cli->json)
        fc_search_print_reading(&input->sentence, request.text);
    input->typed = input->query;
    input->query = (struct fc_buf){0};
    fc_buf_text(&input->query, input->sentence.query);
    return fc_buf_check(&input->query);
}

static enum fc_exit search(struct fc_cli *cli, struct input *input)
{
    struct fc_client *client = NULL;
    struct fc_unpack in;
    if (check_encoding(cli, input) != FC_OK || fc_client_open(cli, &client) != FC_OK ||
        fc_client_read_as(cli, client, input->reader) != FC_OK) {
        fc_client_close(client);
        return cli->status;
    }
    enum fc_err err = fc_reindex_if_outdated(cli, client);
    if (err != FC_OK) {
        fc_client_close(client);
        return fc_cli_fail(cli, err, "cannot rebuild the search index");
    }
    fc_client_await_offers(client, FC_AWAIT_READ_US);
    /* Programs that read the output get every entry. */
    input->hides_supporting = !input->supporting && !cli->json && isatty(STDOUT_FILENO);
    err = interpret(cli, client, input);
    if (err == FC_OK) {
        read_note(cli, input);
        err = ask(client, input, fc_buf_span(&input->query), !cli->json, &in);
    }
    struct fc_buf answer = {0};
    if (err == FC_OK)
        err = keep_answer(&in, &answer);
    const enum fc_exit status =
        err == FC_OK ? show(cli, client, input, &in) : fc_client_fail(cli, client, err, "search");
    fc_buf_finish(&answer);
    fc_client_close(client);
    return status;
}

/* -- following --------------------------------------------------------------------------------- */

/* A hit as it comes: as in a page of results, or as JSON in a line of its own. */
static enum fc_err show_hit(struct fc_cli *cli, struct fc_client *client, const struct shown *shown)
{
    if (!cli->json) {
        print_hit(cli, client, shown, fc_clock_wall_ms(), false);
        return FC_OK;
    }
    struct fc_json *json = fc_json_create();
    hit_json(json, shown);
    return fc_cli_print_json_line(json);
}

static enum fc_err show_new(struct fc_cli *cli, struct fc_client *client,
                            const struct fc_hash *participant, const struct fc_hash *key_hash)
{
    struct input one = {.limit = 1};
    struct fc_unpack in;
    char text[192];
    snprintf(text, sizeof text, "key:%s participant:%s", fc_hex_of(key_hash),
             fc_hex_of(participant));
    enum fc_err err = ask(client, &one, fc_span_str(text), false, &in);
    struct fc_buf answer = {0};
    if (err != FC_OK)
        return err;
    err = keep_answer(&in, &answer);
    uint32_t hits = get_hit_count(&in, &(uint64_t){0});
    struct shown shown;
    if (hits > 0) /* else it was deleted meanwhile */
        get_hit(&in, &shown);
    if (err == FC_OK && hits > 0 && in.err == FC_OK)
        err = show_hit(cli, client, &shown);
    fc_buf_finish(&answer);
    return err;
}

static enum fc_exit follow(struct fc_cli *cli, struct input *input)
{
    struct fc_client *client = NULL;
    if (check_encoding(cli, input) != FC_OK || fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    /* Following needs no index, so a sentence stays as it is if it cannot be looked up. */
    if (interpret(cli, client, input) == FC_E_NOMEM) {
        fc_client_close(client);
        return fc_cli_fail(cli, FC_E_NOMEM, "search");
    }
    read_note(cli, input);
    fc_client_close(client);
    return fc_search_follow(cli, fc_buf_span(&input->query), show_new);
}

/* "-beta", which getopt would take for options that there are not. */
static bool is_word_left_out(const char *arg)
{
    uint32_t facets = 0;
    if (arg[0] != '-' || !isalpha((unsigned char)arg[1]) || !isalpha((unsigned char)arg[2]))
        return false;
    /* Only -f can have a value that begins with a letter. A cursor after -x begins with a digit. */
    return !(arg[1] == 'f' && fc_search_facets(fc_span_str(arg + 2), &facets, &facets));
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.limit = 20};
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (is_word_left_out(argv[i])) {
            fc_cli_warn(cli,
                        "\"%.60s\" looks like an option: put -- before the words, or quote the "
                        "whole query: fedcat search -- %.60s",
                        argv[i], argv[i]);
            return FC_EXIT_USAGE;
        }
    }
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK && !input.follow) {
        status = search(cli, &input);
    } else if (status == FC_EXIT_OK) {
        status = follow(cli, &input);
    }
    fc_sentence_finish(&input.sentence);
    fc_buf_finish(&input.typed);
    fc_buf_finish(&input.query);
    return status;
}

const struct fc_command fc_command_search = {
    .name = "search",
    .args = "[WORD|FIELD:VALUE|-WORD]...",
    .summary = "Search the entries by their content",
    .help = "You can search with a sentence in any of the EU's languages, such as '8 cores and 32 "
            "GB in Germany under 100 euros'. The sentence is read as filters.\n\n"
            "You can also write filters yourself, such as monthly:<50EUR hosting-only:EU "
            "certified:iso-27001 or license:open format:csv,json modified:>=2024. fedcat help "
            "filters lists them all. Note that country: is the provider's country, while place: is "
            "the area that the data covers.\n\n"
            "Words match in all languages and inflections, with or without accents. If few entries "
            "have all the words, entries with some of them fill the rest of the page. Write a AND "
            "b to require both words, a OR b for either, and NOT a or -a to exclude a word. Write "
            "\"in quotes\" for an exact phrase, stor* for a prefix, and wrod~ to tolerate typos. "
            "If any argument begins with a minus, put -- before the query.\n\n"
            "Results are sorted by relevance. For another order, add sort:monthly, sort:price, "
            "sort:name, sort:modified, or a quantity such as sort:ram. A minus reverses these "
            "orders, as in sort:-monthly. sort:newest and sort:oldest go by arrival at this node. "
            "Add currency:EUR to convert monthly costs at the node's exchange rates.\n\n"
            "A dataset that several participants offer is shown once, with all of those "
            "participants. With --json, each participant's entry is listed separately.\n\n"
            "--follow skips the existing entries, and prints those that arrive from now on. It "
            "goes on after a restart of the node. With --json, it prints one object per line.",
    .example = "fedcat search 'health provider:ovh country:FR \"object storage\" -beta'",
    .options = options,
    .check = check,
    .run = run,
};
