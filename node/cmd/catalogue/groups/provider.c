#include "node/cmd/catalogue/groups/provider.h"

#include <stdlib.h>
#include <unistd.h>

#include "node/formats/restricted/reading_key.h"
#include "node/state/home/marks.h"
#include "node/state/restricted/reading_keys.h"

enum fc_exit fc_provider_find(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_publisher_options *options,
                              struct fc_hash *participant)
{
    struct fc_message_participant found;
    struct fc_keyfile key;
    char *path = nullptr;
    /* --as names a key in keys/ if there is one with that name, and otherwise a participant. */
    if (options->as && !options->key_file && !fc_publisher_has_key(&cli->home, options->as)) {
        if (fc_client_find_participant(cli, client, options->as, participant) != FC_OK)
            return cli->status;
        return FC_EXIT_OK;
    }
    if (fc_publisher_key_path(cli, options, &path) != FC_OK) {
        free(path);
        return cli->status;
    }

    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = fc_keyfile_read(path, &key);
    if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", path);
    } else {
        err = fc_client_by_feed_key(client, &key.public_key, &found);
        if (err == FC_OK)
            *participant = found.id;
        else
            status = fc_cli_fail(cli, err, "the participant of %s", path);
    }
    free(path);
    return status;
}

enum fc_err fc_provider_fetch_reading_key(struct fc_client *client,
                                          const struct fc_hash *participant, struct fc_key *key)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(FC_READING_KEY_ENTRY));
    struct fc_buf document = {};
    *key = (struct fc_key){};
    enum fc_err err = fc_client_content(client, participant, &key_hash, &document);
    if (err == FC_OK)
        err = fc_reading_key_entry_parse(fc_buf_span(&document), key, nullptr);
    fc_buf_finish(&document);
    return err;
}

enum fc_exit fc_provider_fail(struct fc_cli *cli, const struct fc_client *client, enum fc_err err)
{
    fc_cli_warn(cli, "%s", fc_client_explain(client, err));
    return cli->status = fc_cli_exit(err);
}

/* Returns the version of the publisher's feed on the node, or 0 if the request fails. */
static fc_version stored_version(struct fc_publisher *publisher)
{
    struct fc_message_participant participant;
    return fc_client_participant(publisher->client, &publisher->participant, &participant) == FC_OK
               ? participant.feed.version
               : 0;
}

enum fc_exit fc_provider_send(struct fc_cli *cli, struct fc_publisher *publisher,
                              const struct fc_audience *audience, bool *has_signed)
{
    uint32_t changed;
    fc_version before = stored_version(publisher);
    *has_signed = false;
    /* A group request travels as the audience of a write that has no operations. */
    publisher->audience = *audience;
    enum fc_err err = fc_publisher_send(publisher, nullptr, 0, nullptr, 0, &changed);
    if (err != FC_OK)
        return fc_provider_fail(cli, publisher->client, err);
    *has_signed = stored_version(publisher) > before;
    return FC_EXIT_OK;
}

enum fc_exit fc_provider_send_until_done(struct fc_cli *cli, struct fc_publisher *publisher,
                                         enum fc_group_action action, uint64_t *deltas)
{
    const struct fc_audience audience = {.action = action};
    enum fc_exit status = FC_EXIT_OK;
    *deltas = 0;
    bool has_signed = true;
    while (has_signed && status == FC_EXIT_OK) {
        status = fc_provider_send(cli, publisher, &audience, &has_signed);
        if (has_signed)
            (*deltas)++;
    }
    return status;
}

enum fc_exit fc_provider_new_reading_key(struct fc_cli *cli, struct fc_publisher *publisher,
                                         struct fc_key *key)
{
    uint64_t deltas;
    bool has_signed;
    enum fc_err err = fc_reading_key_create(&cli->home, &publisher->participant, key);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/keys", cli->home.path);
    fc_home_give_back(&cli->home); /* if run as root: chown the key, so that the node can read it */

    const struct fc_audience audience = {.action = FC_GROUP_READING_KEY, .reading_key = *key};
    fc_version before = publisher->version;
    enum fc_exit status = fc_provider_send(cli, publisher, &audience, &has_signed);
    /* Remove the key only if it was certainly not published. After any other failure the delta may
     * have been signed, and will be submitted again. */
    if ((status == FC_EXIT_REFUSED || status == FC_EXIT_USAGE) && publisher->version == before &&
        fc_reading_key_remove(&cli->home, &publisher->participant, key) != FC_OK) {
        fc_cli_warn(cli, "the unused key remains: see fedcat reading-key list");
    }
    if (status != FC_EXIT_OK)
        return status;
    /* Remove the marker file which says that a stolen reading key awaits its replacement. A failure
     * is harmless, because the marker has no effect while a key is published. */
    (void)!fc_mark_clear(&cli->home, FC_MARK_STOLEN, publisher->participant.b);
    return fc_provider_send_until_done(cli, publisher, FC_GROUP_REFRESH, &deltas);
}
