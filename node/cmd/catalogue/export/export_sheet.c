#include "node/cmd/catalogue/export/export_sheet.h"

#include <inttypes.h>
#include <stdlib.h>
#include <strings.h>

#include "node/cmd/catalogue/export/export_dcat.h"
#include "node/control/cli/client_restricted.h"
#include "node/control/cli/default_participant.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"
#include "store/util/os/file.h"

struct exporter {
    struct fc_sheet_export *sheet;
    struct fc_export_absent absent; /* counts the documents that are missing or withheld */
    /* The offers written, the entries skipped because they are not offers, and the large datasets
     * among the offers. Those datasets list their files in separate "part" entries, which the sheet
     * omits. */
    uint64_t written, non_offers, without_files;
    struct fc_client *client;
    bool has_restricted;
    struct fc_sheet_omissions omitted;
};

bool fc_export_sheet_format(const char *name, enum fc_sheet_format *format)
{
    const char *dot = strrchr(name, '.'), *extension = dot ? dot + 1 : name;
    *format = strcasecmp(extension, "xlsx") == 0 ? FC_SHEET_XLSX : FC_SHEET_CSV;
    return *format == FC_SHEET_XLSX || strcasecmp(extension, "csv") == 0;
}

static enum fc_exit report_error(struct fc_cli *cli, enum fc_err err, const char *language)
{
    if (err != FC_E_ARG)
        return fc_cli_fail(cli, err, "the spreadsheet cannot be written");
    fc_cli_warn(cli, "there are no headings in \"%s\": specify a language of the EU, such as de",
                language);
    return FC_EXIT_USAGE;
}

/* Adds a row for the entry if it is an offer. `content_err` says why its document could not be
 * read, if so. */
static enum fc_err add_entry(void *ctx, const struct fc_message_entry *entry,
                             enum fc_err content_err, struct fc_span content)
{
    struct exporter *exporter = ctx;
    struct fc_document document = {};
    if (content_err != FC_OK)
        return fc_export_is_absent(&exporter->absent, content_err) ? FC_OK : content_err;
    /* Skip the "part" entries that list the files of a large dataset. */
    if (fc_part_is(entry->entry.key))
        return FC_OK;

    /* A document that was imported from a spreadsheet is an offer, and need not be parsed. */
    bool is_offer = fc_sheet_created_document(content) ||
                    (fc_document_read(content, &document, nullptr) == FC_OK &&
                     fc_document_is_offer(fc_span_str(document.kind)));
    fc_document_finish(&document);
    if (!is_offer) {
        exporter->non_offers++;
        return FC_OK;
    }

    exporter->written++;
    if (fc_part_has(entry->entry.key, content))
        exporter->without_files++;
    char *key = (char *)fc_span_dup(entry->entry.key);
    if (!key)
        return FC_E_NOMEM;
    enum fc_err err = fc_sheet_export_add(exporter->sheet, &entry->participant, key,
                                          entry->entry.version, content);
    free(key);
    return err;
}

static enum fc_err omit_document(void *ctx, const struct fc_own_offer *offer)
{
    struct exporter *exporter = ctx;
    return fc_sheet_export_omit(exporter->sheet, offer->entry.entry.key, offer->document,
                                &exporter->omitted);
}

/* Stops the listing with FC_E_KNOWN if the sheet has no services, as nothing can count then. */
static enum fc_err omit_offer(void *ctx, const struct fc_own_offer *offer)
{
    struct exporter *exporter = ctx;
    exporter->has_restricted = true;
    if (!fc_sheet_export_has_services(exporter->sheet))
        return FC_E_KNOWN;
    const enum fc_err err = fc_client_own_offer(exporter->client, &offer->entry.participant,
                                                &offer->entry.entry.key_hash, omit_document, ctx);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Only a node with the participant's reading key can tell what is left out. */
static void note_restricted(struct fc_cli *cli, struct exporter *exporter,
                            const struct fc_hash *participant)
{
    const bool is_counted =
        fc_client_own_offers(exporter->client, participant, omit_offer, exporter) == FC_OK;
    const struct fc_sheet_omissions *omitted = &exporter->omitted;
    if (exporter->has_restricted)
        fc_cli_note(cli, "restricted offers were left out: use fedcat export --restricted");
    if (is_counted && omitted->sizes > 0)
        fc_cli_note(cli, "the sheet omits %" PRIu64 " restricted %s of its services",
                    omitted->sizes, omitted->sizes == 1 ? "size" : "sizes");
    if (is_counted && omitted->services > 0)
        fc_cli_note(cli, "the sheet omits %" PRIu64 " restricted %s whose sizes it has",
                    omitted->services, omitted->services == 1 ? "service" : "services");
}

enum fc_exit fc_export_sheet(struct fc_cli *cli, struct fc_client *client, const char *participant,
                             enum fc_sheet_format format, const char *language, FILE *out)
{
    struct exporter exporter = {.client = client};
    struct fc_buf bytes = {};
    struct fc_hash id;
    enum fc_exit status =
        fc_client_participant_or_operator(cli, client, participant, "--participant", &id);
    if (status != FC_EXIT_OK)
        return status;

    enum fc_err err = fc_sheet_export_create(format, &exporter.sheet);
    if (err == FC_OK)
        err = fc_client_documents(
            client, &(struct fc_client_documents){&id, nullptr, &exporter, add_entry});
    if (err == FC_OK || err == FC_E_MISSING) /* nothing was published yet */
        err = fc_sheet_export_write(exporter.sheet, language, &bytes);
    if (err == FC_OK && fwrite(bytes.data, 1, bytes.len, out) != bytes.len)
        err = FC_E_IO;

    if (err == FC_OK)
        fc_export_note(cli, exporter.written == 1 ? "offer" : "offers", exporter.written,
                       &exporter.absent);
    if (err == FC_OK && exporter.non_offers > 0)
        fc_cli_note(cli, "%" PRIu64 " entries are not offers and were left out",
                    exporter.non_offers);
    if (err == FC_OK && exporter.without_files > 0) {
        fc_cli_note(cli,
                    "%" PRIu64 " of them had too many files for a sheet: their rows list none, "
                    "and an import keeps them all",
                    exporter.without_files);
    }
    if (err == FC_OK)
        note_restricted(cli, &exporter, &id);

    fc_sheet_export_destroy(exporter.sheet);
    fc_buf_finish(&bytes);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return report_error(cli, err, language);
}

enum fc_exit fc_export_template(struct fc_cli *cli, const char *path, const char *language)
{
    struct fc_buf bytes = {};
    enum fc_sheet_format format;
    bool is_stdout = strcmp(path, "-") == 0;
    if (!fc_export_sheet_format(path, &format) && !is_stdout) {
        fc_cli_warn(cli, "%s: the template's name must end in .csv or .xlsx", path);
        return FC_EXIT_USAGE;
    }
    if (fc_cli_check_data_output(cli, path) != FC_EXIT_OK)
        return FC_EXIT_USAGE;

    enum fc_err err = fc_sheet_template(format, language, &bytes);
    if (err != FC_OK) {
        fc_buf_finish(&bytes);
        return report_error(cli, err, language);
    }

    /* The last argument forbids overwriting: an existing file gives FC_E_KNOWN. */
    err = fc_file_write(path, fc_buf_span(&bytes), 0644, true);
    fc_buf_finish(&bytes);
    if (err == FC_E_KNOWN) {
        fc_cli_warn(cli, "%s exists: choose another name for the template", path);
        return FC_EXIT_USAGE;
    }
    if (err == FC_OK && !is_stdout)
        fc_cli_note(cli, "Wrote %s: fill it in, then run fedcat import %s", path, path);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", path);
}
