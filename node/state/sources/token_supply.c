#include "node/state/sources/token_supply.h"

#include <string.h>

bool fc_token_supply_is_set(const struct fc_token_supply *supply)
{
    return supply->command[0] || supply->url[0];
}

static void write_setting(struct fc_json *json, const char *key, const char *text)
{
    if (text[0])
        fc_json_text(json, key, text);
}

void fc_token_supply_write(struct fc_json *json, const struct fc_token_supply *supply)
{
    if (!fc_token_supply_is_set(supply))
        return;
    fc_json_object(json, "token");
#define PUT(name, bytes_max) write_setting(json, #name, supply->name);
    FC_TOKEN_SUPPLY_TABLE(PUT)
#undef PUT
    fc_json_end(json);
}

static void read_setting(const struct fc_json_value *value, const char *key, char *out, size_t size)
{
    const char *text = fc_json_get_text(value, key);
    out[0] = 0;
    if (text && strlen(text) < size)
        memcpy(out, text, strlen(text) + 1);
}

void fc_token_supply_read(const struct fc_json_value *source, struct fc_token_supply *supply)
{
    const struct fc_json_value *value = fc_json_get(source, "token");
#define GET(name, bytes_max) read_setting(value, #name, supply->name, sizeof supply->name);
    FC_TOKEN_SUPPLY_TABLE(GET)
#undef GET
}
