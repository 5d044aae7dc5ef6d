#include "node/formats/lists/ecb_rates.h"

#include <stdio.h>

#include "node/formats/convert/xml_map/xml_sniff.h"
#include "store/rdf/parse/xml_events.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/text.h"
#include "store/util/text_encoding.h"

enum { DAY_MS = 24 * 60 * 60 * 1000, SNIFFED_BYTES = 4096 };

bool fc_ecb_rates_detect(struct fc_span bytes)
{
    struct fc_buf storage = {};
    struct fc_span text = {};
    char name[FC_XML_NAME_BYTES];
    unsigned cubes = 0;
    const struct fc_span start =
        fc_span(bytes.data, bytes.len < SNIFFED_BYTES ? bytes.len : SNIFFED_BYTES);
    if (!fc_span_contains(start, "<") || fc_decode(start, &storage, &text) != FC_OK)
        text = start;
    const bool may_be_rates = fc_xml_begins(text) && fc_span_contains(text, "currency");
    while (may_be_rates && cubes < 2 && fc_xml_next_name(&text, name))
        cubes += strcmp(name, "Cube") == 0;
    fc_buf_finish(&storage);
    return cubes == 2;
}

struct reader {
    struct fc_price_list *list;
    struct fc_error *error;
    uint64_t now_ms;
    unsigned depth, day_depth; /* `day_depth` is 0 outside a day */
    bool is_latest_day, is_in_sender;
    struct fc_buf sender;
};

/* A date in the future would keep the rates current for ever. A day is allowed for time zones. */
static enum fc_err begin_day(struct reader *reader, const char *text)
{
    struct fc_price_list *list = reader->list;
    struct fc_date date;
    if (!fc_date_parse(fc_ascii_trim(fc_span_str(text)), FC_DATE_ISO8601, &date) ||
        date.precision < FC_DATE_DAY || fc_date_ms(&date) <= 0)
        return fc_error_set(reader->error, FC_E_FORMAT,
                            "its day \"%.40s\" is no date such as 2027-01-31", text);
    const uint64_t date_ms = (uint64_t)fc_date_ms(&date);
    if (date_ms > reader->now_ms + DAY_MS)
        return fc_error_set(
            reader->error, FC_E_FORMAT,
            "its day %.40s is in the future: check the file and this machine's clock", text);
    reader->day_depth = reader->depth;
    reader->is_latest_day = date_ms >= list->dated_ms;
    if (date_ms > list->dated_ms)
        list->rates = (struct fc_rates){.per_euro = {[FC_EURO_RANK] = 1}};
    if (reader->is_latest_day)
        list->dated_ms = date_ms;
    return FC_OK;
}

/* A currency in which fedcat computes no costs is checked, but not kept. */
static enum fc_err add_rate(struct reader *reader, const char *currency, const char *text)
{
    double rate;
    if (reader->day_depth == 0)
        return fc_error_set(reader->error, FC_E_FORMAT,
                            "the rate of %.10s is not inside a Cube with a time", currency);
    if (!fc_rate_read(fc_ascii_trim(fc_span_str(text)), &rate))
        return fc_error_set(reader->error, FC_E_FORMAT,
                            "the rate \"%.40s\" of %.10s is not a positive number such as 1.1617",
                            text, currency);
    const unsigned rank = fc_currency_rank(currency);
    double *kept = &reader->list->rates.per_euro[rank];
    if (!reader->is_latest_day || rank == 0)
        return FC_OK;
    if (*kept != 0 && *kept != rate)
        return fc_error_set(reader->error, FC_E_FORMAT,
                            "%.10s has two rates on one day, or the euro has one other than 1",
                            currency);
    *kept = rate;
    return FC_OK;
}

static enum fc_err on_start(void *ctx, const char *name, const char **attributes,
                            struct fc_span tag)
{
    struct reader *reader = ctx;
    (void)tag;
    reader->depth++;
    reader->is_in_sender = strcmp(fc_xml_local_name(name), "name") == 0 && reader->sender.len == 0;
    if (strcmp(fc_xml_local_name(name), "Cube") != 0)
        return FC_OK;
    const char *time = fc_xml_attribute_of(attributes, "time", nullptr);
    const char *currency = fc_xml_attribute_of(attributes, "currency", nullptr);
    if (time)
        return begin_day(reader, time);
    if (currency)
        return add_rate(reader, currency, fc_xml_attribute_of(attributes, "rate", ""));
    return FC_OK;
}

static enum fc_err on_end(void *ctx, const char *name, struct fc_span tag)
{
    struct reader *reader = ctx;
    (void)name;
    (void)tag;
    if (reader->depth == reader->day_depth)
        reader->day_depth = 0;
    reader->depth--;
    reader->is_in_sender = false;
    return FC_OK;
}

static enum fc_err on_text(void *ctx, struct fc_span text)
{
    struct reader *reader = ctx;
    if (reader->is_in_sender)
        fc_buf_put(&reader->sender, text);
    return fc_buf_check(&reader->sender);
}

static bool has_any_rate(const struct fc_rates *rates)
{
    for (unsigned rank = FC_EURO_RANK + 1; rank <= FC_CURRENCIES_MAX; rank++)
        if (rates->per_euro[rank] > 0)
            return true;
    return false;
}

enum fc_err fc_ecb_rates_read(struct fc_span bytes, uint64_t now_ms, struct fc_price_list *list,
                              struct fc_error *error)
{
    struct fc_error problem = {};
    struct reader reader = {.list = list, .error = &problem, .now_ms = now_ms};
    const struct fc_xml_events events = {&reader, on_start, on_end, on_text};
    struct fc_rdf_diagnostics diagnostics = {};
    list->is_rates = true;
    list->dated_ms = 0;
    list->rates = (struct fc_rates){};
    enum fc_err err = fc_xml_events_read(bytes, &events, &diagnostics, error);
    if (problem.text[0])
        err = fc_error_set(error, FC_E_FORMAT, "no exchange rates were taken: %s", problem.text);
    else if (err == FC_OK && !has_any_rate(&list->rates))
        err = fc_error_set(error, FC_E_FORMAT, "its latest day has no rate of a known currency");
    struct fc_span sender = fc_ascii_trim(fc_buf_span(&reader.sender));
    sender.len = fc_utf8_fit(sender, sizeof list->rates.sender - 1);
    if (fc_text_valid(sender, 1, sizeof list->rates.sender - 1))
        memcpy(list->rates.sender, sender.data, sender.len);
    fc_buf_finish(&reader.sender);
    fc_rdf_diagnostics_finish(&diagnostics);
    return err;
}
