/* Reaches the federation over members' HTTP APIs during a restore, while peers still refuse the new
 * node. If no URL was given, the functions do nothing. All print their errors. */
#include "node/cmd/node/recovery/internal.h"

#include <stdlib.h>

#include "node/control/cli/client.h"
#include "node/governance/governance.h"

enum fc_exit fc_members_open(struct fc_recovery_members *members, struct fc_cli *cli,
                             const char *const *urls, uint32_t count, const char *expected)
{
    struct fc_ask ask;
    if (count == 0)
        return FC_EXIT_OK;
    enum fc_exit status = fc_join_open(&members->join, cli, (char *const *)(uintptr_t)urls, count,
                                       expected, members->charter);
    fc_ask_begin(&ask, cli);
    if (status == FC_EXIT_OK)
        status = fc_join_confirm(&members->join, &ask);
    fc_ask_finish(&ask);
    return status;
}

/* Submits the downloaded records to the local store, which verifies each. A record that depends on
 * a later one is tried again in the next pass. A record that is refused is left out, as it would be
 * if a peer had sent it. */
static enum fc_exit store_records(struct fc_cli *cli, struct fc_record_file *file)
{
    struct fc_client *client = nullptr;
    enum fc_err err = fc_record_file_split(file);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot read the member's records");
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;

    /* Each pass keeps only the deferred records in `file`. Stop when a pass resolves none. */
    for (size_t pending = SIZE_MAX; file->count < pending && err == FC_OK;) {
        pending = file->count;
        file->count = 0;
        for (size_t i = 0; i < pending && err == FC_OK; i++) {
            struct fc_hash hash;
            err = fc_client_submit_record(client, file->records[i].bytes, &hash);
            /* FC_E_UNKNOWN means that the record depends on one that is not stored yet. Only
             * failures of the store or the node end the loop. */
            if (err == FC_E_UNKNOWN)
                file->records[file->count++] = file->records[i];
            if (err != FC_E_IO && err != FC_E_FULL && err != FC_E_NOMEM && err != FC_E_CLOSED)
                err = FC_OK;
        }
    }

    enum fc_exit status =
        err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "cannot store the records");
    fc_client_close(client);
    return status;
}

/* Downloads the records of every reachable member, and stores them. `fetch_status` is the result of
 * the latest download. A failed download does not stop the loop, because another member may answer.
 * `status` holds any other failure, which does stop it. */
enum fc_exit fc_members_fetch(struct fc_recovery_members *members)
{
    struct fc_join_request *join = &members->join;
    if (join->count == 0)
        return FC_EXIT_OK;
    /* fc_join_enter saves the federation's id and the members' bootstrap peers in the home. */
    enum fc_exit status = fc_join_enter(join), fetch_status = FC_EXIT_OK;
    bool fetched = false;
    for (size_t i = 0; i < join->count && status == FC_EXIT_OK; i++) {
        struct fc_record_file file = {};
        if (join->addresses[i].status != FC_EXIT_OK)
            continue;
        fetch_status = fc_member_fetch_records(join->addresses[i].member, members->token_file,
                                               &file.bytes, nullptr);
        if (fetch_status == FC_EXIT_OK)
            status = store_records(join->cli, &file);
        fetched = fetched || fetch_status == FC_EXIT_OK;
        fc_record_file_finish(&file);
    }
    /* A failed download is an error only if no member delivered its records. */
    return status != FC_EXIT_OK || fetched ? status : fetch_status;
}

bool fc_members_submit(struct fc_recovery_members *members, struct fc_span records)
{
    bool accepted = false;
    for (size_t i = 0; i < members->join.count; i++) {
        const struct fc_join_address *address = &members->join.addresses[i];
        enum fc_exit status = address->status;
        struct fc_unpack in;
        fc_unpack_init(&in, records);
        while (status == FC_EXIT_OK && in.pos < in.len && in.err == FC_OK)
            status = fc_member_submit(address->member, fc_unpack_any(&in));
        if (status == FC_EXIT_OK)
            fc_cli_note(members->join.cli, "%s accepted the records", address->text);
        accepted = accepted || status == FC_EXIT_OK;
    }
    return accepted;
}

void fc_members_close(struct fc_recovery_members *members)
{
    fc_join_close(&members->join);
}
