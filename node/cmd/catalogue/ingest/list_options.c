/* Turns --map, --service and --max-age into the settings of a price list. Also prints what import,
 * convert and source report about a list and its mapping. */
#include "node/cmd/catalogue/ingest/list_options.h"

#include <inttypes.h>

#include "node/formats/lists/jq.h"
#include "node/formats/lists/mapped_list.h"
#include "node/formats/lists/mappings.h"
#include "node/formats/sheet/sheet.h"
#include "store/model/document/text.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/os/file.h"
#include "store/util/text_encoding.h"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

/* Texts from a list are copied before they are printed, because fc_sheet_printable works in place.
 * Longer ones are cut. */
enum { LAW_TEXT_BYTES = 2000, NOTE_TEXT_BYTES = 600 };

void fc_list_options_check(struct argp_state *state, const struct fc_list_options *options)
{
    if (options->max_age_ms % DAY_MS != 0 ||
        options->max_age_ms / DAY_MS > FC_LIST_MAX_AGE_DAYS_MAX)
        argp_error(state, "--max-age must be whole days up to %d, such as 7d",
                   FC_LIST_MAX_AGE_DAYS_MAX);
    if (options->service && !fc_iri_ok(options->service))
        argp_error(state, "--service must be an entry's whole key, as fedcat list shows it");
}

/* Names a mapping after its file: "my cloud.jq" gives "my-cloud". Unusual characters are replaced
 * because the name becomes part of the entries' keys. */
static void name_after_file(const char *path, struct fc_list_mapping_file *file)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    const bool has_extension = dot && dot > name;
    const size_t length = has_extension ? (size_t)(dot - name) : strlen(name);
    (void)snprintf(file->name, sizeof file->name, "%.*s", (int)length, name);
    for (char *at = file->name; *at; at++)
        if (!fc_ascii_letter((uint8_t)*at) && !fc_ascii_digit((uint8_t)*at) && !strchr("._", *at))
            *at = '-';
}

/* Appends the text as a C string that ends with a newline. A zero byte would end that string early,
 * and becomes a space. Carriage returns are dropped, because jq 1.6 refuses Windows line ends. */
static void append_program(struct fc_span text, struct fc_buf *program)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] == '\0')
            fc_buf_append(program, " ", 1);
        else if (text.data[i] != '\r')
            fc_buf_append(program, &text.data[i], 1);
    fc_buf_append(program, "\n", sizeof "\n");
}

static enum fc_exit load_mapping(struct fc_cli *cli, const char *path,
                                 struct fc_list_mapping_file *file)
{
    struct fc_buf bytes = {}, storage = {};
    struct fc_span text = {};
    enum fc_err err = fc_file_read(path, FC_MAPPING_BYTES_MAX, &bytes);
    if (err == FC_OK)
        err = fc_decode(fc_buf_span(&bytes), &storage, &text);
    append_program(text, &file->program);
    fc_buf_finish(&bytes);
    fc_buf_finish(&storage);
    name_after_file(path, file);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    "--map %s: there is no such file or shipped mapping; see fedcat source maps",
                    path);
        return FC_EXIT_USAGE;
    }
    if (err == FC_OK)
        err = fc_buf_check(&file->program);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);
    return FC_EXIT_OK;
}

enum fc_exit fc_list_options_apply(struct fc_cli *cli, const struct fc_list_options *options,
                                   struct fc_list_mapping_file *file,
                                   struct fc_list_settings *settings)
{
    if (options->service)
        settings->service = options->service;
    if (options->max_age_ms > 0)
        settings->max_age_days = (uint32_t)(options->max_age_ms / DAY_MS);
    else if (settings->max_age_days == 0)
        settings->max_age_days = FC_LIST_MAX_AGE_DAYS;
    if (!options->map)
        return FC_EXIT_OK;
    settings->mapping = options->map;
    settings->program = nullptr;
    if (fc_mapping_find(options->map))
        return FC_EXIT_OK;
    const enum fc_exit status = load_mapping(cli, options->map, file);
    settings->mapping = file->name;
    settings->program = (const char *)file->program.data;
    return status;
}

/* A shipped mapping's summary is the comment on its first line. */
static struct fc_span summary_of(const struct fc_mapping *mapping)
{
    const char *line = mapping->program + strspn(mapping->program, "# ");
    return fc_span(line, strcspn(line, "\n"));
}

static enum fc_err print_mapping_json(const struct fc_mapping *mapping, bool with_program)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "name", mapping->name);
    fc_json_span(json, "summary", summary_of(mapping));
    if (with_program)
        fc_json_text(json, "program", mapping->program);
    fc_json_end(json);
    return fc_cli_print_json_line(json);
}

enum fc_exit fc_list_print_mappings(struct fc_cli *cli, const char *name)
{
    if (name && !fc_mapping_find(name)) {
        fc_cli_warn(cli, "there is no mapping \"%s\"; see fedcat source maps", name);
        return FC_EXIT_MISSING;
    }
    for (const struct fc_mapping *mapping = fc_mappings; mapping->name; mapping++) {
        if (name && strcmp(name, mapping->name) != 0)
            continue;
        if (cli->json) {
            if (print_mapping_json(mapping, name != nullptr) != FC_OK)
                return FC_EXIT_FAILED;
        } else if (name) {
            (void)fputs(mapping->program, stdout);
        } else {
            const struct fc_span summary = summary_of(mapping);
            printf("%-13s %.*s\n", mapping->name, FC_SPAN_ARGS(summary));
        }
    }
    return FC_EXIT_OK;
}

static void print_law(const struct fc_cli *cli, const char *name, const struct fc_buf *summary)
{
    char text[LAW_TEXT_BYTES];
    if (summary->len == 0 || summary->failed)
        return;
    (void)snprintf(text, sizeof text, "%s", (const char *)summary->data);
    fc_cli_note(cli, "%s: %s", name, fc_sheet_printable(text));
}

/* If the mapping cannot be run, this prints nothing: the first harvest reports that. */
void fc_list_print_law(const struct fc_cli *cli, const char *name,
                       const struct fc_list_settings *settings)
{
    struct fc_buf summary = {};
    if (fc_mapped_list_law(settings, &summary) == FC_OK)
        print_law(cli, name, &summary);
    fc_buf_finish(&summary);
}

void fc_list_print_notes(const struct fc_cli *cli, const char *name,
                         const struct fc_price_list *list)
{
    char text[NOTE_TEXT_BYTES];
    print_law(cli, name, &list->law_summary);
    if (list->is_rates && list->dated_ms > 0)
        fc_cli_note(cli, "%s: exchange rates of %.10s, for searches such as currency:EUR", name,
                    fc_date_text(list->dated_ms, text));
    for (size_t i = 0; i < list->warnings.count; i++) {
        (void)snprintf(text, sizeof text, "%s", list->warnings.items[i].text);
        fc_cli_warn(cli, "%s: warning: %s", name, fc_sheet_printable(text));
    }
    for (size_t i = 0; i < list->skips.count; i++) {
        const struct fc_list_note *skip = &list->skips.items[i];
        (void)snprintf(text, sizeof text, "%s", skip->text);
        fc_cli_note(cli, "%s: skipped %" PRIu64 " %s: %s", name, skip->count,
                    skip->count == 1 ? "record" : "records", fc_sheet_printable(text));
    }
    if (list->waiting_rows > 0)
        fc_cli_note(cli,
                    "%s: rows whose holder is no member, or is not recognised as one: %" PRIu64,
                    name, list->waiting_rows);
    if (list->ended_rows > 0)
        fc_cli_note(cli, "%s: rows that end because the register no longer has them: %" PRIu64,
                    name, list->ended_rows);
}
