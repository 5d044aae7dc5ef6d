#include "node/cmd/validate/data.h"

#include <inttypes.h>

#include "node/formats/vc_jwt/data_model.h"
#include "store/model/document/envelope.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/limits.h"

/* Returns "FILE:LINE", or just "FILE" if `line` is 0 or 1, allocated in the catalogue's arena.
 * Returns NULL when out of memory. */
static const char *copy_file_name(struct fc_validate_data *data, const char *file, unsigned line)
{
    const size_t size = strlen(file) + 16;
    char *name = fc_arena_alloc(&data->catalogue.file_names, size);
    if (name && line > 1)
        fc_rdf_snprintf(name, size, "%s:%u", file, line);
    else if (name)
        fc_rdf_snprintf(name, size, "%s", file);
    return name;
}

/* Adds JSON-LD that begins on `line` of the file, and converts the parser's line numbers to the
 * file's. If the text was `encoded`, as in a JWT, all of it counts as being on that line. The
 * catalogue's `odds` are the parser's diagnostics. */
static enum fc_err add_json(struct fc_validate_data *data, const char *base, struct fc_span text,
                            unsigned line, bool encoded)
{
    const size_t first = data->lines.count;
    data->catalogue.odds.lines_before = line - 1;
    enum fc_err err =
        fc_catalogue_add(&data->catalogue, data->file, FC_RDF_JSON_LD, text, base, &data->error);
    data->catalogue.odds.lines_before = 0;
    for (size_t i = first; i < data->lines.count; i++)
        data->lines.items[i].line = encoded ? line : data->lines.items[i].line + line - 1;
    if (err != FC_OK) {
        data->error.line = encoded ? line : data->error.line + line - 1;
        if (encoded)
            data->error.column = 0;
    }
    return err;
}

/* Adds a document as `publish` would read it. It may hold several JSON-LD texts: its own, and the
 * payload of each JWT in it. */
static enum fc_err add_document(struct fc_validate_data *data, const char *base,
                                const struct fc_validate_unit *unit)
{
    struct fc_arena arena = {};
    struct fc_buf text = {};
    struct fc_envelope envelope = {};
    struct fc_error error = {};
    if (unit->bytes.len > FC_CONTENT_BYTES_MAX) /* too large for an entry, so it is a catalogue */
        return add_json(data, base, unit->bytes, unit->line, false);

    enum fc_err err = fc_envelope_open(unit->bytes, true, &arena, &envelope, &error);
    if (err != FC_OK)
        /* Record the error, with its line converted from the document's numbering to the file's. */
        fc_rdf_say(&data->error, unit->line + (error.line > 0 ? error.line - 1 : 0), error.column,
                   "%s", error.text);
    for (const struct fc_envelope_part *part = envelope.texts.first; part && err == FC_OK;
         part = part->next) {
        /* A JWT's payload is not in the file as plain JSON, so it is serialised for the parser. */
        const bool encoded = envelope.is_bare_jwt || part->json != envelope.root;
        fc_buf_clear(&text);
        if (encoded)
            fc_json_view_write(part->json, &text);
        err = fc_buf_check(&text);
        if (err == FC_OK)
            err = add_json(data, base, encoded ? fc_buf_span(&text) : unit->bytes, unit->line,
                           encoded);
    }
    fc_buf_finish(&text);
    fc_arena_finish(&arena);
    return err;
}

enum fc_err fc_validate_data_add(struct fc_validate_data *data,
                                 const struct fc_validate_read_options *reading,
                                 const struct fc_validate_unit *unit)
{
    data->catalogue.contexts = reading->contexts;
    data->catalogue.lines = &data->lines;
    data->catalogue.allows_lost_keys = true;
    /* Spreadsheet rows that are marked as restricted are normally rejected unless the user names an
     * audience. Nothing is published here, so accept and check them too. */
    data->catalogue.audience_stated = true;
    fc_error_clear(&data->error);
    data->file = copy_file_name(data, unit->file, 0);
    if (!data->name)
        data->name = copy_file_name(data, unit->file, unit->line);
    enum fc_err err = FC_OK;
    if (!data->catalogue.rdf)
        err = fc_rdf_create(&data->catalogue.rdf);
    if (err != FC_OK || !data->file || !data->name)
        return FC_E_NOMEM;

    const struct fc_catalogue_file file = {data->file, reading->base, unit->bytes};
    if (unit->bytes.len == 0) {
        fc_rdf_say(&data->error, 0, 0, "the file is empty");
        return FC_E_FORMAT;
    }
    /* A unit with a line is a single document; one without is a whole file. */
    if (unit->line > 0)
        err = add_document(data, reading->base, unit);
    else
        err = fc_catalogue_file_add(&data->catalogue, &file, &reading->format, &data->error);
    if (err == FC_OK || err == FC_E_NOMEM)
        return err;
    /* This sets the message only if the parser has left none. */
    fc_rdf_say(&data->error, 0, 0, "%s",
               err == FC_E_ARG
                   ? "cannot detect the format from the file's name or content: specify --format"
                   : fc_err_text(err));
    return FC_E_FORMAT;
}

bool fc_validate_data_check(const struct fc_validate_data *data, enum fc_err err,
                            struct fc_validate_outcome *outcome)
{
    const struct fc_error *error = &data->error;
    char place[32] = "";
    if (error->line > 0 && error->column > 0)
        fc_rdf_snprintf(place, sizeof place, ":%u:%u", error->line, error->column);
    else if (error->line > 0)
        fc_rdf_snprintf(place, sizeof place, ":%u", error->line);
    if (err == FC_E_FORMAT)
        fc_validate_notice(outcome, FC_VALIDATE_UNREADABLE, "%s%s: %s", data->file, place,
                           error->text);
    else
        fc_validate_record_error(outcome, err);
    return err == FC_OK;
}

void fc_validate_data_add_notices(const struct fc_validate_data *data,
                                  struct fc_validate_outcome *outcome)
{
    const struct fc_catalogue *catalogue = &data->catalogue;
    fc_validate_diagnostics(outcome, &catalogue->odds);
    if (catalogue->has_lost_keys)
        fc_validate_notice(outcome, FC_VALIDATE_INCOMPLETE,
                           "%s: what only the unknown context defines was not checked", data->name);
    /* Report the rows of a table that could not be read. Despite its name, `unread_files` counts
     * such rows as well as the unreadable files of an archive. Only files also get an UNREAD
     * diagnostic in `odds`, which was reported above. If the first slot for that kind is empty, the
     * number therefore refers to rows. */
    if (catalogue->unread_files > 0 && catalogue->odds.kept[FC_RDF_DIAGNOSTIC_UNREAD][0].count == 0)
        fc_validate_notice(outcome, FC_VALIDATE_UNREADABLE,
                           "%s: rows that cannot be read, and were not checked: %" PRIu64,
                           data->name, catalogue->unread_files);
}

/* Ranks a property as a source of the title, by the part of its IRI after '#' or '/'. Later names
 * in the list are better, and 0 means that the property is not a title. */
static unsigned title_rank(struct fc_span iri)
{
    static const char *const names[] = {"label", "name", "legalName", "title"};
    for (unsigned i = 0; i < sizeof names / sizeof names[0]; i++) {
        const size_t len = strlen(names[i]);
        if (iri.len > len && memcmp(iri.data + iri.len - len, names[i], len) == 0 &&
            memchr("#/", iri.data[iri.len - len - 1], 2))
            return i + 1;
    }
    return 0;
}

enum fc_err fc_validate_data_describe_entry(const struct fc_validate_data *data, fc_rdf_id node,
                                            const struct fc_short_names *names,
                                            struct fc_buf *class_name,
                                            struct fc_validate_entry *entry)
{
    const struct fc_rdf *rdf = data->catalogue.rdf;
    size_t count;
    unsigned best_rank = 0;
    *entry = (struct fc_validate_entry){};
    if (node == FC_RDF_NONE)
        return FC_OK;

    const struct fc_rdf_triple *triples = fc_rdf_of(rdf, node, &count);
    for (size_t i = 0; i < count; i++) {
        const struct fc_rdf_term value = fc_rdf_term(rdf, triples[i].o);
        const unsigned rank =
            value.kind == FC_RDF_LITERAL ? title_rank(fc_rdf_term(rdf, triples[i].p).text) : 0;
        if (rank > best_rank) {
            entry->title = (const char *)value.text.data;
            best_rank = rank;
        }
    }
    if (fc_rdf_kind(rdf, node) == FC_RDF_IRI)
        entry->iri = (const char *)fc_rdf_term(rdf, node).text.data;

    const fc_rdf_id type = fc_rdf_object(rdf, node, FC_RDF_TYPE);
    if (type == FC_RDF_NONE || fc_rdf_kind(rdf, type) != FC_RDF_IRI)
        return FC_OK;
    fc_buf_clear(class_name);
    if (!fc_short_names_put(class_name, names, fc_rdf_term(rdf, type).text))
        fc_buf_put(class_name, fc_rdf_term(rdf, type).text);
    fc_buf_append(class_name, "", 1);
    entry->class_name = class_name->failed ? nullptr : (const char *)class_name->data;
    return fc_buf_check(class_name);
}

void fc_validate_data_finish(struct fc_validate_data *data)
{
    fc_catalogue_finish(&data->catalogue);
    fc_rdf_lines_finish(&data->lines);
}

struct credential_check {
    const struct fc_validate_unit *unit;
    struct fc_validate_outcome *outcome;
    const char *id; /* may be NULL */
    bool has_problems;
};

static void add_problem(void *ctx, const struct fc_data_model_problem *problem)
{
    struct credential_check *check = ctx;
    struct fc_validate_outcome *outcome = check->outcome;
    const char *pointer = fc_validate_copy_text(outcome, problem->pointer);
    const struct fc_validate_finding finding = {
        .violation = {.code = "credential",
                      .path = pointer,
                      .property = pointer,
                      .problem = fc_validate_copy_text(outcome, problem->message),
                      .expected = "what the W3C data model for verifiable credentials allows",
                      .fix = "Correct the credential and have it signed again."},
        .entry = {.iri = check->id, .class_name = "credential"},
        .location = {check->unit->file,
                     check->unit->line + (problem->line > 0 ? problem->line - 1 : 0)},
        .first = !check->has_problems,
    };
    check->has_problems = true;
    fc_validate_add_finding(outcome, &finding);
}

void fc_validate_credentials(const struct fc_validate_unit *unit,
                             struct fc_validate_outcome *outcome)
{
    struct fc_arena arena = {};
    struct fc_envelope envelope;
    struct credential_check check = {.unit = unit, .outcome = outcome};
    /* A unit without a line is a whole catalogue file, not a credential. */
    if (unit->line == 0)
        return;
    if (fc_envelope_open(unit->bytes, false, &arena, &envelope, nullptr) == FC_OK &&
        envelope.texts.first)
        check.id = fc_member_id(envelope.texts.first->json);
    fc_validate_record_error(outcome, fc_data_model_check(unit->bytes, add_problem, &check));
    fc_arena_finish(&arena);
}
