/* Lists a participant's groups for the offer editor. The response has three parallel arrays: the
 * groups' names, the number of members in each who have no reading key, and the number whose key is
 * unconfirmed. A key is unconfirmed if the governors have set it and the participant has not
 * accepted it yet. */

#include "node/http/offers/offers.h"
#include "node/http/server/keyless_members.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "store/util/json/json.h"

static void add_group(void *json, struct fc_span name)
{
    fc_json_span(json, nullptr, name);
}

struct member_counts {
    struct fc_http_call *call;
    const struct fc_hash *provider;
    struct fc_json *json;
    enum fc_reader_state state;
};

static void add_member_count(void *ctx, struct fc_span name)
{
    const struct member_counts *counts = ctx;
    fc_json_uint(counts->json, nullptr,
                 fc_http_count_members(counts->call, counts->provider, name, counts->state));
}

/* Writes an array with each group's number of members in that state. */
static enum fc_err put_member_counts(struct fc_http_call *call, struct fc_own_feed *feed,
                                     struct fc_json *json, const char *name,
                                     enum fc_reader_state state)
{
    fc_json_array(json, name);
    const enum fc_err err = fc_own_feed_groups(
        feed, add_member_count, &(struct member_counts){call, &feed->participant, json, state});
    fc_json_end(json);
    return err;
}

void fc_offers_get_groups(struct fc_http_call *call)
{
    struct fc_own_feed feed;
    const struct fc_certificate *certificate = fc_offers_certificate(call);
    if (!certificate || !fc_own_feed_open(call, &certificate->participant, &feed))
        return;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "groups");
    enum fc_err err = fc_own_feed_groups(&feed, add_group, json);
    fc_json_end(json);
    if (err == FC_OK)
        err = put_member_counts(call, &feed, json, FC_GROUP_KEYLESS_FIELD, FC_READER_NO_KEY);
    if (err == FC_OK)
        err = put_member_counts(call, &feed, json, "members_unconfirmed", FC_READER_UNCONFIRMED);
    fc_json_end(json);
    fc_api_reply_json(call, json, err, "the groups cannot be read");
}
