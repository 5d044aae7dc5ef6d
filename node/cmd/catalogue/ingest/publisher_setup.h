/* What a command needs before it calls node/ingest: a reporter, the contexts folder, an open
 * publisher and its audience, and the options that choose them. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_PUBLISHER_SETUP_H
#define FC_NODE_CMD_CATALOGUE_INGEST_PUBLISHER_SETUP_H

#include "node/ingest/publish/publisher.h"
#include "store/util/config/option.h"

/* Prints to standard error, as fc_cli_warn, fc_cli_note and fc_progress_show do. */
struct fc_reporter fc_cli_reporter(struct fc_cli *cli);
/* The folder of JSON-LD contexts, or "" if none is configured. Free it. Prints what is wrong and
 * sets cli->status. */
FC_MUST_USE enum fc_err fc_context_folder(struct fc_cli *cli, char **folder);

/* Options that every command which signs shares: FC_PUBLISHER_OPTIONS in its table, where its
 * `struct input` has this as `key`. */
struct fc_publisher_options {
    const char *as;       /* a feed key in keys/, or its participant; NULL: the node's operator */
    const char *key_file; /* a key file elsewhere */
};
/* clang-format off */
#define FC_PUBLISHER_OPTIONS                                                                       \
    {"as", 0, "NAME",                                                                              \
     "Sign for this participant, or with keys/feed-NAME.key (default: the node's operator)",       \
     FC_TEXT(key.as), .group = 10},                                                                \
    {"key", 0, "FILE", "Sign with this key file; its counter file must be in the same folder",     \
     FC_TEXT(key.key_file), .group = 10}
/* clang-format on */

/* The path of the key that is meant; free it. Prints what is wrong and sets cli->status. */
FC_MUST_USE enum fc_err fc_publisher_key_path(struct fc_cli *cli,
                                              const struct fc_publisher_options *options,
                                              char **path);
bool fc_publisher_has_key(const struct fc_home *home, const char *name); /* keys/feed-NAME.key */
/* Finds the key and its participant. Prints what is wrong and sets cli->status. */
FC_MUST_USE enum fc_err fc_publisher_open(struct fc_cli *cli, struct fc_client *client,
                                          const struct fc_publisher_options *options,
                                          struct fc_publisher *out);
/* The same after fc_client_open. End it with fc_publisher_disconnect. */
FC_MUST_USE enum fc_err fc_publisher_connect(struct fc_cli *cli,
                                             const struct fc_publisher_options *options,
                                             struct fc_publisher *out);

/* For an option table whose `struct input` has a struct fc_audience named `audience`. */
/* clang-format off */
#define FC_AUDIENCE_OPTIONS                                                                        \
    {"for", 0, "GROUP", "Encrypt the offers for this group; \"members\" is all current members",   \
     FC_TEXT_ONCE(audience.group)},                                                                \
    {"public", 0, NULL, "Publish to everyone, even offers that are restricted now",                \
     FC_FLAG(audience.is_public)}
/* clang-format on */

/* Refuses options that contradict each other or name no group. */
void fc_audience_check_options(struct argp_state *state, const struct fc_audience *audience);
/* Like fc_audience_choose, but prints the error. */
enum fc_exit fc_audience_apply(struct fc_cli *cli, struct fc_publisher *publisher,
                               const struct fc_audience *audience);
/* Prints what restricting offers to a group does not protect. */
void fc_audience_print_limits(const struct fc_cli *cli, const char *group);
/* Prints why an input with this restricted offer needs one of the options. FC_EXIT_REFUSED. */
enum fc_exit fc_audience_refuse_unspecified(struct fc_cli *cli, const char *key);

#endif
