/* The section http.sign_in of fedcat.yaml; docs/operate/http.md explains it. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_SIGN_IN_H
#define FC_NODE_STATE_CONFIG_CONFIG_SIGN_IN_H

#include "store/util/crypto.h"

/* Users whose `claim` has `value` get a role. */
struct fc_config_role {
    char *claim, *value;
    bool governor, reader; /* neither: a publisher of `participant` */
    bool reads;            /* a reader that also sees the restricted offers of `participant` */
    struct fc_hash participant;
};
/* Texts are NULL where they are not set. */
struct fc_config_oidc {
    char *issuer; /* NULL: there is no identity provider */
    char *client_id, *client_secret_file;
    char *scopes;             /* separated by spaces */
    char *audience;           /* of bearer JWTs */
    char *participants_claim; /* a claim that lists participant ids */
    struct fc_config_role *roles;
    uint32_t role_count;
};
struct fc_config_sign_in {
    bool offers, apply, review; /* the signed-in pages and their routes */
    bool read;                  /* signing in, without any such page */
    bool allow_plain_http;
    uint32_t idle_seconds, lifetime_seconds; /* of a session; 0: the default */
    char **source_networks;                  /* private ones that providers' sources may be in */
    uint32_t source_networks_count;
    struct fc_config_oidc oidc;
};

static inline bool fc_config_sign_in_enabled(const struct fc_config_sign_in *config)
{
    return config->offers || config->apply || config->review || config->read;
}

struct fc_yaml_node;
/* Reads the section into `out`, which is all zero before. Finish it also after an error.
 * FC_E_FORMAT with the line and the remedy in `fault`; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_config_sign_in_read(const struct fc_yaml_node *node,
                                               struct fc_config_sign_in *out,
                                               struct fc_error *fault);
void fc_config_sign_in_finish(struct fc_config_sign_in *config);

/* Whether secrets may be sent to this URL: it is https, or http on this machine. */
bool fc_url_is_secure(const char *url);

#endif
