/* The description as lines of text. */
#include <inttypes.h>
#include <string.h>

#include "node/control/render/citation.h"
#include "node/control/render/description.h"
#include "node/os/terminal.h"

struct printer {
    FILE *out;
    const char *language; /* the document's own */
    const char *label;    /* of the next line; the following ones have none */
};

static void put(const struct printer *to, const char *text)
{
    fc_terminal_put_unwrapped(to->out, fc_span_str(text));
}

static void begin_line(struct printer *to)
{
    fprintf(to->out, "%-14s", to->label);
    to->label = "";
}

static void print_values(struct printer *to, const char *label, struct fc_desc_values values)
{
    to->label = label;
    for (uint32_t i = 0; i < values.count; i++) {
        const char *name = fc_desc_value_name(&values.items[i], NULL, to->language);
        const char *iri = values.items[i].iri;
        begin_line(to);
        put(to, name);
        if (iri && strcmp(iri, name) != 0) {
            fputs("  ", to->out);
            put(to, iri);
        }
        fputc('\n', to->out);
    }
}

static void print_lines(struct printer *to, const char *label, struct fc_desc_strings lines)
{
    to->label = label;
    for (uint32_t i = 0; i < lines.count; i++) {
        begin_line(to);
        put(to, lines.items[i]);
        fputc('\n', to->out);
    }
}

/* Scripts read the "license" lines, so a licence's IRI stands alone there. */
static void print_licenses(struct printer *to, struct fc_desc_values licenses)
{
    to->label = "license";
    for (uint32_t i = 0; i < licenses.count; i++) {
        const struct fc_desc_value *license = &licenses.items[i];
        begin_line(to);
        put(to, license->iri ? license->iri : fc_desc_value_name(license, NULL, to->language));
        fputc('\n', to->out);
    }
    to->label = "license_name";
    for (uint32_t i = 0; i < licenses.count; i++) {
        const struct fc_desc_value *license = &licenses.items[i];
        if (license->iri && (license->code || license->labels.count > 0)) {
            begin_line(to);
            put(to, fc_desc_value_name(license, NULL, to->language));
            fputc('\n', to->out);
        }
    }
}

static void print_periods(struct printer *to, const struct fc_description *about)
{
    to->label = "period";
    for (uint32_t i = 0; i < about->period_count; i++) {
        begin_line(to);
        put(to, about->periods[i].start ? about->periods[i].start : "..");
        fputc('/', to->out);
        put(to, about->periods[i].end ? about->periods[i].end : "..");
        fputc('\n', to->out);
    }
}

/* The summary's "contact" line has only one of them. */
static void print_contacts(struct printer *to, struct fc_desc_agents contacts)
{
    to->label = "contacts";
    for (uint32_t i = 0; i < contacts.count; i++) {
        const struct fc_desc_agent *agent = &contacts.items[i];
        const struct fc_desc_text *name = fc_desc_text_for(agent->names, NULL, to->language);
        const char *parts[] = {name ? name->text : NULL, agent->email, agent->phone, agent->url};
        bool begun = false;
        for (size_t k = 0; k < sizeof parts / sizeof parts[0]; k++) {
            if (!parts[k])
                continue;
            if (begun)
                fputs(" | ", to->out);
            else
                begin_line(to);
            put(to, parts[k]);
            begun = true;
        }
        if (begun)
            fputc('\n', to->out);
    }
}

static void put_names(const struct printer *to, struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++) {
        fputs(" | ", to->out);
        put(to, fc_desc_value_name(&values.items[i], NULL, to->language));
    }
}

static void print_file(void *ctx, const struct fc_desc_distribution *file)
{
    struct printer *to = ctx;
    const struct fc_desc_text *title = fc_desc_text_for(file->titles, NULL, to->language);
    bool download;
    const char *url = fc_files_url(file, &download);
    begin_line(to);
    put(to, url ? url : "(no URL)");
    if (file->lifecycle)
        fprintf(to->out, " | %s", file->lifecycle->code);
    if (title) {
        fputs(" | ", to->out);
        put(to, title->text);
    }
    fputs(file->service ? " | service" : "", to->out);
    put_names(to, file->formats);
    if (file->bytes > 0)
        fprintf(to->out, " | %" PRIu64 " bytes", file->bytes);
    put_names(to, file->licenses);
    fputc('\n', to->out);
}

enum fc_err fc_description_print(struct fc_files *files, FILE *out)
{
    const struct fc_description *about = files->about;
    struct printer to = {out, about->language, ""};
    struct fc_buf citation = {0};
    print_licenses(&to, about->licenses);
    print_values(&to, "rights", about->rights);
    print_values(&to, "legislation", about->legislation);
    print_values(&to, "high_value", about->hvd_categories);
    print_periods(&to, about);
    to.label = "bbox";
    for (uint32_t i = 0; i < about->area_count; i++) {
        const struct fc_bbox *box = &about->areas[i];
        begin_line(&to);
        fprintf(out, "%.9g,%.9g,%.9g,%.9g\n", box->west, box->south, box->east, box->north);
    }
    print_lines(&to, "other_issuers", about->other_issuers);
    if (about->contacts.count > 1)
        print_contacts(&to, about->contacts);
    to.label = "files";
    enum fc_err err = fc_files_list(files, print_file, &to);
    fc_citation_write(about, NULL, files->key, &citation);
    if (citation.len > 0) {
        fprintf(out, "%-14s", "citation");
        fc_terminal_put_unwrapped(out, fc_buf_span(&citation));
        fputc('\n', out);
    }
    fc_buf_finish(&citation);
    print_lines(&to, "warnings", about->warnings);
    return err;
}

struct url_printer {
    FILE *out;
    struct fc_url_counts *counts;
};

/* Percent-encodes what xargs would split or unquote, and all but ASCII. */
static void print_url(void *ctx, const struct fc_desc_distribution *file)
{
    const struct url_printer *to = ctx;
    FILE *out = to->out;
    bool download;
    const char *url = fc_files_url(file, &download);
    if (file->lifecycle && strcmp(file->lifecycle->code, "withdrawn") == 0) {
        to->counts->withdrawn += !file->service;
        return;
    }
    to->counts->without_url += !url && !file->service;
    if (!url || file->service)
        return;
    to->counts->printed++;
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
    *counts = (struct fc_url_counts){0};
    return fc_files_list(files, print_url, &(struct url_printer){out, counts});
}
