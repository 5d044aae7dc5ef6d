/* The options of `fedcat source` that say where the access token of a source comes from. */
#ifndef FC_NODE_CMD_CATALOGUE_TOKEN_OPTIONS_H
#define FC_NODE_CMD_CATALOGUE_TOKEN_OPTIONS_H

#include "node/control/cli/cli.h"
#include "node/ingest/crawl/credential.h"
#include "node/state/sources/source.h"
#include "store/util/config/option.h"

/* Options that were not given are NULL. */
struct fc_token_options {
    const char *file, *command, *url, *client_id, *client_secret_file;
    const char *audience, *scope, *bearer_access_scope;
};

/* Rows of an option table whose `struct input` has these options as `token`. */
/* clang-format off */
#define FC_TOKEN_OPTIONS                                                                           \
    {"token-file", 't', "FILE",                                                                    \
     "With add or check: authenticate with the token, or the full Authorization header value, "    \
     "in this file", FC_TEXT(token.file)},                                                         \
    {"token-command", 0, "COMMAND",                                                                \
     "With add or check: run this command, without a shell, for each request; it prints a token",  \
     FC_TEXT(token.command)},                                                                      \
    {"token-url", 0, "URL",                                                                        \
     "With add or check: get a token for each request from this OAuth 2 or DCP token endpoint",    \
     FC_TEXT(token.url)},                                                                          \
    {"client-id", 0, "ID", "With --token-url: your client id", FC_TEXT(token.client_id)},          \
    {"client-secret-file", 0, "FILE", "With --token-url: the file that holds your client secret",  \
     FC_TEXT(token.client_secret_file)},                                                           \
    {"audience", 0, "ID", "With --token-url: who the token is for; for DCP, the provider's DID",   \
     FC_TEXT(token.audience)},                                                                     \
    {"scope", 0, "SCOPES", "With --token-url: OAuth 2 scopes, separated by spaces",                \
     FC_TEXT(token.scope)},                                                                        \
    {"bearer-access-scope", 0, "SCOPES",                                                           \
     "With --token-url, for DCP: which of your credentials the provider may read",                 \
     FC_TEXT(token.bearer_access_scope)}

/* clang-format on */

bool fc_token_options_given(const struct fc_token_options *options);

/* Ends the command with a usage error if the options do not fit together or with the subcommand. */
void fc_token_options_check(struct argp_state *state, const struct fc_token_options *options,
                            const char *verb);

/* Creates the source's credential and reports any error. The caller destroys the credential. */
enum fc_exit fc_token_options_open(struct fc_cli *cli, const struct fc_source *source,
                                   struct fc_crawl_credential **credential);

/* Replaces the source's token settings with the options, if any were given. Relative paths are made
 * absolute, because the running node has another working directory. Prints any error. */
enum fc_exit fc_token_options_apply(struct fc_cli *cli, const struct fc_token_options *options,
                                    struct fc_source *source);

#endif
