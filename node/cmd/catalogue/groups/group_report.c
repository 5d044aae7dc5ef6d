#include "node/cmd/catalogue/groups/group_report.h"

#include <inttypes.h>

#include "node/cmd/catalogue/groups/provider.h"
#include "node/control/cli/client_restricted.h"
#include "node/control/rpc/groups/group_members.h"
#include "node/control/rpc/groups/stale_groups.h"
#include "node/os/terminal.h"
#include "store/core/record/part.h"

/* Requests a group from the node. On success, fc_group_members_next reads its `*count` members from
 * `in`, and `*key_count` is the number of the group's encryption keys. */
static enum fc_err fetch_members(struct fc_client *client, const struct fc_hash *provider,
                                 struct fc_span name, struct fc_unpack *in, uint64_t *key_count,
                                 uint32_t *count)
{
    struct fc_buf arguments = {};
    fc_group_members_pack_request(provider, name, &arguments);
    enum fc_err err = fc_client_call(client, FC_VERB_GROUP, &arguments, in);
    if (err != FC_OK)
        return err;
    *count = fc_group_members_begin(in, key_count);
    return in->err;
}

static void show_member(const struct fc_group_member *member, struct fc_json *json)
{
    static const char *const texts[] = {
        [FC_READER_READS] = "can read",
        [FC_READER_NO_KEY] = "cannot read yet: it has to run fedcat reading-key new",
        [FC_READER_REVOKED] = "cannot read new offers: revoked",
        [FC_READER_EXPIRED] = "cannot read new offers: its certificate has expired",
        [FC_READER_CONTESTED] = "cannot read new offers: its feed is contested",
        [FC_READER_UNKNOWN] = "cannot read new offers: not a member of the federation",
        [FC_READER_PENDING] = "can read after the next publish, or fedcat group refresh",
        [FC_READER_UNCONFIRMED] =
            ("cannot read new offers: keys set by the governors, or changed in a move; ask it for "
             "its reading key, then run fedcat group confirm MEMBER "
             "--reading-key KEY"),
        [FC_READER_BEHIND] = "cannot read new offers: this node has no disk space for its feed",
    };
    if (json) {
        fc_json_object(json, nullptr);
        fc_json_hash(json, "participant", &member->id);
        fc_json_span(json, "name", member->name);
        fc_json_text(json, "state", fc_reader_state_name(member->state));
        fc_json_end(json);
        return;
    }
    printf("member  %.12s  ", fc_hex_of(&member->id));
    fc_terminal_put(stdout, member->name, FC_TEXT_BYTES_MAX, false);
    printf(": %s\n", texts[member->state]);
}

struct offer_listing {
    struct fc_span group;
    struct fc_json *json;
};

/* Shows a restricted offer if it belongs to the listed group. The entries that are only parts of a
 * large dataset are skipped. */
static enum fc_err show_offer(void *ctx, const struct fc_own_offer *offer)
{
    const struct offer_listing *offers = ctx;
    const struct fc_entry *entry = &offer->entry.entry;
    if (!fc_span_eq(offer->group, offers->group) || fc_part_is(entry->key))
        return FC_OK;
    if (offers->json) {
        fc_json_object(offers->json, nullptr);
        fc_json_span(offers->json, "key", entry->key);
        fc_json_text(offers->json, "status", fc_status_name(entry->status));
        fc_json_end(offers->json);
    } else {
        printf("offer   %-12s  ", fc_status_name(entry->status));
        fc_terminal_put(stdout, entry->key, FC_KEY_BYTES_MAX, false);
        putchar('\n');
    }
    return FC_OK;
}

enum fc_exit fc_group_report_show(struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *provider, const char *name,
                                  bool with_offers)
{
    struct fc_unpack in;
    uint64_t key_count = 0;
    uint32_t count = 0;
    struct offer_listing offers = {fc_span_str(name), cli->json ? fc_json_create() : nullptr};
    enum fc_err err = FC_E_NOMEM;
    if (!cli->json || offers.json)
        err = fetch_members(client, provider, offers.group, &in, &key_count, &count);
    if (err == FC_OK && !cli->json) {
        printf("group   %s: %" PRIu32 " %s besides its provider\n", name, count,
               count == 1 ? "member" : "members");
    }

    /* The fc_json functions do nothing in text mode, where `offers.json` is NULL. */
    fc_json_object(offers.json, nullptr);
    fc_json_text(offers.json, "name", name);
    fc_json_uint(offers.json, "keys", key_count);
    fc_json_array(offers.json, "members");
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_group_member member = fc_group_members_next(&in);
        show_member(&member, offers.json);
    }
    fc_json_end(offers.json);
    if (err == FC_OK && with_offers) {
        fc_json_array(offers.json, "offers");
        err = fc_client_own_offers(client, provider, show_offer, &offers);
        fc_json_end(offers.json);
    }
    fc_json_end(offers.json);

    if (err != FC_OK) {
        fc_json_destroy(offers.json);
        return fc_provider_fail(cli, client, err);
    }
    if (!cli->json)
        return FC_EXIT_OK;
    return fc_cli_print_json(cli, offers.json);
}

static enum fc_err list_group(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_hash *provider, struct fc_span name)
{
    struct fc_unpack in;
    uint64_t key_count = 0;
    uint32_t count = 0, readers = 0;
    enum fc_err err = fetch_members(client, provider, name, &in, &key_count, &count);
    if (err != FC_OK)
        return err;
    for (uint32_t i = 0; i < count; i++)
        if (fc_group_members_next(&in).state == FC_READER_READS)
            readers++;
    if (!cli->json) {
        fc_terminal_put(stdout, name, FC_TEXT_BYTES_MAX, false);
        printf(": %" PRIu32 " %s, %" PRIu32 " can read\n", count, count == 1 ? "member" : "members",
               readers);
        return FC_OK;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_span(json, "name", name);
    fc_json_uint(json, "members", count);
    fc_json_uint(json, "readers", readers);
    fc_json_end(json);
    return fc_cli_print_json_line(json);
}

/* Calls back for each group but the built-in one. */
static enum fc_err for_each_group(struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *provider,
                                  enum fc_err (*visit)(struct fc_cli *cli, struct fc_client *client,
                                                       const struct fc_hash *provider,
                                                       struct fc_span name))
{
    struct fc_buf arguments = {}, names = {};
    struct fc_unpack in;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, provider);
    enum fc_err err = fc_client_call(client, FC_VERB_GROUPS, &arguments, &in);
    /* Copy the reply, because the callback makes further calls on the same client. */
    if (err == FC_OK) {
        fc_buf_append(&names, in.data, in.len);
        err = fc_buf_check(&names);
    }

    fc_unpack_init(&in, fc_buf_span(&names));
    fc_unpack_array(&in, 1, 1);
    for (uint32_t left = fc_unpack_array(&in, 0, UINT16_MAX); left > 0 && err == FC_OK; left--) {
        struct fc_span name = fc_unpack_str(&in, FC_TEXT_BYTES_MAX);
        if (!fc_span_eq(name, fc_span_str(FC_GROUP_OF_MEMBERS)))
            err = visit(cli, client, provider, name);
    }
    fc_buf_finish(&names);
    return err;
}

enum fc_exit fc_group_report_list(struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *provider)
{
    enum fc_err err = list_group(cli, client, provider, fc_span_str(FC_GROUP_OF_MEMBERS));
    if (err == FC_OK)
        err = for_each_group(cli, client, provider, list_group);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_provider_fail(cli, client, err);
}

static enum fc_err list_members(struct fc_cli *cli, struct fc_client *client,
                                const struct fc_hash *provider, struct fc_span name)
{
    struct fc_message_participant owner;
    struct fc_certificate certificate;
    struct fc_unpack in;
    uint64_t key_count = 0;
    uint32_t count = 0;
    enum fc_err err = fc_client_participant(client, provider, &owner);
    if (err == FC_OK)
        err = fc_message_certificate(&owner, &certificate);
    if (err != FC_OK || cli->json)
        return err;

    printf("group   ");
    fc_terminal_put(stdout, name, FC_TEXT_BYTES_MAX, false);
    printf(" of ");
    fc_terminal_put(stdout, certificate.name, FC_TEXT_BYTES_MAX, false);
    err = fetch_members(client, provider, name, &in, &key_count, &count);
    puts(err == FC_OK && count == 0 ? ": no members" : "");
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_group_member member = fc_group_members_next(&in);
        show_member(&member, nullptr);
    }
    (void)fflush(stdout); /* a message about them follows */
    return err;
}

enum fc_err fc_group_report_members(struct fc_cli *cli, struct fc_client *client,
                                    const struct fc_hash *provider)
{
    return for_each_group(cli, client, provider, list_members);
}

void fc_group_report_status(struct fc_client *client, struct fc_json *json)
{
    static const struct {
        const char *code, *text;
    } reasons[] = {
        [FC_UNATTENDED_FEED_KEY_ELSEWHERE] =
            {"feed-key-elsewhere", "its feed key is elsewhere; run fedcat group refresh with it"},
        [FC_UNATTENDED_FEED_KEY_SEALED] =
            {"feed-key-sealed", "its feed key is passphrase-protected; run fedcat group refresh"},
        [FC_UNATTENDED_NO_READING_KEY] =
            {"no-reading-key", "its reading key is not here; run fedcat reading-key import"},
    };
    struct fc_unpack in;
    uint32_t count = 0;
    if (fc_client_call(client, FC_VERB_STALE_GROUPS, nullptr, &in) == FC_OK)
        count = fc_unpack_array(&in, 0, UINT32_MAX);

    fc_json_array(json, "unattended_groups");
    for (uint32_t i = 0; i < count; i++) {
        /* Each row is [provider's id, its name, reason, number of outdated groups]. */
        fc_unpack_array(&in, 4, 4);
        struct fc_hash id = fc_message_get_hash(&in);
        struct fc_span name = fc_unpack_str(&in, FC_TEXT_BYTES_MAX);
        uint64_t reason = fc_unpack_uint(&in, FC_UNATTENDED_NO_READING_KEY);
        uint64_t stale = fc_unpack_uint(&in, UINT32_MAX);
        if (json) {
            fc_json_object(json, nullptr);
            fc_json_hash(json, "participant", &id);
            fc_json_span(json, "name", name);
            fc_json_text(json, "reason", reasons[reason].code);
            fc_json_uint(json, "out_of_date", stale);
            fc_json_end(json);
            continue;
        }
        printf("%-12sthis node cannot update the groups of ", i == 0 ? "groups" : "");
        fc_terminal_put(stdout, name, FC_TEXT_BYTES_MAX, false);
        if (stale > 0)
            printf(" (%" PRIu64 " out of date)", stale);
        printf(": %s\n", reasons[reason].text);
    }
    fc_json_end(json);
}
