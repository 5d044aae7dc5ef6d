/* A user name and password in a source's URL (RFC 3986, section 3.2.1). They are a credential like
 * a token: kept apart from the URL, they reach neither readers of /v1/sources nor entries' keys. */
#ifndef FC_NODE_STATE_SOURCES_URL_CREDENTIALS_H
#define FC_NODE_STATE_SOURCES_URL_CREDENTIALS_H

#include "store/util/bytes.h"
#include "store/util/json/json.h"

enum { FC_LOGIN_BYTES = 2800 }; /* "Basic " and the Base64 of the longest URL */

/* Returns the "user:password" part of a URL, pointing into it. `data` is NULL if it has none. */
struct fc_span fc_login_in(const char *url);
/* Removes "user:password@" from the URL, in place. */
void fc_login_remove(char *url);
/* Removes the user and password from the URL, and writes them as the value of an Authorization
 * header. Leaves `header` unchanged if the URL has none. Returns FC_E_BOUND if they are too long,
 * or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_login_take(char *url, char header[FC_LOGIN_BYTES]);

enum { FC_TOKEN_SETTING_BYTES_MAX = 1000, FC_TOKEN_NAME_BYTES_MAX = 250 };

/* The settings, as named in source.json, and their longest values. An empty one is not set. */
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
