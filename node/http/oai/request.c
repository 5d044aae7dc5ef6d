#include "node/http/oai/request.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/http/page/markup.h"
#include "node/http/syntax/text.h"
#include "store/core/record/entry.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/pack.h"
#include "store/util/text.h"
#include "store/util/url.h"

#define HASH_PREFIX "urn:fedcat:key:"
static constexpr uint64_t END_S = 253402300800; /* the year 10000 */
enum { DAY_SECONDS = 24 * 3600, QUOTED_BYTES = 40 };

static const char *const argument_names[FC_PMH_ARGUMENTS] = {
    "verb", "identifier", "metadataPrefix", "from", "until", "set", "resumptionToken"};

/* Masks of arguments, for the table of verbs. */
enum {
    IDENTIFIER = 1 << FC_PMH_IDENTIFIER,
    PREFIX = 1 << FC_PMH_PREFIX,
    TOKEN = 1 << FC_PMH_TOKEN,
    SELECTION = 1 << FC_PMH_FROM | 1 << FC_PMH_UNTIL | 1 << FC_PMH_SET,
};

static const struct verb {
    const char *name;
    unsigned required, optional;
} verbs[] = {
    [FC_PMH_IDENTIFY] = {"Identify", 0, 0},
    [FC_PMH_LIST_FORMATS] = {"ListMetadataFormats", 0, IDENTIFIER},
    [FC_PMH_GET_RECORD] = {"GetRecord", IDENTIFIER | PREFIX, 0},
    [FC_PMH_LIST_SETS] = {"ListSets", 0, TOKEN},
    [FC_PMH_LIST_IDENTIFIERS] = {"ListIdentifiers", PREFIX, SELECTION | TOKEN},
    [FC_PMH_LIST_RECORDS] = {"ListRecords", PREFIX, SELECTION | TOKEN},
};

void fc_pmh_request_fail(struct fc_pmh_request *request, const char *code, const char *format, ...)
{
    va_list args;
    if (request->error)
        return;
    request->error = code;
    va_start(args, format);
    vsnprintf(request->message, sizeof request->message, format, args);
    va_end(args);
}

void fc_pmh_request_finish(struct fc_pmh_request *request)
{
    for (size_t i = 0; i < FC_PMH_ARGUMENTS; i++)
        free(request->arguments[i]);
}

/* Section 3.2: no arguments are repeated after badVerb and badArgument. */
void fc_pmh_request_echo(const struct fc_pmh_request *request, struct fc_buf *out)
{
    const char *error = request->error ? request->error : "";
    if (strcmp(error, "badVerb") == 0 || strcmp(error, "badArgument") == 0)
        return;
    for (size_t i = 0; i < FC_PMH_ARGUMENTS; i++)
        if (request->arguments[i])
            fc_markup(out, nullptr, " %s=\"%s\"", argument_names[i], request->arguments[i]);
}

/* Rejects the IRIs that fail as xsd:anyURI, and those that fc_markup_text would change. */
static bool is_uri(const char *text)
{
    if (!fc_iri_ok(text) || strpbrk(text, "[]") || strchr(text, '#') != strrchr(text, '#'))
        return false;
    for (const char *at = strchr(text, '%'); at; at = strchr(at + 1, '%'))
        if (fc_ascii_hex((uint8_t)at[1]) < 0 || fc_ascii_hex((uint8_t)at[2]) < 0)
            return false;

    /* fc_markup_text silently drops some characters. Detect that by the length of its output, which
     * should grow by exactly four bytes for each & ("&amp;") and each ' ("&#39;"). */
    struct fc_buf escaped = {};
    size_t growth = 0;
    for (const char *at = text; *at; at++)
        if (*at == '&' || *at == '\'')
            growth += strlen("amp;");
    fc_markup_text(&escaped, fc_span_str(text));
    bool unchanged = escaped.failed || escaped.len == strlen(text) + growth;
    fc_buf_finish(&escaped);
    return unchanged;
}

void fc_pmh_identifier_write(struct fc_span key, struct fc_buf *out)
{
    char *text = (char *)fc_span_dup(key);
    if (!text)
        out->failed = true;
    bool is_text = text && strlen(text) == key.len && fc_utf8_valid(key);
    if (is_text && is_uri(text) && !fc_span_begins(key, fc_span_str(HASH_PREFIX))) {
        fc_markup_text(out, key);
    } else {
        struct fc_hash hash = fc_key_hash(key);
        fc_markup(out, nullptr, HASH_PREFIX "%s", fc_hex_of(&hash));
    }
    free(text);
}

static bool read_hash(const char *text, struct fc_hash *hash)
{
    return fc_unhex(text, hash->b, sizeof hash->b) == FC_OK;
}

struct fc_hash fc_pmh_identifier_hash(const char *identifier)
{
    struct fc_hash hash;
    struct fc_span text = fc_span_str(identifier);
    bool hashed = fc_span_begins(text, fc_span_str(HASH_PREFIX)) &&
                  read_hash(identifier + strlen(HASH_PREFIX), &hash);
    return hashed ? hash : fc_key_hash(text);
}

/* A token is "verb-format-from-to-after-cursor-size-set-checksum", all in hexadecimal, so it needs
 * no escaping in a URL. The set may be empty. */
char *fc_pmh_token_write(enum fc_pmh_verb verb, const struct fc_pmh_list *list,
                         char out[FC_PMH_TOKEN_BYTES])
{
    char set[65] = "";
    if (list->has_set)
        fc_hex(list->set.b, sizeof list->set.b, set);
    int len = snprintf(out, FC_PMH_TOKEN_BYTES,
                       "%x-%x-%" PRIx64 "-%" PRIx64 "-%" PRIx64 "-%" PRIx64 "-%" PRIx64 "-%s-",
                       (unsigned)verb, (unsigned)list->format, list->from_s, list->to_s,
                       list->after_us, list->cursor, list->size, set);
    struct fc_hash checksum = fc_hash("fedcat.oai.1", fc_span(out, (size_t)len));
    fc_hex(checksum.b, 4, out + len);
    return out;
}

static bool read_token(const char *token, enum fc_pmh_verb verb, struct fc_pmh_list *list)
{
    char canonical[FC_PMH_TOKEN_BYTES], set[65] = "";
    enum { VERB, FORMAT, FROM, TO, AFTER, CURSOR, SIZE, NUMBERS };
    uint64_t numbers[NUMBERS];
    const char *at = token;
    for (size_t i = 0; i < NUMBERS; i++) {
        char *end;
        numbers[i] = strtoull(at, &end, 16);
        /* No valid number exceeds the latest time in microseconds. */
        if (*end != '-' || numbers[i] > END_S * 1000000)
            return false;
        at = end + 1;
    }

    if (numbers[FORMAT] > FC_PMH_DCAT_AP || numbers[FROM] > END_S || numbers[TO] > END_S)
        return false;
    *list = (struct fc_pmh_list){.format = (enum fc_pmh_format)numbers[FORMAT],
                                 .from_s = numbers[FROM],
                                 .to_s = numbers[TO],
                                 .after_us = numbers[AFTER],
                                 .cursor = numbers[CURSOR],
                                 .size = numbers[SIZE]};
    snprintf(set, sizeof set, "%.64s", at);
    list->has_set = read_hash(set, &list->set);
    /* Writing the token again verifies its verb and its checksum. */
    return strcmp(token, fc_pmh_token_write(verb, list, canonical)) == 0;
}

static enum fc_err add_argument(struct fc_pmh_request *request, struct fc_span name,
                                struct fc_span value)
{
    size_t i = 0;
    while (i < FC_PMH_ARGUMENTS && !fc_span_eq(name, fc_span_str(argument_names[i])))
        i++;
    if (i == FC_PMH_ARGUMENTS) {
        fc_pmh_request_fail(request, "badArgument", "Unknown argument \"%.*s\".",
                            (int)fc_utf8_fit(name, QUOTED_BYTES),
                            name.len ? (const char *)name.data : "");
    } else if (request->arguments[i]) {
        fc_pmh_request_fail(request, i == FC_PMH_VERB ? "badVerb" : "badArgument",
                            "The argument \"%s\" is repeated.", argument_names[i]);
    } else {
        request->arguments[i] = (char *)fc_span_dup(value);
        return request->arguments[i] ? FC_OK : FC_E_NOMEM;
    }
    return FC_OK;
}

static enum fc_err read_form(struct fc_pmh_request *request, struct fc_span form)
{
    struct fc_buf name = {}, value = {};
    struct fc_span raw_name, raw_value;
    enum fc_err err = FC_OK;
    /* Ignore trailing spaces and line ends. */
    while (form.len > 0 && memchr(" \r\n", form.data[form.len - 1], 3))
        form.len--;
    while (err == FC_OK && fc_query_next(&form, &raw_name, &raw_value)) {
        fc_buf_clear(&name);
        fc_buf_clear(&value);
        err = fc_percent_decode(raw_name, true, &name);
        if (err == FC_OK)
            err = fc_percent_decode(raw_value, true, &value);
        if (err == FC_OK &&
            !(fc_utf8_valid(fc_buf_span(&name)) && fc_utf8_valid(fc_buf_span(&value))))
            err = FC_E_FORMAT;
        if (err == FC_OK && name.len + value.len > 0)
            err = add_argument(request, fc_buf_span(&name), fc_buf_span(&value));
    }
    fc_buf_finish(&name);
    fc_buf_finish(&value);
    if (err == FC_E_FORMAT)
        fc_pmh_request_fail(request, "badArgument", "Arguments must be percent-encoded UTF-8.");
    return err == FC_E_FORMAT ? FC_OK : err;
}

static void read_verb(struct fc_pmh_request *request)
{
    const char *name = request->arguments[FC_PMH_VERB];
    for (size_t i = 0; name && i < sizeof verbs / sizeof verbs[0]; i++) {
        if (strcmp(name, verbs[i].name) == 0) {
            request->verb = (enum fc_pmh_verb)i;
            return;
        }
    }
    request->error = nullptr; /* badVerb replaces any earlier error */
    fc_pmh_request_fail(request, "badVerb",
                        "The argument \"verb\" must be Identify, ListMetadataFormats, ListSets, "
                        "ListIdentifiers, ListRecords or GetRecord.");
}

/* Whether the text fits the schema's metadataPrefixType or, with `allow_colons`, its
 * setSpecType. */
static bool is_valid_name(const char *text, bool allow_colons)
{
    size_t len = 0; /* of the current segment between colons; none may be empty */
    for (; *text; text++)
        if (allow_colons && *text == ':' && len > 0)
            len = 0;
        else if (fc_ascii_letter(*text) || fc_ascii_digit(*text) || strchr("-_.!~*'()", *text))
            len++;
        else
            return false;
    return len > 0;
}

static void check_arguments(struct fc_pmh_request *request)
{
    const struct verb *verb = &verbs[request->verb];
    for (unsigned i = FC_PMH_IDENTIFIER; i < FC_PMH_ARGUMENTS; i++) {
        const char *value = request->arguments[i];
        bool required = verb->required & (1u << i);
        bool optional = verb->optional & (1u << i);
        if (value && !required && !optional)
            fc_pmh_request_fail(request, "badArgument", "%s does not take the argument \"%s\".",
                                verb->name, argument_names[i]);
        if (!value && required && !request->arguments[FC_PMH_TOKEN])
            fc_pmh_request_fail(request, "badArgument", "%s needs the argument \"%s\".", verb->name,
                                argument_names[i]);
        if (value && i == FC_PMH_IDENTIFIER && !is_uri(value))
            fc_pmh_request_fail(request, "badArgument", "\"identifier\" must be a URI.");
        if (value && (i == FC_PMH_PREFIX || i == FC_PMH_SET) &&
            !is_valid_name(value, i == FC_PMH_SET))
            fc_pmh_request_fail(request, "badArgument",
                                "\"%s\" is empty or has characters that are not allowed.",
                                argument_names[i]);
    }
}

/* Parses the argument "from" or "until" as Unix time in seconds. A day without a time means its
 * first second for "from", and its last second for "until". Returns `fallback` if the argument is
 * absent, or after reporting that it is invalid. */
static int64_t read_date(struct fc_pmh_request *request, enum fc_pmh_argument which,
                         int64_t fallback)
{
    const char *text = request->arguments[which];
    struct fc_date date;
    if (!text)
        return fallback;
    size_t len = strlen(text);
    bool is_day = len == strlen("2026-03-31");
    bool has_time = len == strlen("2026-03-31T10:00:00Z") && text[10] == 'T' && text[19] == 'Z';
    if (!(is_day || has_time) || text[4] != '-' || text[7] != '-' ||
        !fc_date_parse(fc_span(text, len), FC_DATE_XSD, &date) || date.year == 0) {
        fc_pmh_request_fail(request, "badArgument",
                            "\"%s\" must be a UTC date such as 2026-03-31 or 2026-03-31T10:00:00Z.",
                            argument_names[which]);
        return fallback;
    }
    int64_t seconds = fc_date_ms(&date) / 1000;
    if (is_day && which == FC_PMH_UNTIL)
        seconds += DAY_SECONDS - 1;
    return seconds;
}

static uint64_t clamp_time(int64_t seconds)
{
    if (seconds < 0)
        return 0;
    return (uint64_t)seconds > END_S ? END_S : (uint64_t)seconds;
}

/* Fills in `request->list` from the arguments that select the format, the period and the set. */
static void read_list(struct fc_pmh_request *request)
{
    struct fc_pmh_list *list = &request->list;
    char *const *given = request->arguments;
    const char *prefix = given[FC_PMH_PREFIX] ? given[FC_PMH_PREFIX] : "oai_dc";
    int64_t from = read_date(request, FC_PMH_FROM, INT64_MIN);
    int64_t until = read_date(request, FC_PMH_UNTIL, END_S);
    if (given[FC_PMH_FROM] && given[FC_PMH_UNTIL] &&
        strlen(given[FC_PMH_FROM]) != strlen(given[FC_PMH_UNTIL]))
        fc_pmh_request_fail(request, "badArgument",
                            "\"from\" and \"until\" must both be days, or both have a time.");
    if (from > until)
        fc_pmh_request_fail(request, "badArgument", "\"from\" must not be later than \"until\".");

    list->from_s = clamp_time(from);
    list->to_s = clamp_time(until + 1);
    list->format = strcmp(prefix, "dcat_ap") == 0 ? FC_PMH_DCAT_AP : FC_PMH_DUBLIN_CORE;
    if (list->format == FC_PMH_DUBLIN_CORE && strcmp(prefix, "oai_dc") != 0)
        fc_pmh_request_fail(request, "cannotDisseminateFormat",
                            "\"metadataPrefix\" must be dcat_ap or oai_dc.");

    list->has_set = given[FC_PMH_SET] != nullptr;
    if (list->has_set && !read_hash(given[FC_PMH_SET], &list->set))
        list->set = (struct fc_hash){}; /* matches no participant */
}

/* Replaces `request->list` with the list that the resumption token encodes. The protocol allows no
 * argument but the verb next to a token. However, the importer of piveau, a data portal software,
 * repeats its first request's arguments every time. So arguments that agree with the token are
 * accepted. */
static void apply_token(struct fc_pmh_request *request)
{
    char *const *given = request->arguments;
    struct fc_pmh_list repeated = request->list, *list = &request->list;
    bool valid = read_token(given[FC_PMH_TOKEN], request->verb, list);
    bool same_format = valid && repeated.format == list->format;
    bool same_from = valid && repeated.from_s == list->from_s;
    bool same_until = valid && repeated.to_s == list->to_s;
    bool same_set = valid && list->has_set && fc_hash_eq(&repeated.set, &list->set);

    if ((given[FC_PMH_PREFIX] && !same_format) || (given[FC_PMH_FROM] && !same_from) ||
        (given[FC_PMH_UNTIL] && !same_until) || (given[FC_PMH_SET] && !same_set))
        fc_pmh_request_fail(request, "badArgument",
                            "Send \"resumptionToken\" with no other argument than \"verb\".");
    if (!valid)
        fc_pmh_request_fail(request, "badResumptionToken",
                            "This is not a resumption token of %s. Start the list again.",
                            verbs[request->verb].name);
}

enum fc_err fc_pmh_request_parse(struct fc_pmh_request *request, struct fc_span query,
                                 struct fc_span body)
{
    *request = (struct fc_pmh_request){};
    enum fc_err err = read_form(request, query);
    if (err == FC_OK)
        err = read_form(request, body);
    if (err != FC_OK)
        return err;
    read_verb(request);
    check_arguments(request);
    read_list(request);
    if (request->arguments[FC_PMH_TOKEN])
        apply_token(request);
    return FC_OK;
}
