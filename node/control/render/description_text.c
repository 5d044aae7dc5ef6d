/* Prints an entry's description for `fedcat get`. Each field has its label in a left-hand column,
 * and one value on each line. */
#include <inttypes.h>
#include <string.h>

#include "node/control/render/citation.h"
#include "node/control/render/description.h"
#include "node/os/terminal.h"
#include "store/model/description/buyer_filters.h"

struct printer {
    FILE *out;
    const char *language; /* the document's own */
    const char *label;    /* of the next line; the following ones have none */
};

static void put_text(const struct printer *printer, const char *text)
{
    fc_terminal_put_unwrapped(printer->out, fc_span_str(text));
}

static void begin_line(struct printer *printer)
{
    fprintf(printer->out, "%-14s", printer->label);
    printer->label = "";
}

static void print_values(struct printer *printer, const char *label, struct fc_desc_values values)
{
    printer->label = label;
    for (uint32_t i = 0; i < values.count; i++) {
        const char *name = fc_desc_value_name(&values.items[i], nullptr, printer->language);
        const char *iri = values.items[i].iri;
        begin_line(printer);
        put_text(printer, name);
        if (iri && strcmp(iri, name) != 0) {
            fputs("  ", printer->out);
            put_text(printer, iri);
        }
        fputc('\n', printer->out);
    }
}

static void print_lines(struct printer *printer, const char *label, struct fc_desc_strings lines)
{
    printer->label = label;
    for (uint32_t i = 0; i < lines.count; i++) {
        begin_line(printer);
        put_text(printer, lines.items[i]);
        fputc('\n', printer->out);
    }
}

/* Prints a "license" line for each licence, with only its IRI, or its name if it has no IRI,
 * because scripts read these lines. The known names of those IRIs follow on "license_name"
 * lines. */
static void print_licenses(struct printer *printer, struct fc_desc_values licenses)
{
    printer->label = "license";
    for (uint32_t i = 0; i < licenses.count; i++) {
        const struct fc_desc_value *license = &licenses.items[i];
        begin_line(printer);
        put_text(printer, license->iri ? license->iri
                                       : fc_desc_value_name(license, nullptr, printer->language));
        fputc('\n', printer->out);
    }
    printer->label = "license_name";
    for (uint32_t i = 0; i < licenses.count; i++) {
        const struct fc_desc_value *license = &licenses.items[i];
        if (license->iri && (license->code || license->labels.count > 0)) {
            begin_line(printer);
            put_text(printer, fc_desc_value_name(license, nullptr, printer->language));
            fputc('\n', printer->out);
        }
    }
}

static void print_periods(struct printer *printer, const struct fc_description *about)
{
    printer->label = "period";
    for (uint32_t i = 0; i < about->period_count; i++) {
        begin_line(printer);
        put_text(printer, about->periods[i].start ? about->periods[i].start : "..");
        fputc('/', printer->out);
        put_text(printer, about->periods[i].end ? about->periods[i].end : "..");
        fputc('\n', printer->out);
    }
}

/* Prints all contacts; the summary's "contact" line shows only one. */
static void print_contacts(struct printer *printer, struct fc_desc_agents contacts)
{
    printer->label = "contacts";
    for (uint32_t i = 0; i < contacts.count; i++) {
        const struct fc_desc_agent *agent = &contacts.items[i];
        const struct fc_desc_text *name =
            fc_desc_text_for(agent->names, nullptr, printer->language);
        const char *parts[] = {name ? name->text : nullptr, agent->email, agent->phone, agent->url};
        bool line_started = false;
        for (size_t k = 0; k < sizeof parts / sizeof parts[0]; k++) {
            if (!parts[k])
                continue;
            if (line_started)
                fputs(" | ", printer->out);
            else
                begin_line(printer);
            put_text(printer, parts[k]);
            line_started = true;
        }
        if (line_started)
            fputc('\n', printer->out);
    }
}

static void put_names(const struct printer *printer, struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++) {
        fputs(" | ", printer->out);
        put_text(printer, fc_desc_value_name(&values.items[i], nullptr, printer->language));
    }
}

static void print_file(void *ctx, const struct fc_desc_distribution *file)
{
    struct printer *printer = ctx;
    const struct fc_desc_text *title = fc_desc_text_for(file->titles, nullptr, printer->language);
    bool is_download;
    const char *url = fc_files_url(file, &is_download);
    begin_line(printer);
    put_text(printer, url ? url : "(no URL)");
    if (file->lifecycle)
        fprintf(printer->out, " | %s", file->lifecycle->code);
    if (title) {
        fputs(" | ", printer->out);
        put_text(printer, title->text);
    }
    fputs(file->service ? " | service" : "", printer->out);
    put_names(printer, file->formats);
    if (file->bytes > 0)
        fprintf(printer->out, " | %" PRIu64 " bytes", file->bytes);
    put_names(printer, file->licenses);
    fputc('\n', printer->out);
}

static void print_buyer_filters(const struct fc_files *files, FILE *out)
{
    struct fc_buf filters = {};
    if (!fc_desc_has_buyer_filters(files->about))
        return;
    fc_desc_buyer_filters(files->about, files->status, files->now_ms, &filters);
    (void)fprintf(out, "%-14s", "passes");
    fc_terminal_put_unwrapped(out, fc_buf_span(&filters));
    (void)fputc('\n', out);
    fc_buf_finish(&filters);
}

/* The document itself says neither of these. */
static void print_statuses(const struct fc_files *files, FILE *out)
{
    const enum fc_service_status service = files->about->service_status;
    if (files->status != FC_STATUS_ACTIVE && fc_status_name(files->status))
        (void)fprintf(out, "%-14s%s\n", "status", fc_status_name(files->status));
    if (fc_service_is_absent(service))
        (void)fprintf(out, "%-14s%s: its service is not in the catalogue\n", "its_service",
                      fc_service_status_warning(service));
    else if (service != FC_SERVICE_ACTIVE)
        (void)fprintf(out, "%-14s%s\n", "its_service", fc_service_status_warning(service));
}

enum fc_err fc_description_print(struct fc_files *files, FILE *out)
{
    const struct fc_description *about = files->about;
    struct printer printer = {out, about->language, ""};
    struct fc_buf citation = {};
    print_statuses(files, out);
    print_buyer_filters(files, out);
    print_licenses(&printer, about->licenses);
    print_values(&printer, "rights", about->rights);
    print_values(&printer, "legislation", about->legislation);
    print_values(&printer, "high_value", about->hvd_categories);
    print_periods(&printer, about);
    printer.label = "bbox";
    for (uint32_t i = 0; i < about->area_count; i++) {
        const struct fc_bbox *box = &about->areas[i];
        begin_line(&printer);
        fprintf(out, "%.9g,%.9g,%.9g,%.9g\n", box->west, box->south, box->east, box->north);
    }
    print_lines(&printer, "other_issuers", about->other_issuers);
    if (about->contacts.count > 1)
        print_contacts(&printer, about->contacts);
    printer.label = "files";
    enum fc_err err = fc_files_list(files, print_file, &printer);
    fc_citation_write(about, nullptr, files->key, &citation);
    if (citation.len > 0) {
        fprintf(out, "%-14s", "citation");
        fc_terminal_put_unwrapped(out, fc_buf_span(&citation));
        fputc('\n', out);
    }
    fc_buf_finish(&citation);
    print_lines(&printer, "warnings", about->warnings);
    return err;
}

struct url_printer {
    FILE *out;
    struct fc_url_counts *counts;
};

/* Prints a file's URL. Non-ASCII bytes, and characters that xargs would split at or unquote, are
 * percent-encoded. */
static void print_url(void *ctx, const struct fc_desc_distribution *file)
{
    const struct url_printer *printer = ctx;
    FILE *out = printer->out;
    bool is_download;
    const char *url = fc_files_url(file, &is_download);
    if (file->service)
        return;
    if (file->lifecycle && strcmp(file->lifecycle->code, "withdrawn") == 0) {
        printer->counts->withdrawn++;
        return;
    }
    if (!url) {
        printer->counts->without_url++;
        return;
    }

    printer->counts->printed++;
    for (const unsigned char *at = (const unsigned char *)url; *at; at++)
        if (*at > '~' || strchr(" \"'\\", *at))
            fprintf(out, "%%%02X", *at);
        else
            fputc(*at, out);
    fputc('\n', out);
}

enum fc_err fc_description_print_urls(struct fc_files *files, FILE *out,
                                      struct fc_url_counts *counts)
{
    *counts = (struct fc_url_counts){};
    return fc_files_list(files, print_url, &(struct url_printer){out, counts});
}
