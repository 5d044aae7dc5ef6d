#include "node/cmd/governance/ruleset_draft.h"

#include <stdlib.h>

#include "node/governance/governance.h"
#include "node/governance/summary/ruleset_proposal.h"
#include "store/core/rules/section.h"
#include "store/derived/rules/ruleset_file.h"
#include "store/rdf/shacl/report/shape_mistakes.h"
#include "store/util/os/file.h"
#include "store/util/text_encoding.h"

/* Owns the memory that an added fc_ruleset_file points to. */
struct added_file {
    struct fc_buf bytes, decoded;
    char name[FC_RULESET_NAME_BYTES_MAX + 1];
};

static enum fc_exit refuse(struct fc_cli *cli, enum fc_err err, const struct fc_error *error)
{
    fc_cli_warn(cli, "%s; nothing was proposed", error->text);
    if (err == FC_E_AGAIN)
        return FC_EXIT_BUSY;
    return err == FC_E_NOMEM ? FC_EXIT_FAILED : FC_EXIT_USAGE;
}

/* Loads the proposed rule set that --amend names. `path` is either its hash in hexadecimal, or a
 * file with the proposal. Proposals reuse the format of a takedown record, and have the hash in its
 * `commitment` field. */
static enum fc_exit load_proposal(struct fc_cli *cli, struct fc_client *client, const char *path,
                                  struct fc_ruleset **out)
{
    struct fc_record_file file = {};
    struct fc_takedown takedown;
    struct fc_error error;
    if (fc_cli_hash(path, &takedown.commitment) != FC_OK) {
        enum fc_err read_err = fc_record_file_read(path, &file);
        if (read_err != FC_OK)
            return fc_governance_unread(cli, read_err, path);
        const struct fc_record *record = fc_record_file_last(&file, FC_RECORD_TAKEDOWN);
        bool proposes = record && fc_takedown_parse(record, &takedown) == FC_OK &&
                        fc_proposal_is_ruleset(&takedown);
        fc_record_file_finish(&file);
        if (!proposes) {
            fc_cli_warn(cli, "%s proposes no rule set: give a file that fedcat rules add wrote",
                        path);
            return FC_EXIT_USAGE;
        }
    }
    enum fc_err err = fc_client_ruleset(client, &takedown.commitment, out, &error);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return refuse(cli, err, &error);
}

/* Derives the name in the rule set from the path's last component, with "-" for each run of
 * characters that a name cannot have. */
static void make_name(const char *path, char name[FC_RULESET_NAME_BYTES_MAX + 1])
{
    const char *slash = strrchr(path, '/');
    size_t len = 0;
    for (const char *at = slash ? slash + 1 : path; *at && len < FC_RULESET_NAME_BYTES_MAX; at++) {
        /* Append the character, and keep it only if the name is still valid. */
        name[len] = *at;
        if (fc_ruleset_name_ok(fc_span(name, len + 1)))
            len++;
        else if (len > 0 && name[len - 1] != '-')
            name[len++] = '-';
    }
    name[len] = '\0';
}

/* Splits URL=FILE, and returns the path. */
static const char *split_url(const char *argument, struct fc_span *url)
{
    const char *equals = strrchr(argument, '='), *scheme = strstr(argument, "://");
    if (!equals)
        return argument;
    const bool starts_with_url = (scheme && scheme < equals) || strncmp(argument, "urn:", 4) == 0;
    if (!starts_with_url)
        return argument;
    *url = fc_span(argument, (size_t)(equals - argument));
    return equals + 1;
}

/* Reads a file into `added`, and sets the name, content and media type of `file`. The content is
 * converted to UTF-8, unless it is XML. */
static enum fc_exit read_file(struct fc_cli *cli, const char *path, struct added_file *added,
                              struct fc_ruleset_file *file)
{
    enum fc_err err = fc_file_read(path, FC_SECTION_BYTES_MAX, &added->bytes);
    if (err == FC_OK)
        err = fc_decode(fc_buf_span(&added->bytes), &added->decoded, &file->content);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);

    const enum fc_rdf_syntax syntax = fc_rdf_guess(path, file->content);
    if (syntax == FC_RDF_XML) /* it declares its own encoding */
        file->content = fc_buf_span(&added->bytes);
    make_name(path, added->name);
    file->name = fc_span_str(added->name);
    if (syntax && file->name.len > 0 && file->url.len <= FC_RULESET_URL_BYTES_MAX) {
        file->media_type = fc_span_str(fc_ruleset_media_type(syntax));
        return FC_EXIT_OK;
    }

    const char *problem;
    if (!syntax)
        problem = "unknown format: expected Turtle (.ttl), RDF/XML (.rdf) or JSON-LD";
    else if (file->name.len > 0)
        problem = "its URL is too long";
    else
        problem = "give the file a name with ASCII letters or digits";
    fc_cli_warn(cli, "%s: %s", path, problem);
    return FC_EXIT_USAGE;
}

/* Checks that `file` may replace `old`, the file of the same name, which may be NULL. Unrelated
 * files often share a name such as shapes.ttl. The replacement is therefore refused if --kind names
 * none of the entry kinds that `old` applies to. A context always applies to every kind, so it
 * needs no check. */
static enum fc_exit check_replacement(struct fc_cli *cli, const struct fc_ruleset_edit *edit,
                                      const char *name, const struct fc_ruleset_file *old,
                                      const struct fc_ruleset_file *file)
{
    if (!old || old->role == FC_RULESET_CONTEXT || fc_span_eq(old->content, file->content))
        return FC_EXIT_OK;
    if (edit->kinds && !(edit->kinds & old->kinds)) {
        fc_cli_warn(cli,
                    "the rule set already has another %s, for other kinds: rename your file to "
                    "keep both, or add --remove %s to replace it",
                    name, name);
        return FC_EXIT_USAGE;
    }
    if (edit->amend) /* the summary compares with the rules in force, and would not show it */
        fc_cli_warn(cli, "warning: this replaces the %s of %s", name, edit->amend);
    return FC_EXIT_OK;
}

static void keep_first_mistake(void *ctx, const char *text)
{
    struct fc_error *mistake = ctx;
    if (!mistake->text[0])
        (void)fc_error_set(mistake, FC_E_FORMAT, "%s", text);
}

/* Refuses a misspelt SHACL term, because entries would seem to meet a rule that nothing checks.
 * Only new files are checked, so that rules which are in force still load and can be corrected. */
static enum fc_err check_spelling(const struct fc_ruleset_file *file, struct fc_error *error)
{
    struct fc_error mistake = {};
    struct fc_rdf *graph = nullptr;
    enum fc_err err = fc_rdf_create(&graph);
    if (err == FC_OK)
        err = fc_ruleset_file_read(file, graph, nullptr, error);
    if (err == FC_OK)
        err = fc_shape_mistakes_report_misspelt(graph, keep_first_mistake, &mistake);
    fc_rdf_destroy(graph);
    if (err == FC_OK && mistake.text[0])
        return fc_ruleset_file_fail(file, error, "%s", mistake.text);
    return err;
}

/* Reads the edit's file number `index` into `added[index]` and puts it in `files`. Settings that
 * the edit leaves open are inherited from the file that it replaces. */
static enum fc_exit add_file(struct fc_cli *cli, const struct fc_ruleset_edit *edit, int index,
                             struct added_file *added, struct fc_ruleset_files *files)
{
    struct fc_error error = {.text = "out of memory"};
    struct fc_ruleset_file file = {.role = edit->role,
                                   .url = fc_span_str(edit->url ? edit->url : "")};
    const char *path = split_url(edit->paths[index], &file.url);
    enum fc_exit status = read_file(cli, path, &added[index], &file);
    for (int i = 0; i < index && status == FC_EXIT_OK; i++) {
        if (strcmp(added[i].name, added[index].name) == 0) {
            fc_cli_warn(cli, "two files are called %s: rename one", added[i].name);
            status = FC_EXIT_USAGE;
        }
    }
    if (status != FC_EXIT_OK)
        return status;

    const struct fc_ruleset_file *old = fc_ruleset_files_find(files, file.name);
    status = check_replacement(cli, edit, added[index].name, old, &file);
    if (status != FC_EXIT_OK)
        return status;

    if (old && file.url.len == 0)
        file.url = old->url;
    if (old && !file.role)
        file.role = old->role;
    enum fc_err err = FC_OK;
    if (!file.role)
        err = fc_ruleset_file_detect_role(&file, &error);
    if (err == FC_OK && file.role != FC_RULESET_CONTEXT)
        err = check_spelling(&file, &error);
    if (err != FC_OK)
        return refuse(cli, err, &error);
    file.kinds = edit->kinds;
    if (!file.kinds)
        file.kinds = old ? old->kinds : FC_RULESET_EVERY_KIND;
    if (file.role == FC_RULESET_CONTEXT)
        file.kinds = FC_RULESET_EVERY_KIND;
    if (file.role == FC_RULESET_CONTEXT && file.url.len == 0) {
        fc_cli_warn(cli, "%s is a context: give the URL by which documents refer to it, as URL=%s",
                    path, path);
        return FC_EXIT_USAGE;
    }

    err = fc_ruleset_files_put(files, &file);
    if (err == FC_E_BOUND)
        return fc_cli_fail(cli, err, "a rule set has at most %d files", FC_RULESET_FILES_MAX);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", path);
}

/* Copies the files of `base`, which may be NULL, except those that the edit removes. */
static enum fc_exit copy_remaining_files(struct fc_cli *cli, const struct fc_ruleset *base,
                                         const struct fc_ruleset_edit *edit,
                                         struct fc_ruleset_files *files)
{
    for (uint32_t i = 0; base && i < fc_ruleset_files(base)->count; i++)
        if (fc_ruleset_files_put(files, &fc_ruleset_files(base)->items[i]) != FC_OK)
            return fc_cli_fail(cli, FC_E_NOMEM, "the rule set");
    for (uint32_t i = 0; i < edit->removal_count; i++) {
        if (!fc_ruleset_files_remove(files, fc_span_str(edit->removals[i]))) {
            fc_cli_warn(cli, "the rule set has no file %s; see fedcat rules list",
                        edit->removals[i]);
            return FC_EXIT_MISSING;
        }
    }
    return FC_EXIT_OK;
}

static enum fc_exit compile(struct fc_cli *cli, const struct fc_ruleset_files *files,
                            struct fc_ruleset_draft *draft)
{
    struct fc_error error;
    enum fc_err err = fc_ruleset_encode(files, &draft->data);
    if (err == FC_E_BOUND)
        return fc_cli_fail(cli, err, "a rule set has at most %d MiB", FC_SECTION_BYTES_MAX >> 20);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "the rule set");
    err = fc_ruleset_create(fc_buf_span(&draft->data), &draft->rules, &error);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return refuse(cli, err, &error);
}

static enum fc_exit apply_edit(struct fc_cli *cli, const struct fc_ruleset *base,
                               const struct fc_ruleset_edit *edit, struct fc_ruleset_draft *draft)
{
    struct fc_ruleset_files files = {};
    struct added_file *added = calloc((size_t)edit->path_count + 1, sizeof *added);
    if (!added)
        return fc_cli_fail(cli, FC_E_NOMEM, "the rule set");
    enum fc_exit status = copy_remaining_files(cli, base, edit, &files);
    for (int i = 0; i < edit->path_count && status == FC_EXIT_OK; i++)
        status = add_file(cli, edit, i, added, &files);
    if (status == FC_EXIT_OK)
        status = compile(cli, &files, draft);

    for (int i = 0; i < edit->path_count; i++) {
        fc_buf_finish(&added[i].bytes);
        fc_buf_finish(&added[i].decoded);
    }
    free(added);
    fc_ruleset_files_finish(&files);
    return status;
}

enum fc_exit fc_ruleset_draft_init(struct fc_ruleset_draft *draft, struct fc_cli *cli,
                                   struct fc_client *client, const struct fc_ruleset_edit *edit)
{
    struct fc_ruleset *amended = nullptr;
    struct fc_error error;
    *draft = (struct fc_ruleset_draft){};
    /* NULL asks for the rule set in force. FC_E_MISSING means that there is none, and FC_E_AGAIN
     * that it has not fully arrived. With --fresh or --amend, the draft does not start from it, so
     * a failure does not matter. */
    enum fc_err err = fc_client_ruleset(client, nullptr, &draft->in_force, &error);
    if (err != FC_OK && err != FC_E_MISSING && !edit->fresh && !edit->amend) {
        fc_cli_warn(cli, "cannot load the rule set in force: %s. To replace all of it, use --fresh",
                    error.text);
        return err == FC_E_AGAIN ? FC_EXIT_BUSY : FC_EXIT_FAILED;
    }

    enum fc_exit status = FC_EXIT_OK;
    if (edit->amend)
        status = load_proposal(cli, client, edit->amend, &amended);
    const struct fc_ruleset *base = amended;
    if (!base && !edit->fresh)
        base = draft->in_force;
    if (status == FC_EXIT_OK)
        status = apply_edit(cli, base, edit, draft);
    fc_ruleset_release(amended);
    return status;
}

void fc_ruleset_draft_finish(struct fc_ruleset_draft *draft)
{
    fc_ruleset_release(draft->in_force);
    fc_ruleset_release(draft->rules);
    fc_buf_finish(&draft->data);
}
