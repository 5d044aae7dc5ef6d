/* Index terms for the certificates that an offer claims. A scheme is a kind of certificate, such as
 * ISO 27001.
 *
 * An entry is indexed under every scheme that it claims, whatever the dates. In addition, it gets a
 * term for each lapse, which is a time in which none of its certificates of that scheme is valid. A
 * certificate for 2025 alone gives two lapses: until the end of 2024, and from 2026 on. A search
 * leaves out the entries that have a lapse today, so the index need not change when a certificate
 * expires. */
#include <stdlib.h>

#include "store/index/analyser/filter_terms.h"
#include "store/model/codes/schemes.h"
#include "store/util/pack.h"

struct validity_period {
    uint64_t scheme;     /* a hash of the scheme's normalised name */
    int32_t first, last; /* days since 1970, inclusive */
};

/* Appends the certificate's struct validity_period to `periods`, under the scheme `name`. */
static void record_validity(struct fc_analyser *analyser, struct fc_buf *periods, const char *name,
                            const struct fc_desc_certificate *certificate)
{
    char key[FC_INDEX_VALUE_BYTES];
    const size_t len =
        fc_facet_normalise_cached(&analyser->values, FC_FACET_CERTIFIED, fc_span_str(name), key);
    const struct validity_period period = {fc_lapse_scheme(fc_span(key, len)),
                                           certificate->first_day, certificate->last_day};
    fc_buf_append(periods, &period, sizeof period);
}

/* Adds a certificate whose scheme is in the built-in code list. The entry then matches the filter
 * `label:` for that scheme and all broader ones. If `certifies` is set, it matches `certified:` for
 * them too.
 *
 * Facet counts list the entry only under the scheme without its edition: "iso-27001" for
 * "iso-27001:2022". The other codes become filter terms, which match but are not counted. */
static void add_listed_scheme(struct fc_analyser *analyser, struct fc_buf *periods,
                              const struct fc_desc_certificate *certificate, bool certifies)
{
    const struct fc_code *counted_code = fc_code_without_edition(certificate->scheme);
    const struct fc_scheme_matches matches = fc_scheme_matches(certificate->scheme);
    for (size_t i = 0; i < matches.count; i++) {
        const struct fc_code *code = matches.items[i];
        const struct fc_span name = fc_span_str(code->code);
        fc_terms_add_filter(analyser, FC_FACET_LABEL, name);
        if (!certifies)
            continue;
        if (code == counted_code)
            fc_terms_add_value(analyser, FC_FACET_CERTIFIED, name);
        else
            fc_terms_add_filter(analyser, FC_FACET_CERTIFIED, name);
        record_validity(analyser, periods, code->code, certificate);
    }
}

/* A scheme that is not in the code list is counted under its name. */
static void add_unlisted_scheme(struct fc_analyser *analyser, struct fc_buf *periods,
                                const struct fc_desc_certificate *certificate, const char *language)
{
    const char *name = fc_desc_value_name(&certificate->name, nullptr, language);
    const struct fc_span text = fc_facet_text(FC_FACET_CERTIFIED, fc_span_str(name));
    /* An IRI that merely ends in a listed scheme's name, such as
     * "https://example.org/plans/iso-27001", must not pass for that scheme. */
    if (fc_facet_code(FC_FACET_CERTIFIED, text))
        return;

    char shortened[FC_INDEX_VALUE_BYTES];
    /* Count the name only if its normalised form is new to this entry. */
    if (fc_terms_add_alias(analyser, FC_FACET_CERTIFIED, text))
        fc_terms_add_value(analyser, FC_FACET_CERTIFIED, fc_facet_shorten(text, shortened));
    record_validity(analyser, periods, name, certificate);
}

static int compare_periods(const void *a, const void *b)
{
    const struct validity_period *left = a, *right = b;
    if (left->scheme != right->scheme)
        return left->scheme < right->scheme ? -1 : 1;
    return (left->first > right->first) - (left->first < right->first);
}

static void add_lapse(struct fc_analyser *analyser, uint64_t scheme, int32_t first, int32_t last)
{
    const struct fc_filter_item item = fc_lapse_item(&(struct fc_lapse){scheme, first, last});
    fc_analyser_add_once(analyser, FC_TAG_FILTER, fc_span(item.bytes, item.len));
}

/* For each scheme, adds a lapse before its first period, in each gap, and after its last period. */
static void add_lapses(struct fc_analyser *analyser, struct validity_period *periods, size_t count)
{
    qsort(periods, count, sizeof *periods, compare_periods);
    for (size_t i = 0; i < count;) {
        const uint64_t scheme = periods[i].scheme;
        int32_t valid_until = periods[i].last;
        if (periods[i].first > INT32_MIN)
            add_lapse(analyser, scheme, INT32_MIN, periods[i].first - 1);
        for (i++; i < count && periods[i].scheme == scheme; i++) {
            if (valid_until < INT32_MAX && periods[i].first > valid_until + 1)
                add_lapse(analyser, scheme, valid_until + 1, periods[i].first - 1);
            if (periods[i].last > valid_until)
                valid_until = periods[i].last;
        }
        if (valid_until < INT32_MAX)
            add_lapse(analyser, scheme, valid_until + 1, INT32_MAX);
    }
}

void fc_certificate_terms_add(struct fc_analyser *analyser, const struct fc_description *about)
{
    /* An entry of the kind "compliance" is a label. It names a scheme, but is not certified
     * itself. */
    const bool is_label = about->kind && strcmp(about->kind, "compliance") == 0;
    struct fc_buf periods = {};
    for (uint32_t i = 0; i < about->certificates.count; i++) {
        const struct fc_desc_certificate *certificate = &about->certificates.items[i];
        const bool certifies =
            !is_label && !certificate->inactive && certificate->first_day <= certificate->last_day;
        if (certificate->scheme)
            add_listed_scheme(analyser, &periods, certificate, certifies);
        else if (certifies)
            add_unlisted_scheme(analyser, &periods, certificate, about->language);
    }

    analyser->terms.failed |= periods.failed;
    if (periods.len > 0 && !periods.failed)
        add_lapses(analyser, (struct validity_period *)(void *)periods.data,
                   periods.len / sizeof(struct validity_period));
    fc_buf_finish(&periods);
}
