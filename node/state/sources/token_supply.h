/* Where a source gets a new access token for each request: from a command or a token service. These
 * settings are written only by `fedcat source add`, and the API never shows them. */
#ifndef FC_NODE_STATE_SOURCES_TOKEN_SUPPLY_H
#define FC_NODE_STATE_SOURCES_TOKEN_SUPPLY_H

#include "store/util/json/json.h"

enum { FC_TOKEN_SETTING_BYTES_MAX = 1000, FC_TOKEN_NAME_BYTES_MAX = 250 };

/* The settings, as named in source.json, and their maximum lengths. An empty one is not set. Either
 * `command` prints a token, or the others describe a request to an OAuth token endpoint.
 * `bearer_access_scope` belongs to the Decentralized Claims Protocol, and says which of our
 * credentials the source may read. */
#define FC_TOKEN_SUPPLY_TABLE(X)                                                                   \
    X(command, FC_TOKEN_SETTING_BYTES_MAX) /* node/os/run_program.h; it excludes the others */     \
    X(url, FC_TOKEN_SETTING_BYTES_MAX)     /* the token endpoint */                                \
    X(client_id, FC_TOKEN_NAME_BYTES_MAX)                                                          \
    X(client_secret_file, FC_TOKEN_SETTING_BYTES_MAX)                                              \
    X(audience, FC_TOKEN_NAME_BYTES_MAX)                                                           \
    X(scope, FC_TOKEN_SETTING_BYTES_MAX)                                                           \
    X(bearer_access_scope, FC_TOKEN_SETTING_BYTES_MAX)

struct fc_token_supply {
#define FC_TOKEN_SUPPLY_MEMBER(name, bytes_max) char name[(bytes_max) + 1];
    FC_TOKEN_SUPPLY_TABLE(FC_TOKEN_SUPPLY_MEMBER)
#undef FC_TOKEN_SUPPLY_MEMBER
};

bool fc_token_supply_is_set(const struct fc_token_supply *supply);

/* Writes the member "token" of source.json, if the supply is set. */
void fc_token_supply_write(struct fc_json *json, const struct fc_token_supply *supply);

/* Reads the member "token" of `source`, the parsed source.json. */
void fc_token_supply_read(const struct fc_json_value *source, struct fc_token_supply *supply);

#endif
