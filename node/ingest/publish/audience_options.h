/* The options --for and --public of the commands that publish. */
#ifndef FC_NODE_INGEST_PUBLISH_AUDIENCE_OPTIONS_H
#define FC_NODE_INGEST_PUBLISH_AUDIENCE_OPTIONS_H

#include "node/ingest/publish/publisher.h"
#include "store/util/config/option_once.h"

/* For an option table whose `struct input` has a struct fc_audience named `audience`. */
#define FC_AUDIENCE_OPTIONS                                                                        \
    {"for", 0, "GROUP", "Encrypt the offers for this group; \"members\" is all current members",   \
     FC_TEXT_ONCE(audience.group)},                                                                \
    {                                                                                              \
        "public", 0, NULL, "Publish to everyone, even offers that are restricted now",             \
            FC_FLAG(audience.is_public)                                                            \
    }

/* Refuses options that contradict each other or name no group. */
void fc_audience_check_options(struct argp_state *state, const struct fc_audience *audience);
/* Sets the publisher's audience, which is borrowed, after the node has accepted its group. Nothing
 * is published. On error fc_publisher_explain gives the reason. */
FC_MUST_USE enum fc_err fc_audience_choose(struct fc_publisher *publisher,
                                           const struct fc_audience *audience);
/* Like fc_audience_choose, but prints the error. */
enum fc_exit fc_audience_apply(struct fc_publisher *publisher, const struct fc_audience *audience);
/* Prints what restricting offers to a group does not protect. */
void fc_audience_print_limits(const struct fc_cli *cli, const char *group);
/* Prints why an input with this restricted offer needs one of the options. FC_EXIT_REFUSED. */
enum fc_exit fc_audience_refuse_unspecified(struct fc_cli *cli, const char *key);

#endif
