/* `fedcat convert`: converts a file to another RDF syntax. Conversions between N-Triples and
 * N-Quads are streamed; all others build the whole graph in memory. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/catalogue/ingest/saved_list.h"
#include "node/control/cli/cli.h"
#include "node/formats/convert/schema_org_documents.h"
#include "node/formats/input/archive.h"
#include "node/formats/input/catalogue_file.h"
#include "node/ingest/crawl/newest.h"
#include "store/model/document/text.h"
#include "store/rdf/contexts/contexts.h"
#include "store/rdf/graph/canon.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/nquads.h"
#include "store/rdf/graph/strict.h"
#include "store/rdf/parse/nquads_stream.h"
#include "store/rdf/write/write.h"
#include "store/util/ascii.h"
#include "store/util/os/file.h"
#include "store/util/os/spill.h"

/* The default limit on the steps that canonical output may take to tell similar blank nodes apart.
 * It is the first number, which takes under a second, plus the second for each statement, which
 * takes about as long as parsing that statement. */
enum { CANON_STEPS_MAX = 5500 * 1000, CANON_STATEMENT_STEPS_MAX = 16 };

enum output_format { TURTLE = 1, NTRIPLES, NQUADS, TRIG, JSON_LD, RDF_XML, CANONICAL };

static const struct {
    const char *name;
    bool has_graphs; /* supports named graphs */
} output_formats[] = {
    [TURTLE] = {"turtle", false},      [NTRIPLES] = {"ntriples", false},
    [NQUADS] = {"nquads", true},       [TRIG] = {"trig", true},
    [JSON_LD] = {"jsonld", true},      [RDF_XML] = {"rdfxml", false},
    [CANONICAL] = {"canonical", true},
};

struct input {
    const char *path, *from, *to, *base;
    struct fc_file_format format;
    enum output_format output_format; /* 0 if --to was not given */
    bool strict;
    uint64_t max_steps;
    struct fc_list_options list;
};

static const struct fc_option options[] = {
    {"from", 0, "turtle|ntriples|rdfxml|jsonld|nquads|trig",
     "Input format; the other formats of fedcat import also work (default: detected from the "
     "file's name or "
     "content)",
     FC_TEXT(from)},
    {"to", 0, "turtle|ntriples|nquads|trig|jsonld|rdfxml|canonical",
     "Output format (default: turtle, or trig if there are named graphs)", FC_TEXT(to)},
    {"base", 0, "IRI", "Base for relative IRIs in the input", FC_TEXT(base)},
    FC_LIST_MAP_OPTION,
    {"strict", 0, nullptr, "Write nothing if any value would have to be repaired or omitted",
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
    for (size_t i = 1; input->to && i < sizeof output_formats / sizeof output_formats[0]; i++)
        if (strcmp(output_formats[i].name, input->to) == 0)
            input->output_format = (enum output_format)i;
    if (input->to && !input->output_format)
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

struct conversion {
    struct fc_cli *cli;
    struct fc_contexts contexts;
    const struct input *input;
    FILE *in;
    FILE *out;            /* standard output; with --strict, a temporary file */
    struct fc_buf prefix; /* the prefix that was read to detect the format */
    /* Used for input that is not plain RDF. The diagnostics borrow its file names. */
    struct fc_catalogue catalogue;
    struct fc_rdf_diagnostics diagnostics;
    struct fc_error error;
    struct fc_saved_list saved;
    enum fc_exit list_status; /* not FC_EXIT_OK once a price list's error has been printed */
    bool wrote_statements;    /* the output is not empty */
    bool write_failed;        /* the error occurred while writing */
};

static enum fc_err write_turtle(FILE *out, struct fc_rdf *rdf, bool has_graphs)
{
    struct fc_rdf_turtle *turtle = nullptr;
    enum fc_err err =
        has_graphs ? fc_rdf_trig_create(out, &turtle) : fc_rdf_turtle_create(out, &turtle);
    if (err == FC_OK)
        err = fc_rdf_turtle_add(turtle, rdf);
    if (err == FC_OK)
        err = fc_rdf_turtle_end(turtle);
    fc_rdf_turtle_destroy(turtle);
    return err;
}

static enum fc_err write_canonical(struct conversion *conversion, const struct fc_rdf *rdf,
                                   size_t statements)
{
    struct fc_buf out = {};
    struct fc_error error = {};
    uint64_t steps = conversion->input->max_steps;
    if (steps == 0)
        steps = CANON_STEPS_MAX + (uint64_t)CANON_STATEMENT_STEPS_MAX * statements;
    enum fc_err err = fc_canon_write_nquads(rdf, FC_CANON_SHA256, steps, &out, nullptr, &error);
    conversion->wrote_statements = conversion->wrote_statements && err == FC_OK;
    /* Several limits cause FC_E_BOUND, and only the error's text says whether it was the one on
     * steps. */
    if (err == FC_E_BOUND)
        fc_rdf_say(&conversion->error, 0, 0, "%s; give them IRIs%s", error.text,
                   strstr(error.text, "steps") ? ", or allow more with --max-steps" : "");
    if (err == FC_OK && fwrite(out.data, 1, out.len, conversion->out) != out.len)
        err = FC_E_IO;
    fc_buf_finish(&out);
    return err;
}

/* Writes a graph in the output format. Named graphs are merged into the default graph if the format
 * has none. */
static enum fc_err write_rdf(struct conversion *conversion, struct fc_rdf *rdf)
{
    size_t default_count, named_count;
    const struct fc_rdf_quad *quads = fc_rdf_named(rdf, &named_count);
    enum output_format output_format = conversion->input->output_format;
    if (!output_format)
        output_format = named_count > 0 ? TRIG : TURTLE;
    fc_rdf_all(rdf, &default_count); /* called only for the count */
    if (default_count + named_count == 0 &&
        (conversion->error.text[0] || fc_rdf_diagnostics_count_lossy(&conversion->diagnostics) > 0))
        return FC_OK; /* nothing was parsed: write nothing, not even a header */
    conversion->wrote_statements = conversion->wrote_statements || default_count + named_count > 0;

    if (named_count > 0 && !output_formats[output_format].has_graphs) {
        char message[96];
        fc_rdf_snprintf(message, sizeof message,
                        "%s has no named graphs: graph names omitted (trig and nquads keep them)",
                        output_formats[output_format].name);
        (void)fc_rdf_diagnostics_add(&conversion->diagnostics, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_rdf_term(rdf, quads->graph).text, fc_span_str(message));
        enum fc_err err = fc_rdf_join_graphs(rdf);
        if (err != FC_OK)
            return err;
    }

    fc_rdf_sort(rdf);
    /* Repair and report invalid terms here, because the writers would repair them silently. */
    if (output_format != CANONICAL && fc_rdf_strict(rdf, &conversion->diagnostics) != FC_OK)
        return FC_E_NOMEM;
    switch (output_format) {
    case NTRIPLES:
    case NQUADS:
        return fc_nquads_print(rdf, output_format == NQUADS, conversion->out);
    case TURTLE:
    case TRIG:
        return write_turtle(conversion->out, rdf, output_format == TRIG);
    case JSON_LD:
        return fc_rdf_json_print(rdf, conversion->out);
    case RDF_XML:
        return fc_rdf_write_xml(conversion->out, rdf, &conversion->diagnostics);
    case CANONICAL:
        return write_canonical(conversion, rdf, default_count + named_count);
    }
    return FC_E_ARG;
}

/* Writes the whole graph, or the next piece of a streamed file, and notes an output error. */
static enum fc_err write_piece(void *ctx, struct fc_rdf *rdf)
{
    struct conversion *conversion = ctx;
    enum fc_err err = write_rdf(conversion, rdf);
    conversion->write_failed = err == FC_E_IO;
    return err;
}

static const char unknown_format_message[] =
    "cannot detect the format from the file's name or content: specify --from";

static enum fc_err read_prefix(struct conversion *conversion)
{
    uint8_t *space = fc_buf_extend(&conversion->prefix, FC_RDF_CHUNK_BYTES);
    if (!space)
        return FC_E_NOMEM;
    conversion->prefix.len = fread(space, 1, FC_RDF_CHUNK_BYTES, conversion->in);
    return ferror(conversion->in) ? FC_E_IO : FC_OK;
}

/* Converts the whole file in memory. Statements before an error are still written. */
static enum fc_err convert_in_memory(struct conversion *conversion, enum fc_rdf_syntax syntax)
{
    struct fc_rdf *rdf = nullptr;
    struct fc_spill_text text = {};
    const struct fc_rdf_from from = {conversion->input->base, &conversion->contexts};
    enum fc_err err = fc_spill_text_add(&text, fc_buf_span(&conversion->prefix));
    if (err == FC_OK)
        err = fc_spill_text_read(&text, conversion->in);
    if (err == FC_OK)
        err = fc_rdf_create(&rdf);
    if (err == FC_OK) {
        const struct fc_span bytes = fc_spill_text_span(&text);
        if (conversion->input->strict)
            err = fc_rdf_read_strictly(rdf, syntax, bytes, &from, &conversion->diagnostics,
                                       &conversion->error);
        else
            err = fc_rdf_read_from(rdf, syntax, bytes, &from, &conversion->diagnostics,
                                   &conversion->error);
    }
    fc_spill_text_finish(&text); /* free it before writing allocates more */

    /* Unless --strict is given, write what was parsed before a syntax error or a limit. The parse
     * error is still returned, except that an output error takes precedence. */
    if (err == FC_OK || (!conversion->input->strict && (err == FC_E_FORMAT || err == FC_E_BOUND))) {
        enum fc_err write_err = write_piece(conversion, rdf);
        if (err == FC_OK || conversion->write_failed)
            err = write_err;
    }
    fc_rdf_destroy(rdf);
    return err;
}

/* Reads an archive, or a format that is not RDF, as import does. */
static enum fc_err convert_catalogue(struct conversion *conversion)
{
    const struct input *input = conversion->input;
    struct fc_catalogue *catalogue = &conversion->catalogue;
    struct fc_spill_text text = {};
    *catalogue = (struct fc_catalogue){
        .contexts = conversion->contexts, .strict = input->strict, .allows_lost_keys = true};
    enum fc_err err = fc_spill_text_add(&text, fc_buf_span(&conversion->prefix));
    if (err == FC_OK)
        err = fc_spill_text_read(&text, conversion->in);
    const struct fc_catalogue_file file = {input->path, input->base, fc_spill_text_span(&text)};
    if (err == FC_OK)
        err = fc_catalogue_file_add(catalogue, &file, &input->format, &conversion->error);
    fc_spill_text_finish(&text);

    /* Take ownership of the catalogue's diagnostics (`odds`). */
    conversion->diagnostics = catalogue->odds;
    catalogue->odds = (struct fc_rdf_diagnostics){};
    if (err == FC_E_ARG)
        fc_rdf_say(&conversion->error, 0, 0, "%s", unknown_format_message);
    if (err == FC_OK && catalogue->rdf)
        return write_piece(conversion, catalogue->rdf);
    return err;
}

/* Whether the input must be unpacked or converted to DCAT first. Croissant has a converter, but is
 * already JSON-LD. */
static bool is_catalogue_file(const struct input *input, struct fc_span prefix)
{
    if (input->format.converter || fc_archive_detect(prefix))
        return true;
    /* Unless --from names an RDF syntax, detect from the first bytes whether a converter is
     * needed. */
    return !input->format.syntax && fc_catalogue_file_is_converted(prefix) &&
           !fc_croissant_converter.is(prefix);
}

/* JSON-LD stays as it is, even if it is a list of offers. */
static bool may_be_price_list(const struct input *input, struct fc_span prefix)
{
    const struct fc_span text = fc_ascii_strip(prefix);
    return input->list.map ||
           (!input->from && text.len > 0 && memchr("{[", text.data[0], 2) &&
            !fc_span_contains(text, "\"@context\"") && !is_catalogue_file(input, prefix));
}

static enum fc_err add_offer(void *ctx, const char *key, struct fc_span document)
{
    struct conversion *conversion = ctx;
    (void)key;
    return fc_catalogue_add(&conversion->catalogue, conversion->input->path, FC_RDF_JSON_LD,
                            document, nullptr, &conversion->error);
}

/* Reads the rest of the file into `prefix`, and converts it if a mapping is for it. */
static enum fc_err convert_price_list(struct conversion *conversion)
{
    struct fc_saved_list *saved = &conversion->saved;
    struct fc_cli *cli = conversion->cli;
    char chunk[64 * 1024];
    size_t len;
    while (conversion->prefix.len <= (size_t)4 * FC_LIST_INPUT_BYTES_MAX &&
           (len = fread(chunk, 1, sizeof chunk, conversion->in)) > 0)
        fc_buf_append(&conversion->prefix, chunk, len);
    saved->list.settings.base = conversion->input->base;
    enum fc_exit status =
        fc_list_options_apply(cli, &conversion->input->list, &saved->file, &saved->list.settings);
    if (status == FC_EXIT_OK)
        status = fc_saved_list_add(cli, saved, conversion->input->path,
                                   fc_buf_span(&conversion->prefix));
    if (status == FC_EXIT_OK && !saved->list.settings.mapping)
        return FC_E_MISSING;
    if (status == FC_EXIT_OK)
        status = fc_saved_list_convert(cli, saved, true);
    conversion->list_status = status;
    if (status != FC_EXIT_OK)
        return FC_OK;
    fc_saved_list_print(cli, saved);
    if (saved->list.failed > 0)
        conversion->list_status = conversion->input->strict ? FC_EXIT_FAILED : FC_EXIT_PARTLY;
    const enum fc_err err = fc_newest_each(saved->documents, conversion, add_offer);
    return err == FC_OK && conversion->list_status != FC_EXIT_FAILED
               ? write_piece(conversion, conversion->catalogue.rdf)
               : err;
}

static enum fc_err convert(struct conversion *conversion)
{
    const struct input *input = conversion->input;
    enum fc_err err = read_prefix(conversion);
    if (err == FC_OK && may_be_price_list(input, fc_buf_span(&conversion->prefix))) {
        const enum fc_err list_err = convert_price_list(conversion);
        if (list_err != FC_E_MISSING)
            return list_err;
    }
    struct fc_span prefix = fc_buf_span(&conversion->prefix);
    if (err == FC_OK && is_catalogue_file(input, prefix))
        return convert_catalogue(conversion);

    enum fc_rdf_syntax syntax =
        input->format.syntax ? input->format.syntax : fc_rdf_guess(input->path, prefix);
    if (err == FC_OK && !syntax) {
        fc_rdf_say(&conversion->error, 0, 0, "%s", unknown_format_message);
        return FC_E_FORMAT;
    }
    if (err != FC_OK)
        return err;

    const bool reads_lines = (syntax == FC_RDF_NTRIPLES || syntax == FC_RDF_NQUADS) &&
                             fc_rdf_stream_is_line_based(prefix);
    const bool writes_lines = input->output_format == NTRIPLES || input->output_format == NQUADS;
    if (!reads_lines || !writes_lines)
        return convert_in_memory(conversion, syntax);
    struct fc_rdf_stream stream = {
        conversion->in, syntax,     input->base, &conversion->diagnostics,
        input->strict,  conversion, write_piece};
    return fc_rdf_stream_read(&stream, &conversion->prefix, &conversion->error);
}

/* Copies the buffered output to standard output, once the input is known to be valid. */
static enum fc_err copy_to_stdout(FILE *buffered)
{
    char piece[64 * 1024];
    size_t len;
    if (fflush(buffered) != 0)
        return FC_E_IO;
    rewind(buffered);
    while ((len = fread(piece, 1, sizeof piece, buffered)) > 0)
        if (fwrite(piece, 1, len, stdout) != len)
            return FC_E_IO;
    return ferror(buffered) ? FC_E_IO : FC_OK;
}

/* Converts into a temporary file, and copies that to standard output only if there were no
 * diagnostics. */
static enum fc_err convert_strictly(struct conversion *conversion)
{
    conversion->out = tmpfile();
    if (!conversion->out) {
        conversion->write_failed = true;
        return FC_E_IO;
    }

    enum fc_err err = convert(conversion);
    if (err == FC_OK && !fc_rdf_diagnostics_any(&conversion->diagnostics)) {
        err = copy_to_stdout(conversion->out);
        conversion->write_failed = err != FC_OK;
    }
    (void)fclose(conversion->out);
    return err;
}

/* Prints the diagnostics and any error, and returns the exit status. If data was lost, the status
 * is FC_EXIT_PARTLY as long as some statements were written.
 *
 * `err` is the conversion's error code, and `conversion->error` has its message and line, if there
 * are any. The diagnostics are warnings about single values. With --strict, any diagnostic makes
 * the input `refused`. */
static enum fc_exit report_result(struct conversion *conversion, enum fc_err err)
{
    const char *path = conversion->input->path;
    if (!conversion->out)
        path = "a temporary file";
    else if (conversion->write_failed)
        path = "standard output";

    const struct fc_error *error = &conversion->error;
    bool refused = conversion->input->strict && fc_rdf_diagnostics_any(&conversion->diagnostics);
    fc_rdf_diagnostics_print(&conversion->diagnostics, refused || !conversion->cli->quiet);
    /* An output error, or an error without a message of its own, is reported by its code. */
    if (conversion->write_failed || (err != FC_OK && !error->text[0] && !refused))
        return fc_cli_fail(conversion->cli, err, "%s", path);
    if (err != FC_OK && error->line > 0)
        fc_cli_warn(conversion->cli, "%s:%u: %s", path, error->line, error->text);
    else if (err != FC_OK && error->text[0])
        fc_cli_warn(conversion->cli, "%s: %s", path, error->text);

    if (conversion->input->strict && (refused || err != FC_OK)) {
        fc_cli_warn(conversion->cli, "%s: nothing was written; fix the input or omit --strict",
                    path);
        return FC_EXIT_FAILED;
    }
    if (err == FC_OK && fc_rdf_diagnostics_count_lossy(&conversion->diagnostics) == 0)
        return FC_EXIT_OK;
    return conversion->wrote_statements ? FC_EXIT_PARTLY : FC_EXIT_FAILED;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {};
    struct conversion conversion = {.cli = cli, .input = &input, .out = stdout};
    char *folder = nullptr;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (cli->json && input.output_format && input.output_format != JSON_LD) {
        fc_cli_warn(cli, "--json means --to jsonld: leave out one of the two options");
        return FC_EXIT_USAGE;
    }
    if (cli->json)
        input.output_format = JSON_LD;
    if (fc_context_folder(cli, &folder) != FC_OK)
        return cli->status;

    conversion.contexts.folder = folder;
    bool is_stdin = strcmp(input.path, "-") == 0;
    conversion.diagnostics.file = input.path;
    conversion.in = is_stdin ? stdin : fopen(input.path, "re");
    enum fc_err err;
    if (!conversion.in)
        err = fc_file_error(errno);
    else if (input.strict)
        err = convert_strictly(&conversion);
    else
        err = convert(&conversion);
    if (err == FC_OK && fflush(stdout) != 0) {
        err = FC_E_IO;
        conversion.write_failed = true;
    }

    status = report_result(&conversion, err);
    status = status == FC_EXIT_OK ? conversion.list_status : status;
    fc_saved_list_finish(&conversion.saved);
    if (conversion.in && !is_stdin)
        (void)fclose(conversion.in);
    fc_buf_finish(&conversion.prefix);
    fc_rdf_diagnostics_finish(&conversion.diagnostics);
    fc_catalogue_finish(&conversion.catalogue);
    free(folder);
    return status;
}

const struct fc_command fc_command_convert = {
    .name = "convert",
    .args = "FILE|-",
    .summary = "Convert between Turtle, JSON-LD, RDF/XML and other formats",
    .help = "Reads the same formats as fedcat import, tolerates the same mistakes, and needs no "
            "node. Catalogue formats that are not RDF, such as ISO 19139 and data.json, become "
            "DCAT. Files may be of any size.\n\n"
            "Input that cannot be parsed is skipped and reported, and the exit status is then 3. "
            "With --strict, such a file is rejected.\n\n"
            "The output format \"canonical\" is RDFC-1.0, in which the same statements always "
            "produce the same text.",
    .example = "fedcat convert catalog.rdf --to jsonld",
    .options = options,
    .check = check,
    .run = run,
};
