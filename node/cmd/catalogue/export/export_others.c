#include "node/cmd/catalogue/export/export_others.h"

#include "node/control/render/show.h"
#include "store/core/record/part.h"
#include "store/core/record/restricted.h"

static enum fc_err add_member(void *ctx, const struct fc_message_participant *message)
{
    struct fc_export_others *others = ctx;
    struct fc_show_participant participant;
    fc_show_participant_read(message, &participant);
    return message->revoked ? FC_OK
                            : fc_dcat_members_add(&others->members, &participant.certificate);
}

static bool is_shown(const struct fc_message_entry *entry)
{
    return fc_export_shows(entry) && entry->entry.state == FC_CONTENT_PRESENT;
}

enum fc_err fc_export_others_init(struct fc_export_others *others, struct fc_client *client,
                                  const struct fc_hash *participant)
{
    *others = (struct fc_export_others){.client = client, .participant = participant};
    others->holders = (struct fc_holders){.client = client, .counts = is_shown};
    return fc_client_participants(client, add_member, others);
}

void fc_export_others_finish(struct fc_export_others *others)
{
    fc_dcat_members_finish(&others->members);
    fc_holders_finish(&others->holders);
}

bool fc_export_shows(const struct fc_message_entry *entry)
{
    return !entry->hidden && !fc_part_is(entry->entry.key) && !fc_restricted_is(entry->entry.key) &&
           (entry->entry.status == FC_STATUS_ACTIVE || entry->entry.status == FC_STATUS_DEPRECATED);
}

struct choosing {
    const struct fc_export_others *others;
    const char *key;
    struct fc_hash *best;
    bool any;
};

static bool is_better(const struct choosing *choosing, const struct fc_hash *participant)
{
    const struct fc_hash *only = choosing->others->participant;
    if (only && (fc_hash_eq(only, participant) || fc_hash_eq(only, choosing->best)))
        return fc_hash_eq(only, participant);
    return fc_dcat_members_before(&choosing->others->members, choosing->key, participant,
                                  choosing->best);
}

static enum fc_err choose(void *ctx, const struct fc_message_entry *entry)
{
    struct choosing *choosing = ctx;
    if (!is_shown(entry) || (choosing->any && !is_better(choosing, &entry->participant)))
        return FC_OK;
    *choosing->best = entry->participant;
    choosing->any = true;
    return FC_OK;
}

static enum fc_err find_holder(void *ctx, const char *key, struct fc_hash *participant)
{
    struct fc_export_others *others = ctx;
    enum fc_err known = fc_holders_find(&others->holders, fc_span_str(key), participant);
    if (known != FC_E_AGAIN)
        return known;
    struct choosing choosing = {.others = others, .key = key, .best = participant};
    enum fc_err err = fc_client_find(others->client, NULL, fc_span_str(key), choose, &choosing);
    return err == FC_OK && !choosing.any ? FC_E_MISSING : err;
}

struct fc_dcat_others fc_export_others(struct fc_export_others *others)
{
    return (struct fc_dcat_others){&others->members, find_holder, others};
}
