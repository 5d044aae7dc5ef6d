#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/cli/cli.h"
#include "node/formats/convert/schema_org_documents.h"
#include "node/formats/input/archive.h"
#include "node/formats/input/catalogue_file.h"
#include "node/formats/input/diagnostics.h"
#include "store/model/document/text.h"
#include "store/rdf/contexts/contexts.h"
#include "store/rdf/graph/canon.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/nquads.h"
#include "store/rdf/parse/nquads_stream.h"
#include "store/rdf/write/write.h"
#include "store/util/os/file.h"
#include "store/util/os/spill.h"

/* Step budget for distinguishing similar blank nodes. The fixed part takes under a second; the part
 * per statement takes about as long as parsing it. */
enum { CANON_STEPS_MAX = 5500 * 1000, CANON_STATEMENT_STEPS_MAX = 16 };

enum form { TURTLE = 1, NTRIPLES, NQUADS, TRIG, JSON_LD, RDF_XML, CANONICAL };
static const struct {
    const char *name;
    bool graphs; /* supports named graphs */
} forms[] = {
    [TURTLE] = {"turtle", false},      [NTRIPLES] = {"ntriples", false},
    [NQUADS] = {"nquads", true},       [TRIG] = {"trig", true},
    [JSON_LD] = {"jsonld", true},      [RDF_XML] = {"rdfxml", false},
    [CANONICAL] = {"canonical", true},
};

struct input {
    const char *path, *from, *to, *base;
    struct fc_file_format format;
    enum form form;
    bool strict;
    uint64_t max_steps;
};

static const struct fc_option options[] = {
    {"from", 0, "turtle|ntriples|rdfxml|jsonld|nquads|trig",
     "Input format, or another that import reads (default: detected from the file's name or "
     "content)",
     FC_TEXT(from)},
    {"to", 0, "turtle|ntriples|nquads|trig|jsonld|rdfxml|canonical",
     "Output format (default: turtle, or trig if there are named graphs)", FC_TEXT(to)},
    {"base", 0, "IRI", "Base for relative IRIs in the input", FC_TEXT(base)},
    {"strict", 0, NULL, "Write nothing if any value would have to be repaired or omitted",
     FC_FLAG(strict)},
    {"max-steps", 0, "N",
     "With --to canonical: allow N steps to distinguish similar blank nodes (default: under a "
     "second's worth, more for large files)",
     FC_NUMBER(max_steps, FC_NUMBER_MAX)},
    FC_ARGUMENT(path, "missing argument: a file, or - for standard input"),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    for (size_t i = 1; input->to && i < sizeof forms / sizeof forms[0]; i++)
        if (strcmp(forms[i].name, input->to) == 0)
            input->form = (enum form)i;
    if (input->to && !input->form)
        argp_error(state,
                   "unknown format \"%s\": expected turtle, ntriples, nquads, trig, jsonld, rdfxml "
                   "or canonical",
                   input->to);
    char names[256];
    if (input->from && !fc_file_format_named(input->from, &input->format))
        argp_error(state, "unknown format \"%s\": expected %s", input->from,
                   fc_file_format_names(names, sizeof names));
    if (input->base && !fc_iri_ok(input->base))
        argp_error(state, "invalid --base %s: expected a URL such as https://data.example/catalog",
                   input->base);
}

struct work {
    struct fc_cli *cli;
    struct fc_contexts contexts;
    const struct input *input;
    FILE *in;
    FILE *out;                     /* standard output; with --strict, a temporary file */
    struct fc_buf begun;           /* the prefix that was read to detect the format */
    struct fc_catalogue catalogue; /* of a file that is not plain RDF; `odds` borrows its names */
    struct fc_rdf_diagnostics odds;
    struct fc_error fault;
    bool any;       /* statements were written */
    bool unwritten; /* the error occurred while writing */
};

/* Writing. */

static enum fc_err write_turtle(FILE *out, struct fc_rdf *rdf, bool graphs)
{
    struct fc_rdf_turtle *turtle = NULL;
    enum fc_err err =
        graphs ? fc_rdf_trig_create(out, &turtle) : fc_rdf_turtle_create(out, &turtle);
    if (err == FC_OK)
        err = fc_rdf_turtle_add(turtle, rdf);
    if (err == FC_OK)
        err = fc_rdf_turtle_end(turtle);
    fc_rdf_turtle_destroy(turtle);
    return err;
}

static enum fc_err write_canonical(struct work *work, const struct fc_rdf *rdf, size_t statements)
{
    struct fc_buf out = {0};
    struct fc_error fault = {0};
    uint64_t steps = work->input->max_steps;
    if (steps == 0)
        steps = CANON_STEPS_MAX + (uint64_t)CANON_STATEMENT_STEPS_MAX * statements;
    enum fc_err err = fc_canon_explained(rdf, FC_CANON_SHA256, steps, &out, NULL, &fault);
    work->any = work->any && err == FC_OK;
    if (err == FC_E_BOUND)
        fc_rdf_say(&work->fault, 0, 0, "%s; give them IRIs%s", fault.text,
                   strstr(fault.text, "steps") ? ", or allow more with --max-steps" : "");
    if (err == FC_OK && fwrite(out.data, 1, out.len, work->out) != out.len)
        err = FC_E_IO;
    fc_buf_finish(&out);
    return err;
}

static enum fc_err write_rdf(struct work *work, struct fc_rdf *rdf)
{
    size_t count, named;
    const struct fc_rdf_quad *quads = fc_rdf_named(rdf, &named);
    enum form form = work->input->form ? work->input->form : named > 0 ? TRIG : TURTLE;
    fc_rdf_all(rdf, &count);
    if (count + named == 0 && (work->fault.text[0] || fc_rdf_diagnostics_values(&work->odds) > 0))
        return FC_OK; /* nothing was parsed: write nothing, not even a header */
    work->any = work->any || count + named > 0;
    if (named > 0 && !forms[form].graphs) {
        char what[96];
        fc_rdf_format(what, sizeof what,
                      "%s has no named graphs: graph names omitted (trig and nquads keep them)",
                      forms[form].name);
        (void)fc_rdf_diagnostics_add(&work->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_rdf_term(rdf, quads->graph).text, fc_span_str(what));
        enum fc_err err = fc_rdf_join_graphs(rdf);
        if (err != FC_OK)
            return err;
    }
    fc_rdf_sort(rdf);
    /* The writers would repair it silently. */
    if (form != CANONICAL && fc_rdf_strict(rdf, &work->odds) != FC_OK)
        return FC_E_NOMEM;
    switch (form) {
    case NTRIPLES:
    case NQUADS:
        return fc_nquads_print(rdf, form == NQUADS, work->out);
    case TURTLE:
    case TRIG:
        return write_turtle(work->out, rdf, form == TRIG);
    case JSON_LD:
        return fc_rdf_json_print(rdf, work->out);
    case RDF_XML:
        return fc_rdf_write_xml(work->out, rdf, &work->odds);
    case CANONICAL:
        return write_canonical(work, rdf, count + named);
    }
    return FC_E_ARG;
}

static enum fc_err write_piece(void *ctx, struct fc_rdf *rdf)
{
    struct work *work = ctx;
    enum fc_err err = write_rdf(work, rdf);
    work->unwritten = err == FC_E_IO;
    return err;
}

/* Reading. */

static const char undetected[] =
    "cannot detect the format from the file's name or content: specify --from";

static enum fc_err begin(struct work *work)
{
    uint8_t *room = fc_buf_extend(&work->begun, FC_RDF_PIECE_BYTES);
    if (!room)
        return FC_E_NOMEM;
    work->begun.len = fread(room, 1, FC_RDF_PIECE_BYTES, work->in);
    return ferror(work->in) ? FC_E_IO : FC_OK;
}

/* Converts the whole file in memory. Statements before an error are still written. */
static enum fc_err convert_whole(struct work *work, enum fc_rdf_syntax syntax)
{
    struct fc_rdf *rdf = NULL;
    struct fc_spill_text text = {0};
    const struct fc_rdf_from from = {work->input->base, &work->contexts};
    enum fc_err err = fc_spill_text_add(&text, fc_buf_span(&work->begun));
    if (err == FC_OK)
        err = fc_spill_text_read(&text, work->in);
    if (err == FC_OK)
        err = fc_rdf_create(&rdf);
    if (err == FC_OK)
        err = (work->input->strict ? fc_rdf_read_strictly : fc_rdf_read_from)(
            rdf, syntax, fc_spill_text_span(&text), &from, &work->odds, &work->fault);
    fc_spill_text_finish(&text); /* free it before writing allocates more */
    if (err == FC_OK || (!work->input->strict && (err == FC_E_FORMAT || err == FC_E_BOUND))) {
        enum fc_err written = write_piece(work, rdf);
        err = err == FC_OK || work->unwritten ? written : err;
    }
    if (err == FC_E_FORMAT && !work->any && !work->input->format.syntax) /* say what it is */
        (void)fc_cause_not_rdf(fc_buf_span(&work->begun), &work->fault);
    fc_rdf_destroy(rdf);
    return err;
}

/* Reads an archive, or a format that is not RDF, as import does. */
static enum fc_err convert_catalogue(struct work *work)
{
    const struct input *input = work->input;
    struct fc_catalogue *catalogue = &work->catalogue;
    struct fc_spill_text text = {0};
    *catalogue = (struct fc_catalogue){.contexts = work->contexts, .strict = input->strict};
    enum fc_err err = fc_spill_text_add(&text, fc_buf_span(&work->begun));
    if (err == FC_OK)
        err = fc_spill_text_read(&text, work->in);
    const struct fc_catalogue_file file = {input->path, input->base, fc_spill_text_span(&text)};
    if (err == FC_OK)
        err = fc_catalogue_file_add(catalogue, &file, &input->format, &work->fault);
    fc_spill_text_finish(&text);
    work->odds = catalogue->odds;
    catalogue->odds = (struct fc_rdf_diagnostics){0};
    if (err == FC_E_ARG)
        fc_rdf_say(&work->fault, 0, 0, "%s", undetected);
    return err == FC_OK && catalogue->rdf ? write_piece(work, catalogue->rdf) : err;
}

/* Croissant has a converter, but is JSON-LD as it stands. */
static bool is_catalogue_file(const struct input *input, struct fc_span begins)
{
    if (input->format.converter || fc_packed_is(begins))
        return true;
    return !input->format.syntax && fc_catalogue_file_is_converted(begins) &&
           !fc_croissant_converter.is(begins);
}

static enum fc_err convert(struct work *work)
{
    const struct input *input = work->input;
    enum fc_err err = begin(work);
    struct fc_span begins = fc_buf_span(&work->begun);
    if (err == FC_OK && is_catalogue_file(input, begins))
        return convert_catalogue(work);
    enum fc_rdf_syntax syntax =
        input->format.syntax ? input->format.syntax : fc_rdf_guess(input->path, begins);
    if (err == FC_OK && !syntax) {
        fc_rdf_say(&work->fault, 0, 0, "%s", undetected);
        return FC_E_FORMAT;
    }
    bool lines = (syntax == FC_RDF_NTRIPLES || syntax == FC_RDF_NQUADS) && fc_rdf_is_lines(begins);
    if (err != FC_OK || !lines || (input->form != NTRIPLES && input->form != NQUADS))
        return err == FC_OK ? convert_whole(work, syntax) : err;
    struct fc_rdf_stream stream = {work->in,      syntax, input->base, &work->odds,
                                   input->strict, work,   write_piece};
    return fc_rdf_stream_read(&stream, &work->begun, &work->fault);
}

/* Copies the buffered output to standard output, once the input is known to be valid. */
static enum fc_err let_out(FILE *held)
{
    char piece[64 * 1024];
    size_t len;
    if (fflush(held) != 0)
        return FC_E_IO;
    rewind(held);
    while ((len = fread(piece, 1, sizeof piece, held)) > 0)
        if (fwrite(piece, 1, len, stdout) != len)
            return FC_E_IO;
    return ferror(held) ? FC_E_IO : FC_OK;
}

static enum fc_err convert_strictly(struct work *work)
{
    work->out = tmpfile();
    enum fc_err err = work->out ? convert(work) : FC_E_IO;
    work->unwritten = work->unwritten || !work->out;
    if (err == FC_OK && !fc_rdf_diagnostics_any(&work->odds)) {
        err = let_out(work->out);
        work->unwritten = err != FC_OK;
    }
    if (work->out)
        (void)fclose(work->out);
    return err;
}

static enum fc_exit report(struct work *work, enum fc_err err)
{
    const char *path = !work->out        ? "a temporary file"
                       : work->unwritten ? "standard output"
                                         : work->input->path;
    const struct fc_error *fault = &work->fault;
    bool refused = work->input->strict && fc_rdf_diagnostics_any(&work->odds);
    fc_rdf_diagnostics_print(&work->odds, refused || !work->cli->quiet);
    if (work->unwritten || (err != FC_OK && !fault->text[0] && !refused))
        return fc_cli_fail(work->cli, err, "%s", path);
    if (err != FC_OK && fault->line > 0)
        fc_cli_warn(work->cli, "%s:%u: %s", path, fault->line, fault->text);
    else if (err != FC_OK && fault->text[0])
        fc_cli_warn(work->cli, "%s: %s", path, fault->text);
    if (work->input->strict && (refused || err != FC_OK)) {
        fc_cli_warn(work->cli, "%s: nothing was written; fix the input or omit --strict", path);
        return FC_EXIT_FAILED;
    }
    if (err == FC_OK && fc_rdf_diagnostics_values(&work->odds) == 0)
        return FC_EXIT_OK;
    return work->any ? FC_EXIT_PARTLY : FC_EXIT_FAILED;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct work work = {.cli = cli, .input = &input, .out = stdout};
    char *folder = NULL;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_context_folder(cli, &folder) != FC_OK)
        return cli->status;
    work.contexts.folder = folder;
    bool standard = strcmp(input.path, "-") == 0;
    work.odds.file = input.path;
    work.in = standard ? stdin : fopen(input.path, "re");
    enum fc_err err = !work.in       ? fc_file_error(errno)
                      : input.strict ? convert_strictly(&work)
                                     : convert(&work);
    if (err == FC_OK && fflush(stdout) != 0) {
        err = FC_E_IO;
        work.unwritten = true;
    }
    status = report(&work, err);
    if (work.in && !standard)
        (void)fclose(work.in);
    fc_buf_finish(&work.begun);
    fc_rdf_diagnostics_finish(&work.odds);
    fc_catalogue_finish(&work.catalogue);
    free(folder);
    return status;
}

const struct fc_command fc_command_convert = {
    .name = "convert",
    .args = "FILE|-",
    .summary = "Convert between Turtle, JSON-LD, RDF/XML and other formats",
    .help = "Reads the same formats as import, just as leniently, and needs no node. ISO 19139, "
            "data.json and other catalogue formats that are not RDF become DCAT. Input that "
            "cannot be parsed is skipped and reported, and the exit status is then 3; --strict "
            "rejects such a file. \"canonical\" is RDFC-1.0: the same statements always produce "
            "the same text. Files may be of any size.",
    .example = "fedcat convert catalog.rdf --to jsonld",
    .options = options,
    .check = check,
    .run = run,
};
