/* Certificate terms. An entry has each scheme that it claims as a value, whatever the date, and a
 * term for each lapse: a time in which none of its certificates of that scheme is valid. A search
 * compares those with its clock, so an expiry writes nothing. */
#include <stdlib.h>

#include "store/index/analyser/filter_terms.h"
#include "store/util/pack.h"

struct span_of_validity {
    uint64_t scheme; /* fc_lapse_scheme */
    int32_t first, last;
};

static void note_validity(struct fc_analyser *analyser, struct fc_buf *spans, const char *name,
                          const struct fc_desc_certificate *certificate)
{
    char key[FC_INDEX_VALUE_BYTES];
    const size_t len =
        fc_facet_values_get(&analyser->values, FC_FACET_CERTIFIED, fc_span_str(name), key);
    const struct span_of_validity span = {fc_lapse_scheme(fc_span(key, len)),
                                          certificate->first_day, certificate->last_day};
    fc_buf_append(spans, &span, sizeof span);
}

static void add_coded(struct fc_analyser *analyser, struct fc_buf *spans,
                      const struct fc_desc_certificate *certificate, bool counts)
{
    const struct fc_code *counted = fc_code_without_edition(certificate->scheme);
    for (const struct fc_code *code = certificate->scheme; code;
         code = fc_code_broader(FC_CODES_SCHEME, code)) {
        const struct fc_span name = fc_span_str(code->code);
        fc_terms_add_filter(analyser, FC_FACET_LABEL, name);
        if (!counts)
            continue;
        if (code == counted)
            fc_terms_add_value(analyser, FC_FACET_CERTIFIED, name);
        else
            fc_terms_add_filter(analyser, FC_FACET_CERTIFIED, name);
        note_validity(analyser, spans, code->code, certificate);
    }
}

/* The name of an unlisted scheme is the one that the entry is counted under. */
static void add_unlisted(struct fc_analyser *analyser, struct fc_buf *spans,
                         const struct fc_desc_certificate *certificate, const char *language)
{
    const char *name = fc_desc_value_name(&certificate->name, NULL, language);
    const struct fc_span text = fc_facet_text(FC_FACET_CERTIFIED, fc_span_str(name));
    /* Only the end of its IRI is a scheme's name, as in "https://example.org/plans/iso-27001". */
    if (fc_facet_code(FC_FACET_CERTIFIED, text))
        return;
    char shortened[FC_INDEX_VALUE_BYTES];
    if (fc_terms_add_alias(analyser, FC_FACET_CERTIFIED, text))
        fc_terms_add_value(analyser, FC_FACET_CERTIFIED, fc_facet_shorten(text, shortened));
    note_validity(analyser, spans, name, certificate);
}

static int compare_spans(const void *a, const void *b)
{
    const struct span_of_validity *left = a, *right = b;
    if (left->scheme != right->scheme)
        return left->scheme < right->scheme ? -1 : 1;
    return (left->first > right->first) - (left->first < right->first);
}

static void add_lapse(struct fc_analyser *analyser, uint64_t scheme, int32_t first, int32_t last)
{
    const struct fc_filter_item item = fc_lapse_item(&(struct fc_lapse){scheme, first, last});
    fc_analyser_add_once(analyser, FC_TAG_FILTER, fc_span(item.bytes, item.len));
}

static void add_lapses(struct fc_analyser *analyser, struct span_of_validity *spans, size_t count)
{
    qsort(spans, count, sizeof *spans, compare_spans);
    for (size_t i = 0; i < count;) {
        const uint64_t scheme = spans[i].scheme;
        int32_t covered = spans[i].last; /* until this day */
        if (spans[i].first > INT32_MIN)
            add_lapse(analyser, scheme, INT32_MIN, spans[i].first - 1);
        for (i++; i < count && spans[i].scheme == scheme; i++) {
            if (covered < INT32_MAX && spans[i].first > covered + 1)
                add_lapse(analyser, scheme, covered + 1, spans[i].first - 1);
            if (spans[i].last > covered)
                covered = spans[i].last;
        }
        if (covered < INT32_MAX)
            add_lapse(analyser, scheme, covered + 1, INT32_MAX);
    }
}

void fc_certificate_terms_add(struct fc_analyser *analyser, const struct fc_description *about)
{
    /* A label names a scheme, but is not certified itself. */
    const bool is_label = about->kind && strcmp(about->kind, "compliance") == 0;
    struct fc_buf spans = {0};
    for (uint32_t i = 0; i < about->certificates.count; i++) {
        const struct fc_desc_certificate *certificate = &about->certificates.items[i];
        const bool counts =
            !is_label && !certificate->inactive && certificate->first_day <= certificate->last_day;
        if (certificate->scheme)
            add_coded(analyser, &spans, certificate, counts);
        else if (counts)
            add_unlisted(analyser, &spans, certificate, about->language);
    }
    analyser->terms.failed |= spans.failed;
    if (spans.len > 0 && !spans.failed)
        add_lapses(analyser, (struct span_of_validity *)(void *)spans.data,
                   spans.len / sizeof(struct span_of_validity));
    fc_buf_finish(&spans);
}
