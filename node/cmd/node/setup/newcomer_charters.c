#include "node/cmd/node/setup/newcomer_charters.h"

#include <inttypes.h>

#include "node/state/access/privacy_state.h"

enum fc_err fc_newcomer_charters_export(struct fc_cli *cli, struct fc_client *client,
                                        struct fc_bootfile *boot)
{
    struct fc_privacy_state privacy;
    enum fc_err err = FC_OK;
    (void)fc_privacy_state_load(&cli->home, &privacy);
    boot->is_private = privacy.rule_on;
    /* The first charter is in `boot->charter`. Append the later ones until FC_E_MISSING. */
    for (uint64_t version = 2; err == FC_OK; version++) {
        const size_t before = boot->charters.len;
        err = fc_client_charter(client, version, &boot->charters, nullptr);
        if (boot->charters.len > FC_BOOTFILE_CHARTERS_BYTES_MAX) {
            boot->charters.len = before;
            fc_cli_note(cli, "The file has room for only the first %" PRIu64 " charters.",
                        version - 1);
            break;
        }
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

bool fc_newcomer_charters_contain(const struct fc_bootfile *boot, const struct fc_hash *charter,
                                  struct fc_hash *last)
{
    struct fc_unpack in;
    struct fc_record record;
    *last = boot->federation; /* the hash of the first charter */
    fc_unpack_init(&in, fc_buf_span(&boot->charters));
    while (!fc_hash_eq(last, charter) && in.pos < in.len &&
           fc_record_parse(fc_unpack_any(&in), &record) == FC_OK)
        *last = record.hash;
    return fc_hash_eq(last, charter);
}

/* Makes the new node private until it has synced the federation's real rules. This is done by
 * saving a placeholder "private on" rule with the lowest serial number. Any real "on" rule replaces
 * it, and a later "off" rule ends it. A node that already has a privacy state is left alone. */
static enum fc_exit stay_private(struct fc_cli *cli)
{
    struct fc_privacy_state state;
    if (fc_privacy_state_load(&cli->home, &state))
        return FC_EXIT_OK;
    state = (struct fc_privacy_state){.last_on.serial = 1, .awaiting_sync = true, .rule_on = true};
    const enum fc_err err = fc_privacy_state_save(&cli->home, &state);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s/privacy.json", cli->home.path);
}

/* Submits the concatenated charter records to this node, and sets `*last` to the last one's
 * hash. */
static enum fc_exit submit_charters(struct fc_cli *cli, const char *source, struct fc_span records,
                                    struct fc_hash *last)
{
    struct fc_client *client = nullptr;
    struct fc_unpack in;
    enum fc_err err = FC_OK;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    fc_unpack_init(&in, records);
    while (in.pos < in.len && in.err == FC_OK && (err == FC_OK || err == FC_E_KNOWN))
        err = fc_client_submit_record(client, fc_unpack_any(&in), last);
    const enum fc_exit status = err == FC_OK || err == FC_E_KNOWN
                                    ? FC_EXIT_OK
                                    : fc_cli_fail(cli, err, "%s: a charter", source);
    fc_client_close(client);
    return status;
}

enum fc_exit fc_newcomer_charters_store(struct fc_cli *cli, const char *source,
                                        const struct fc_bootfile *boot, bool confirmed)
{
    struct fc_hash last;
    enum fc_exit status = FC_EXIT_OK;
    if (boot->is_private)
        status = stay_private(cli);
    if (status != FC_EXIT_OK || boot->charters.len == 0)
        return status;
    status = submit_charters(cli, source, fc_buf_span(&boot->charters), &last);
    if (status == FC_EXIT_OK && !confirmed)
        fc_cli_note(
            cli,
            "The governors have changed since the federation was founded. According to %s, the "
            "charter is now\n  %s\nCompare this hash with one obtained through another "
            "channel, then run fedcat charter pin HASH.\nUntil you do, or the node pins it "
            "after 14 days, retired governors can dispute it here.",
            source, fc_hex_of(&last));
    return status;
}

enum fc_exit fc_newcomer_charters_pin(struct fc_cli *cli, const struct fc_hash *charter)
{
    struct fc_client *client = nullptr;
    struct fc_buf arguments = {};
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, charter);
    fc_pack_uint(&arguments, 1); /* pin it on arrival if it is not here yet */
    const enum fc_err err = fc_client_call(client, FC_VERB_PIN, &arguments, nullptr);
    const enum fc_exit status =
        err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "--charter");
    if (err == FC_E_EXCLUDED)
        fc_cli_warn(cli, "to change sides, run fedcat charter pin HASH");
    fc_client_close(client);
    return status;
}
