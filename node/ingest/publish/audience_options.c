#include "node/ingest/publish/audience_options.h"

#include <string.h>

#include "node/formats/restricted/restricted.h"

void fc_audience_check_options(struct argp_state *state, const struct fc_audience *audience)
{
    if (audience->group && audience->is_public)
        argp_error(state, "--for and --public are mutually exclusive");
    if (audience->group &&
        (!audience->group[0] || strlen(audience->group) > FC_RESTRICTED_NAME_BYTES_MAX))
        argp_error(state, "--for needs the name of a group; see fedcat group list");
}

enum fc_err fc_audience_choose(struct fc_publisher *publisher, const struct fc_audience *audience)
{
    publisher->audience = *audience;
    publisher->audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW;
    if (!audience->group)
        return FC_OK;
    /* A request without operations only checks the group. */
    const fc_version before = publisher->version;
    uint32_t changed;
    enum fc_err err = fc_publisher_send(publisher, NULL, 0, NULL, 0, &changed);
    publisher->version = before;
    return err;
}

enum fc_exit fc_audience_apply(struct fc_publisher *publisher, const struct fc_audience *audience)
{
    enum fc_err err = fc_audience_choose(publisher, audience);
    if (err == FC_OK)
        return FC_EXIT_OK;
    fc_cli_warn(publisher->cli, "--for %s: %s; nothing was published", audience->group,
                fc_publisher_explain(publisher, err));
    return fc_cli_exit(err);
}

void fc_audience_print_limits(const struct fc_cli *cli, const char *group)
{
    fc_cli_note(cli,
                "only the group \"%s\" can read restricted offers. Everyone still sees that they "
                "exist, their rough size, and when they change",
                group);
    fc_cli_note(cli, "a member that is removed keeps what it could read, and a stolen reading key "
                     "opens everything that was ever encrypted to it");
}

enum fc_exit fc_audience_refuse_unspecified(struct fc_cli *cli, const char *key)
{
    fc_cli_warn(cli,
                "%s is a restricted offer, so nothing was imported: add --for GROUP, or --public "
                "to publish all of this input to everyone",
                key);
    return FC_EXIT_REFUSED;
}
