#include "node/cmd/catalogue/token_options.h"

#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/cli.h"
#include "node/ingest/crawl/credential.h"

bool fc_token_options_given(const struct fc_token_options *options)
{
    return options->file || options->command || options->url;
}

static bool has_text(const char *text)
{
    return text && text[0];
}

static void check_token_endpoint(struct argp_state *state, const struct fc_token_options *options)
{
    if (strncmp(options->url, "https://", 8) != 0 && strncmp(options->url, "http://", 7) != 0)
        argp_error(state, "--token-url must be an http or https URL");
    if (fc_source_url_has_credential(options->url))
        argp_error(state, "--token-url must not contain a secret: use --client-secret-file");
    if (!has_text(options->client_id) || !has_text(options->client_secret_file))
        argp_error(state, "--token-url requires --client-id and --client-secret-file");
    if (options->bearer_access_scope && !has_text(options->audience))
        argp_error(state, "--bearer-access-scope requires --audience, the provider's DID");
}

void fc_token_options_check(struct argp_state *state, const struct fc_token_options *options,
                            const char *verb)
{
    if ((options->file != nullptr) + (options->command != nullptr) + (options->url != nullptr) > 1)
        argp_error(state, "--token-file, --token-command and --token-url are mutually exclusive");
    if ((options->command || options->url) && strcmp(verb, "add") != 0 &&
        strcmp(verb, "check") != 0)
        argp_error(state, "--token-command and --token-url are options of \"add\" and \"check\"");
    if (options->command && !has_text(options->command))
        argp_error(state, "--token-command is empty");
    if (options->url)
        check_token_endpoint(state, options);
    else if (options->client_id || options->client_secret_file || options->audience ||
             options->scope || options->bearer_access_scope)
        argp_error(state, "--client-id, --client-secret-file, --audience, --scope and "
                          "--bearer-access-scope require --token-url");
}

/* Copies `text` (NULL counts as empty) to `out`. Warns and returns false if it does not fit. */
static bool copy_setting(struct fc_cli *cli, const char *name, const char *text, char *out,
                         size_t size)
{
    bool fits = (size_t)snprintf(out, size, "%s", text ? text : "") < size;
    if (!fits)
        fc_cli_warn(cli, "the token setting \"%s\" is longer than the limit of %zu bytes", name,
                    size - 1);
    return fits;
}

/* Prefixes a relative path with the working directory, enclosed in `quote`. Returns `out`, or
 * `path` if it is unchanged. Symbolic links are not resolved, because mounted secrets are rotated
 * by pointing a link at a new file. The result is truncated only if it is too long for any
 * setting. */
static const char *make_absolute(const char *path, const char *quote, char out[PATH_MAX])
{
    char folder[PATH_MAX];
    if (!has_text(path) || path[0] == '/' || !getcwd(folder, sizeof folder))
        return path;
    return snprintf(out, PATH_MAX, "%s%s%s/%s", quote, folder, quote, path) < 0 ? path : out;
}

/* Whether a command names its program by a relative path, rather than by a name to look up. */
static bool is_relative(const char *command)
{
    const char *program = command + strspn(command, "'\"");
    return program[0] != '/' && memchr(program, '/', strcspn(program, " \t"));
}

enum fc_exit fc_token_options_open(struct fc_cli *cli, const struct fc_source *source,
                                   struct fc_crawl_credential **credential)
{
    struct fc_error error = {};
    enum fc_err err = fc_credential_create(source, credential, &error);
    if (err == FC_OK)
        return FC_EXIT_OK;
    fc_cli_warn(cli, "%s", error.text[0] ? error.text : fc_err_text(err));
    return fc_cli_exit(err);
}

enum fc_exit fc_token_options_apply(struct fc_cli *cli, const struct fc_token_options *options,
                                    struct fc_source *source)
{
    char path[PATH_MAX], secret_path[PATH_MAX];
    struct fc_token_options full = *options;
    if (!fc_token_options_given(options))
        return FC_EXIT_OK;

    /* A command line is split at blanks, so its working directory is quoted. --token-command and
     * --token-file exclude each other, and can share the buffer `path`. */
    full.client_secret_file = make_absolute(options->client_secret_file, "", secret_path);
    if (options->command && is_relative(options->command))
        full.command = make_absolute(options->command, "\"", path);
    else
        full.file = make_absolute(options->file, "", path);

    bool fits = copy_setting(cli, "file", full.file, source->token_file, sizeof source->token_file);
/* Copy each remaining option to the member of `source->token` that has the same name. */
#define COPY(name, bytes_max)                                                                      \
    fits &= copy_setting(cli, #name, full.name, source->token.name, sizeof source->token.name);
    FC_TOKEN_SUPPLY_TABLE(COPY)
#undef COPY
    if (!fits)
        return fc_cli_exit(FC_E_BOUND);
    if (options->file && !options->file[0])
        return fc_cli_fail(cli, FC_E_ARG, "--token-file is empty");
    return FC_EXIT_OK;
}
