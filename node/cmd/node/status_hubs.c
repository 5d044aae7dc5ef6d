#include "node/cmd/node/status_hubs.h"

#include <string.h>

#include "node/control/render/show.h"
#include "node/os/terminal.h"

void fc_status_hubs_fetch(struct fc_client *client, struct fc_status_hubs *hubs)
{
    struct fc_unpack in;
    *hubs = (struct fc_status_hubs){0};
    if (!fc_client_running(client) || fc_client_call(client, FC_VERB_HUBS, NULL, &in) != FC_OK)
        return;
    uint32_t count = fc_unpack_array(&in, 0, 2 * FC_VIEW_NAMED_MAX);
    for (uint32_t i = 0; i < count; i++) {
        struct fc_status_hub *hub = &hubs->list[i];
        fc_unpack_array(&in, 4, 4);
        struct fc_span name = fc_unpack_bin(&in, sizeof hub->name - 1);
        if (name.len > 0)
            memcpy(hub->name, name.data, name.len);
        fc_unpack_fixed(&in, hub->key.b, sizeof hub->key.b);
        hub->state = (enum fc_named_hub_state)fc_unpack_uint(&in, FC_NAMED_HUB_TOO_MANY);
        hub->revoked = fc_unpack_uint(&in, 1) != 0;
    }
    hubs->count = fc_unpack_end(&in) == FC_OK ? count : 0;
}

static bool has_key(const struct fc_status_hub *hub)
{
    return hub->state <= FC_NAMED_HUB_SELF;
}

void fc_status_hubs_print(const struct fc_status_hubs *hubs)
{
    for (uint32_t i = 0; i < hubs->count; i++) {
        const struct fc_status_hub *hub = &hubs->list[i];
        printf("%-12s", i == 0 ? "hubs" : "");
        fc_terminal_put(stdout, fc_span_str(hub->name), 64, false);
        if (has_key(hub)) {
            char key[65];
            fc_hex(hub->key.b, sizeof hub->key.b, key);
            printf(" (node %.12s)", key);
        }
        printf(": %s\n", hub->revoked
                             ? "revoked by the governors; remove it from hubs in fedcat.yaml"
                             : fc_named_hub_text(hub->state));
    }
}

void fc_status_hubs_json(struct fc_json *json, const struct fc_status_hubs *hubs)
{
    fc_json_array(json, "hubs");
    for (uint32_t i = 0; i < hubs->count; i++) {
        const struct fc_status_hub *hub = &hubs->list[i];
        fc_json_object(json, NULL);
        fc_json_text(json, "name", hub->name);
        if (has_key(hub))
            fc_json_key(json, "key", &hub->key);
        else
            fc_json_null(json, "key");
        fc_json_text(json, "state", hub->revoked ? "revoked" : fc_named_hub_code(hub->state));
        fc_json_end(json);
    }
    fc_json_end(json);
}

bool fc_status_hubs_has(const struct fc_status_hubs *hubs, const struct fc_key *key)
{
    for (uint32_t i = 0; i < hubs->count; i++)
        if (has_key(&hubs->list[i]) && fc_key_eq(&hubs->list[i].key, key))
            return true;
    return false;
}
