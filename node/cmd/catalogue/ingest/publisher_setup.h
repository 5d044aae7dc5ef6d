/* Setup shared by the commands that publish entries. It defines their common options, and creates
 * the objects that the code in node/ingest needs:
 *
 * - a reporter, which receives warnings and progress;
 * - a publisher, which signs changes to one participant's feed and sends them to the node;
 * - an audience, which says who may read the offers: everyone, or one group. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_PUBLISHER_SETUP_H
#define FC_NODE_CMD_CATALOGUE_INGEST_PUBLISHER_SETUP_H

#include "node/cmd/catalogue/ingest/review_options.h"
#include "node/ingest/publish/publisher.h"
#include "store/util/config/option.h"

/* Returns a reporter that prints warnings, notes and progress to standard error. It borrows
 * `cli`. */
struct fc_reporter fc_cli_reporter(struct fc_cli *cli);

/* Gets the folder of JSON-LD contexts, or "" if none is configured; the caller frees it. On
 * failure, prints the error and sets cli->status. */
enum fc_err fc_context_folder(struct fc_cli *cli, char **folder);

/* The options that select the signing key. A command that uses them puts FC_PUBLISHER_OPTIONS in
 * its option table, and gives its `struct input` a member of this type named `key`. */
struct fc_publisher_options {
    /* The NAME in keys/feed-NAME.key, or a participant. NULL selects the node's operator. */
    const char *as;
    const char *key_file; /* the path given with --key, which overrides `as` */
    bool signs_nothing;   /* so no peer need confirm the feed, as for a dry run */
};

/* clang-format off */
#define FC_PUBLISHER_OPTIONS                                                                       \
    FC_PUBLISHER_OPTIONS_DESCRIBED(                                                                \
        "Sign for the participant NAME, or with the key file keys/feed-NAME.key (default: the "    \
        "node's operator)")
/* For a command that opens no node, and so cannot look up a participant by its name. */
#define FC_PUBLISHER_OPTIONS_DESCRIBED(help_for_as)                                                \
    {"as", 0, "NAME", help_for_as, FC_TEXT(key.as), .group = 10},                                  \
    {"key", 0, "FILE", "Sign with this key file; its counter file must be in the same folder",     \
     FC_TEXT(key.key_file), .group = 10}

/* clang-format on */

/* Gets the path of the key that the options select; the caller frees it. On failure, prints the
 * error and sets cli->status. */
enum fc_err fc_publisher_key_path(struct fc_cli *cli, const struct fc_publisher_options *options,
                                  char **path);

/* Whether keys/feed-NAME.key exists. */
bool fc_publisher_has_key(const struct fc_home *home, const char *name);

/* Opens a publisher for the selected key and its participant; release it with fc_publisher_close.
 * It first lets a peer confirm the feed (node/control/cli/confirmation.h). On failure, prints the
 * error and sets cli->status. */
enum fc_err fc_publisher_open(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_publisher_options *options, struct fc_publisher *out);

/* Like fc_publisher_open, but opens its own client. Release both with fc_publisher_disconnect. */
enum fc_err fc_publisher_connect(struct fc_cli *cli, const struct fc_publisher_options *options,
                                 struct fc_publisher *out);

/* For an option table whose `struct input` has a struct fc_audience named `audience`. */
/* clang-format off */
#define FC_AUDIENCE_OPTIONS                                                                        \
    {"for", 0, "GROUP", "Encrypt the offers for this group; \"members\" is all current members",   \
     FC_TEXT_ONCE(audience.group)},                                                                \
    {"public", 0, nullptr, "Make the offers public, even those that are currently restricted",        \
     FC_FLAG(audience.is_public)}

/* clang-format on */

/* Refuses options that contradict each other or name no group. */
void fc_audience_check_options(struct argp_state *state, const struct fc_audience *audience);

/* Sets the audience of the offers that `publisher` will publish. Prints any error. */
enum fc_exit fc_audience_apply(struct fc_cli *cli, struct fc_publisher *publisher,
                               const struct fc_audience *audience);

/* Prints what restricting offers to a group does not protect. */
void fc_audience_print_limits(const struct fc_cli *cli, const char *group);

#endif
