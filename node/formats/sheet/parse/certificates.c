/* Reads a certificate from a cell: "ISO 27001 (auditor: NAME, from DATE, until DATE, URL)". */
#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/partial_match.h"
#include "store/util/ascii.h"

enum { KEYWORD_BYTES = 48 };
enum detail { AUDITOR, FROM, UNTIL, DETAIL_URL, DETAIL_COUNT };

/* The words that introduce each detail, as named in service_words.txt. A link has none. */
static const char *const keywords[DETAIL_URL] = {"auditor", "from", "until"};

struct certificate {
    const char *values[DETAIL_COUNT]; /* NULL if not given */
    const char *unclear; /* the first part that is unrecognised or repeats a detail, or NULL */
    bool has_bare_date;  /* `unclear` is a date without a keyword */
};

static const struct fc_code *scheme_of(struct fc_span text)
{
    return fc_code_find(FC_CODES_SCHEME, text);
}

/* Finds the longest keyword, in any language, that `text` starts with. Sets `*detail` and returns
 * the value after it, or returns NULL if there is none. */
static const char *after_keyword(const char *text, enum detail *detail)
{
    const char *rest = nullptr;
    for (size_t len = 1; len < KEYWORD_BYTES && text[len - 1] && text[len]; len++) {
        const char *value = text + len + strspn(text + len, ": ");
        if (value == text + len || !*value)
            continue; /* a separator and a value must follow the keyword */
        for (enum detail each = AUDITOR; each < DETAIL_URL; each++) {
            if (fc_service_word_is(fc_span(text, len), keywords[each])) {
                *detail = each;
                rest = value;
            }
        }
    }
    return rest;
}

static bool is_date(const char *text)
{
    char date[FC_LOCAL_BYTES];
    return fc_local_parse_date(text, false, "", date) || fc_local_parse_date(text, true, "", date);
}

static void set_detail(struct certificate *certificate, enum detail detail, const char *value)
{
    if (certificate->values[detail] && !certificate->unclear)
        certificate->unclear = value;
    certificate->values[detail] = value;
}

/* Reads a period such as "2026-01-31 – 2029-01-30" or "31.01.2026 bis 30.01.2029", by trying each
 * position as the split. Returns whether the text is one. */
static bool read_period(struct fc_sheet_model *model, const char *text,
                        struct certificate *certificate)
{
    for (size_t len = 1; len < FC_LOCAL_BYTES && text[len - 1] && text[len]; len++) {
        const char *at = text + len, *end = nullptr;
        enum detail detail = UNTIL;
        if (strncmp(at, "–", strlen("–")) == 0)
            end = at + strlen("–");
        else if (*at == '-')
            end = at + 1;
        else if (*at == ' ')
            end = after_keyword(at + 1, &detail);
        if (!end || detail != UNTIL)
            continue;
        end += strspn(end, " ");
        if (!is_date(end))
            continue;
        const char *start = fc_sheet_copy_text(model, fc_ascii_trim(fc_span(text, len)));
        if (is_date(start)) {
            set_detail(certificate, FROM, start);
            set_detail(certificate, UNTIL, end);
            return true;
        }
    }
    return false;
}

/* Classifies one detail as a period, a keyword with its value, or a URL. Anything else is recorded
 * as unclear. */
static void read_detail(struct fc_sheet_model *model, const char *text,
                        struct certificate *certificate)
{
    enum detail detail = FROM;
    const char *value = after_keyword(text, &detail);
    if (detail != AUDITOR && value && !strpbrk(value, "0123456789"))
        value = nullptr; /* not a date, as in "to be confirmed" */
    const char *url = strchr(text, ' ') ? nullptr : fc_sheet_parse_url(model, text);
    /* `detail` is still FROM if there was no keyword, so this accepts both "from A to B" and "A to
     * B". */
    if (detail == FROM && read_period(model, value ? value : text, certificate))
        return;
    if (value) {
        set_detail(certificate, detail, value);
    } else if (url) {
        set_detail(certificate, DETAIL_URL, url);
    } else if (!certificate->unclear) {
        certificate->unclear = text;
        certificate->has_bare_date = is_date(text);
    }
}

/* Returns the length of the first detail, which ends at a line break, a semicolon or a comma. The
 * commas in "Acme, Inc.", in "March 31, 2027" and in URLs do not count. */
static size_t detail_length(struct fc_span text)
{
    for (size_t at = 0; at + 1 < text.len; at++) {
        if (text.data[at] == '\n' || (text.data[at] == ';' && text.data[at + 1] == ' '))
            return at;
        if (text.data[at] != ',' || !fc_ascii_space(text.data[at + 1]))
            continue;
        /* Look at the text after this comma, up to the next semicolon or comma. */
        struct fc_span rest = fc_span_from(text, at + 2);
        rest = fc_span_take(&rest, ';');
        const struct fc_span next = fc_span_take(&rest, ',');
        const bool is_year = next.len == 4 && fc_span_is_made_of(next, "0123456789");
        if (!is_year && !fc_sheet_is_legal_form(next))
            return at;
    }
    return text.len;
}

static struct certificate read_details(struct fc_sheet_model *model, struct fc_span text)
{
    struct certificate certificate = {};
    while (text.len > 0) {
        const size_t len = detail_length(text);
        read_detail(model, fc_sheet_copy_text(model, fc_ascii_strip(fc_span(text.data, len))),
                    &certificate);
        text = fc_span_from(text, len < text.len ? len + 1 : len);
    }
    return certificate;
}

static bool has_details(const struct certificate *certificate)
{
    for (size_t i = 0; i < DETAIL_COUNT; i++)
        if (certificate->values[i])
            return true;
    return certificate->has_bare_date;
}

/* Adds the dates of validity. Returns false after reporting that they are invalid or out of
 * order. */
static bool add_dates(const struct fc_sheet_item *item, const struct certificate *certificate,
                      struct fc_sheet_node *node)
{
    static const char *const predicates[DETAIL_COUNT] = {[FROM] = FC_SERVICE_SCHEMA "validFrom",
                                                         [UNTIL] = FC_SERVICE_SCHEMA "expires"};
    const char *dates[DETAIL_COUNT] = {};
    for (size_t i = FROM; i <= UNTIL; i++) {
        if (!certificate->values[i])
            continue;
        /* FC_COL_VALID_UNTIL only tells the parser to expect a date. */
        dates[i] = fc_sheet_parse_date_or_number(item->reading, item->cell, FC_COL_VALID_UNTIL,
                                                 certificate->values[i]);
        if (!dates[i])
            return false;
        fc_sheet_add_statement(&item->reading->model, node, predicates[i],
                               fc_sheet_literal(dates[i], fc_local_date_type(dates[i]), ""));
    }

    /* ISO dates sort as text. Compare only as far as the end is given, so that "from 2026-05-01,
     * until 2026" is in order. */
    if (!dates[FROM] || !dates[UNTIL] ||
        strncmp(dates[FROM], dates[UNTIL], strlen(dates[UNTIL])) <= 0)
        return true;
    fc_sheet_report(item->reading, item->cell, "conflict", false,
                    "the certificate ends on %s, before it starts on %s: correct the dates",
                    dates[UNTIL], dates[FROM]);
    return false;
}

static void add_auditor_and_link(struct fc_sheet_model *model,
                                 const struct certificate *certificate, struct fc_sheet_node *node)
{
    if (certificate->values[DETAIL_URL])
        fc_sheet_add_statement(
            model, node, FC_SERVICE_SCHEMA "url",
            fc_sheet_link_to(fc_sheet_node(model, certificate->values[DETAIL_URL], nullptr)));
    if (!certificate->values[AUDITOR])
        return;
    struct fc_sheet_node *auditor = fc_sheet_node(model, nullptr, FC_SERVICE_SCHEMA "Organization");
    fc_sheet_add_text(model, auditor, FC_SERVICE_SCHEMA "name", certificate->values[AUDITOR]);
    fc_sheet_add_statement(model, node, FC_SERVICE_SCHEMA "issuedBy", fc_sheet_link_to(auditor));
}

/* Splits "NAME (DETAILS)", and returns the name. If the brackets hold no recognised detail, they
 * stay part of the name, so "ISO 27001 (planned)" does not count as ISO 27001. */
static struct fc_span split_certificate(const struct fc_sheet_item *item,
                                        struct certificate *certificate)
{
    struct fc_span text = fc_span_str(item->text), name = text, inside;
    *certificate = (struct certificate){};
    if (!scheme_of(text) && fc_sheet_split_brackets(text, &name, &inside))
        *certificate = read_details(&item->reading->model, inside);
    if (has_details(certificate) && name.len > 0)
        return name;
    *certificate = (struct certificate){};
    return text;
}

/* Makes a schema:Certification node. */
static bool new_certificate(const struct fc_sheet_item *item, const char *name,
                            struct certificate certificate, struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &item->reading->model;
    /* The cell's hyperlink belongs to the certificate if the cell lists no other. */
    if (!certificate.values[DETAIL_URL] && item->cell->link[0] &&
        strcmp(item->text, item->cell->text) == 0)
        certificate.values[DETAIL_URL] = fc_sheet_parse_url(model, item->cell->link);

    struct fc_sheet_node *node = fc_sheet_node(model, nullptr, FC_SERVICE_SCHEMA "Certification");
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "name", name);
    add_auditor_and_link(model, &certificate, node);
    *value = fc_sheet_link_to(node);
    return add_dates(item, &certificate, node);
}

static bool is_scheme(struct fc_span text)
{
    return scheme_of(text) != nullptr;
}

bool fc_sheet_parse_certificate(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                                struct fc_span *remainder)
{
    struct certificate certificate;
    const struct fc_span name = split_certificate(item, &certificate);
    if (certificate.unclear) {
        fc_sheet_report(item->reading, item->cell, "unclear_value", false,
                        "it is unclear what \"%.60s\" says about the certificate: write it like %s",
                        certificate.unclear, FC_SHEET_CERTIFICATE_EXAMPLE);
        return false;
    }
    *remainder = fc_sheet_remainder(name, is_scheme);
    if (remainder->len > 0)
        return true;
    /* A bare number, like the second item of "ISO 27001, 27017", gets its scheme's full name. */
    const char *text = fc_span_is_made_of(name, "0123456789:-")
                           ? scheme_of(name)->name
                           : fc_sheet_copy_text(&item->reading->model, name);
    return new_certificate(item, text, certificate, value);
}

/* The certificate of an unlisted scheme keeps its details. */
bool fc_sheet_certificate_as_text(const struct fc_sheet_item *item,
                                  struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &item->reading->model;
    struct certificate certificate;
    const char *name = fc_sheet_copy_text(model, split_certificate(item, &certificate));
    if (certificate.unclear)
        return new_certificate(item, item->text, (struct certificate){}, value);
    if (is_scheme(fc_span_str(name)))
        name = fc_sheet_mark_unclear(model, name);
    return new_certificate(item, name, certificate, value);
}
