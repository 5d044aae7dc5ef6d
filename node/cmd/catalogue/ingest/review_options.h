/* The options and the questions by which a user accepts hazards. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_REVIEW_OPTIONS_H
#define FC_NODE_CMD_CATALOGUE_INGEST_REVIEW_OPTIONS_H

#include "node/control/cli/cli.h"
#include "node/ingest/publish/publisher.h"
#include "store/util/config/option.h"

struct fc_force {
    bool is_plain; /* it was given without names */
    fc_hazards named;
};

/* For an option table whose `struct input` has a struct fc_force named `force`, and a bool named
 * `with_sizes`. */
/* clang-format off */
#define FC_FORCE_OPTION(help)                                                                      \
    {"force", 0, "HAZARD,...", help, FC_OPTION_CALL, FC_PLACE(struct fc_force, force),             \
     .flags = OPTION_ARG_OPTIONAL, .call = fc_force_parse}
#define FC_WITH_SIZES_OPTION(help) {"with-sizes", 0, nullptr, help, FC_FLAG(with_sizes)}
/* clang-format on */

void fc_force_parse(const struct fc_option *option, const char *arg, struct argp_state *state);

/* `plain` is what the option accepts without names in this command. */
static inline fc_hazards fc_force_accepted(const struct fc_force *force, fc_hazards plain)
{
    return force->named | (force->is_plain ? plain : 0);
}

static inline bool fc_force_has_unconfirmed(const struct fc_force *force)
{
    return force->named & FC_HAZARD_UNCONFIRMED;
}

/* Lets the publisher's review ask once for each hazard, if there is a terminal. */
void fc_change_review_ask_at_terminal(struct fc_cli *cli, struct fc_publisher *publisher);

#endif
