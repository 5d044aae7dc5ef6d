#include "node/cmd/catalogue/groups/group_report.h"

#include <inttypes.h>

#include "node/cmd/catalogue/groups/provider.h"
#include "node/control/cli/answer.h"
#include "node/control/cli/client_restricted.h"
#include "node/control/rpc/groups/group_members.h"
#include "node/os/terminal.h"
#include "store/core/record/part.h"

static enum fc_err fetch_group(struct fc_client *client, const struct fc_hash *provider,
                               struct fc_span name, struct fc_json_value **group)
{
    struct fc_buf arguments = {};
    fc_group_members_pack_request(provider, name, &arguments);
    return fc_client_answer(client, FC_VERB_GROUP, &arguments, group);
}

static size_t count_members(const struct fc_json_value *group)
{
    return fc_json_count(fc_json_get(group, "members"));
}

static void print_members(const struct fc_json_value *group)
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
    for (size_t i = 0; i < count_members(group); i++) {
        const struct fc_json_value *member = fc_json_at(fc_json_get(group, "members"), i);
        printf("member  %.12s  ", fc_json_text_of(member, "participant"));
        fc_terminal_put(stdout, fc_json_span_of(member, "name"), FC_TEXT_BYTES_MAX, false);
        for (unsigned state = 0; state < sizeof texts / sizeof texts[0]; state++)
            if (fc_group_member_is(member, state))
                printf(": %s\n", texts[state]);
    }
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
    struct fc_json_value *group;
    struct offer_listing offers = {fc_span_str(name), cli->json ? fc_json_create() : nullptr};
    enum fc_err err = fetch_group(client, provider, offers.group, &group);
    if (err == FC_OK && !cli->json) {
        printf("group   %s: %zu %s besides its provider\n", name, count_members(group),
               count_members(group) == 1 ? "member" : "members");
        print_members(group);
    }

    /* The fc_json functions do nothing in text mode, where `offers.json` is NULL. */
    fc_json_object(offers.json, nullptr);
    fc_json_copy_members(offers.json, group, nullptr);
    fc_json_free(group);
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
    struct fc_json_value *group;
    const enum fc_err err = fetch_group(client, provider, name, &group);
    if (err != FC_OK)
        return err;
    const size_t count = count_members(group);
    const uint32_t readers = fc_group_members_count(group, FC_READER_READS);
    fc_json_free(group);
    if (!cli->json) {
        fc_terminal_put(stdout, name, FC_TEXT_BYTES_MAX, false);
        printf(": %zu %s, %" PRIu32 " can read\n", count, count == 1 ? "member" : "members",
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
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, provider);
    enum fc_err err = fc_client_answer(client, FC_VERB_GROUPS, &arguments, &answer);
    const struct fc_json_value *names = fc_json_get(answer, "groups");
    for (size_t i = 0; i < fc_json_count(names) && err == FC_OK; i++) {
        const char *name = fc_json_as_text(fc_json_at(names, i));
        if (strcmp(name, FC_GROUP_OF_MEMBERS) != 0)
            err = visit(cli, client, provider, fc_span_str(name));
    }
    fc_json_free(answer);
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
    struct fc_json_value *group;
    enum fc_err err = fc_client_participant(client, provider, &owner);
    if (err == FC_OK)
        err = fc_message_certificate(&owner, &certificate);
    if (err != FC_OK || cli->json)
        return err;

    printf("group   ");
    fc_terminal_put(stdout, name, FC_TEXT_BYTES_MAX, false);
    printf(" of ");
    fc_terminal_put(stdout, certificate.name, FC_TEXT_BYTES_MAX, false);
    err = fetch_group(client, provider, name, &group);
    puts(err == FC_OK && count_members(group) == 0 ? ": no members" : "");
    print_members(group);
    fc_json_free(group);
    (void)fflush(stdout); /* a message about them follows */
    return err;
}

enum fc_err fc_group_report_members(struct fc_cli *cli, struct fc_client *client,
                                    const struct fc_hash *provider)
{
    return for_each_group(cli, client, provider, list_members);
}

void fc_group_report_status(struct fc_client *client)
{
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_STALE_GROUPS);
    const struct fc_json_value *providers = fc_json_get(answer, "unattended_groups");
    for (size_t i = 0; i < fc_json_count(providers); i++) {
        const struct fc_json_value *provider = fc_json_at(providers, i);
        printf("%-12sthis node cannot update the groups of ", i == 0 ? "groups" : "");
        fc_terminal_put(stdout, fc_json_span_of(provider, "name"), FC_TEXT_BYTES_MAX, false);
        if (fc_json_uint_of(provider, "out_of_date") > 0)
            printf(" (%" PRIu64 " out of date)", fc_json_uint_of(provider, "out_of_date"));
        printf(": %s\n", fc_json_text_of(provider, "message"));
    }
    fc_json_free(answer);
}
