/* The section http.sign_in of fedcat.yaml; docs/operate/http.md explains it. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_SIGN_IN_H
#define FC_NODE_STATE_CONFIG_CONFIG_SIGN_IN_H

#include "store/util/crypto.h"

/* Users whose `claim` has `value` get a role. */
struct fc_config_role {
    char *claim, *value;
    /* If neither is set, the role is that of a publisher of `participant`. */
    bool governor, reader;
    bool reads_restricted; /* a reader that also sees the restricted offers of `participant` */
    struct fc_hash participant;
};

/* The OpenID Connect settings. A text is NULL if it is not set. */
struct fc_config_oidc {
    char *issuer; /* NULL if there is no identity provider */
    char *client_id, *client_secret_file;
    char *scopes;             /* separated by spaces */
    char *audience;           /* the audience that bearer JWTs must have */
    char *participants_claim; /* a claim that lists participant ids */
    struct fc_config_role *roles;
    uint32_t role_count;
};

struct fc_config_sign_in {
    /* Each enables a page for signed-in users, and its routes. */
    bool offers, apply, review;
    bool read; /* enables signing in without any such page */
    bool allow_plain_http;
    /* Session timeouts; 0 selects the default. */
    uint32_t idle_seconds, lifetime_seconds;
    /* A source that a user adds in the browser must have a public address, or one in these
     * networks. */
    char **source_networks;
    uint32_t source_networks_count;
    struct fc_config_oidc oidc;
};

static inline bool fc_config_sign_in_enabled(const struct fc_config_sign_in *config)
{
    return config->offers || config->apply || config->review || config->read;
}

struct fc_yaml_node;

/* Reads the section into `out`, which must be zeroed first and finished afterwards, even on
 * failure. Returns FC_E_FORMAT, with the line and the remedy in `error`, or FC_E_NOMEM. */
enum fc_err fc_config_sign_in_read(const struct fc_yaml_node *node, struct fc_config_sign_in *out,
                                   struct fc_error *error);
void fc_config_sign_in_finish(struct fc_config_sign_in *config);

/* Whether secrets may be sent to this URL: it is https, or http on this machine. */
bool fc_url_is_secure(const char *url);

#endif
