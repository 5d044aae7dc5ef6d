#include "node/formats/convert/sheet.h"

#include "node/formats/sheet/sheet.h"
#include "store/rdf/parse/source_locations.h"

struct conversion {
    struct fc_catalogue *catalogue;
    struct fc_error *error;
    /* the latest problem, which becomes the error if the file is refused */
    struct fc_error last_error;
};

/* Receives the JSON-LD document made from one offer's rows, and adds it to the catalogue's
 * graph. */
static enum fc_err add_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    struct conversion *conversion = ctx;
    struct fc_catalogue *catalogue = conversion->catalogue;
    if (offer->change == FC_SHEET_FAILED) {
        catalogue->unread_files++; /* so that its entry is not deleted */
        return FC_OK;
    }
    /* Attribute the following statements to this row, for error reports. */
    fc_rdf_lines_mark(catalogue->lines, catalogue->rdf, offer->row);
    return fc_rdf_read(catalogue->rdf, FC_RDF_JSON_LD, offer->document, nullptr, nullptr,
                       conversion->error);
}

/* Remembers a problem as the latest one. If it has a location and is more than a note, it also goes
 * into the catalogue's diagnostics (`odds`). */
static void add_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    struct conversion *conversion = ctx;
    char place[FC_SHEET_PLACE_BYTES];
    fc_error_clear(&conversion->last_error);
    fc_rdf_say(&conversion->last_error, problem->row, 0, "%s", problem->message);
    if (fc_sheet_format_location(problem, place)[0] && !problem->note)
        (void)fc_rdf_diagnostics_add(&conversion->catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_span_str(place), fc_span_str(problem->message));
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *error)
{
    struct conversion conversion = {.catalogue = catalogue, .error = error};
    const struct fc_sheet_sink sink = {
        .ctx = &conversion, .offer = add_offer, .problem = add_problem};

    /* Keys are derived from the file's URL, without its query and fragment. */
    const char *url = file->base ? file->base : "";
    const struct fc_hash origin = fc_hash("fedcat.sheet", fc_span(url, strcspn(url, "?#")));
    char base[FC_SHEET_BASE_BYTES];
    const struct fc_sheet_options options = {
        .base = fc_sheet_key_base(&origin, base),
        .audience_stated = catalogue->audience_stated,
        .findings = catalogue->is_reviewed ? &catalogue->findings : nullptr};
    catalogue->has_rows = true;

    enum fc_err err = fc_sheet_read(file->bytes, &options, &sink);
    /* Row 0 ends the attribution of statements to the last row. */
    fc_rdf_lines_mark(catalogue->lines, catalogue->rdf, 0);
    if (err != FC_OK && err != FC_E_NOMEM && !error->text[0])
        *error = conversion.last_error;
    return err;
}

const struct fc_converter fc_sheet_converter = {"sheet", fc_sheet_is, convert};
