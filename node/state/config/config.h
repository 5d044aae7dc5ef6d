/* fedcat.yaml: the node's one configuration file. fedcat.yaml(5) explains it. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_H
#define FC_NODE_STATE_CONFIG_CONFIG_H

#include "net/core/core.h"
#include "node/state/config/config_notify.h"
#include "node/state/config/config_sign_in.h"
#include "node/state/config/config_sparql.h"
#include "node/state/home/home.h"

enum fc_log_format { FC_LOG_TEXT, FC_LOG_JSON };
/* Words for the format and level of a log, by their values; NULL ends them. */
extern const char *const fc_config_formats[], *const fc_config_levels[];

struct fc_config_log {
    enum fc_log_format format;
    enum fc_log_level level;
};
enum { FC_HTTP_RATE_DEFAULT = 500 };
struct fc_config_site { /* of the web page; NULL: not set */
    char *logo;         /* an image file */
    char *about_url, *imprint_url, *privacy_url, *accessibility_url;
    char *admin_email; /* shown to OAI-PMH harvesters */
};
/* Whether reading needs a sign-in: as the governors' rule says, or whatever it says. */
enum fc_config_privacy { FC_PRIVACY_BY_RULE, FC_PRIVACY_ALWAYS, FC_PRIVACY_NEVER };
extern const char *const fc_config_privacy_words[]; /* NULL ends them */
struct fc_config_http {
    enum fc_config_privacy privacy;
    struct fc_config_site site;
    struct fc_config_sign_in sign_in;
    char *listen;      /* "127.0.0.1:7480"; "": no HTTP */
    bool listen_given; /* else, when that is taken, another port of this machine will do */
    bool listen_from_environment; /* it is the value of FEDCAT_HTTP_LISTEN */
    char *public_url;  /* where others find this server: "https://data.example/catalogue", without a
                          slash at its end; "": whatever they called it by */
    char *catalogue_url; /* the same of the catalogue's main page; "": this node's own */
    char **witnesses;    /* base URLs of the nodes that are asked for receipts */
    uint32_t witnesses_count;
    char **proxies;      /* networks whose word about whom they ask for is believed */
    uint32_t proxies_count;
    char *tls_certificate, *tls_key; /* PEM files; "": no TLS */
    char **cors;                     /* origins whose pages may read; "*": all */
    uint32_t cors_count;
    uint32_t threads, connections_max;
    uint32_t connections_per_address_max; /* 0: no limit */
    uint32_t request_seconds; /* in which a request must be whole, and a client must move on */
    char *dsp_default_policy; /* a file with an ODRL offer; "": none */
    uint32_t rate_per_second; /* of requests from one address; 0: FC_HTTP_RATE_DEFAULT, and none for
                                 this machine's own */
};
struct fc_config_bootstrap { /* in addition to those of bootstrap.json */
    char **peers;            /* "tcp://host:7400#<node key>" */
    uint32_t peers_count;
    char **seeds; /* node/state/config/seed_address.h */
    uint32_t seeds_count;
};
enum { /* the defaults */
    FC_CONFIG_ERASE_WITHIN_SECONDS = 24 * 60 * 60,
    FC_CONFIG_BACKUP_WITHIN_SECONDS = 8 * 24 * 60 * 60,
};

enum { FC_FORWARD_TO_MAX = 16 };
struct fc_config_governance {
    char **forward_to; /* base URLs of other governors' nodes */
    uint32_t forward_to_count;
    char *webhook; /* may contain a secret; NULL or "": none */
    uint32_t settle_after_seconds; /* until the node pins an undisputed charter; 0: never */
};
enum { FC_CONFIG_SETTLE_AFTER_SECONDS = 14 * 24 * 3600 };
#define FC_CONFIG_NEVER UINT32_MAX /* a duration that is written as "never" */

struct fc_config {
    char **listen; /* endpoints to bind; none: the node only dials out */
    uint32_t listen_count;
    char **announce; /* endpoints as others reach it; none: those it listens on, if they are not
                        wildcards */
    uint32_t announce_count;
    char *region;        /* of the node, for its descriptor; "" when not given */
    char *operator_name; /* keys/feed-<operator>.key; "operator" when not given */
    char *contexts; /* a folder of JSON-LD contexts (store/rdf/contexts/contexts.h); "": none */
    char *credential_roots; /* a folder of certificates that signatures of credentials may rest on;
                               "": none */
    char *outbound_proxy, *no_proxy; /* node/os/outbound_proxy.h; NULL: not set */
    char **thesauri; /* SKOS files, or folders of them (node/state/config/thesaurus_files.h) */
    uint32_t thesauri_count;
    struct fc_config_bootstrap bootstrap;
    struct fc_config_governance governance;
    struct fc_config_notify notify;
    struct fc_config_sparql sparql;
    struct fc_config_log log;
    struct fc_config_http http;
    bool is_sign_alone_after_given;    /* else a node that needs a peer waits for ever */
    uint32_t sign_alone_after_seconds; /* until harvests go on unconfirmed; or FC_CONFIG_NEVER */
    uint32_t verify_every_seconds; /* between background checks of the store; or FC_CONFIG_NEVER */
    uint32_t erase_within_seconds; /* how long deleted text may stay on the disk */
    uint32_t backup_within_seconds; /* how old the last backup may be; 0: any age */
    uint32_t checkpoint_seconds;   /* between signed checkpoints, at least; 0: none */
    uint32_t peers_max;            /* 0: the default */
    uint32_t dial_only_max;        /* 0: the default */
    char **hubs;                   /* to stay linked to: see fc_core_set_hubs */
    uint32_t hubs_count;
};

/* All from their defaults. FC_E_NOMEM. */
enum fc_err fc_config_default(struct fc_config **config);
/* Reads and checks the file's text. On FC_E_FORMAT `fault` says what and where ("line 3: ..."). */
enum fc_err fc_config_parse(struct fc_span text, struct fc_config **config,
                            struct fc_error *fault);
/* From a node's home; the defaults when there is no file. As above, and FC_E_IO. */
enum fc_err fc_config_load(const struct fc_home *home, struct fc_config **config,
                           struct fc_error *fault);
void fc_config_free(struct fc_config *config); /* NULL is fine */
/* Iterates over the keys that need a restart and differ from those that the node started with.
 * Begin with `*position` 0. NULL: there are no more. */
const char *fc_config_next_restart_key(const struct fc_config *started,
                                       const struct fc_config *config, size_t *position);
/* The text of a new file with these values, commented. */
enum fc_err fc_config_write(const struct fc_config *config, struct fc_buf *out);
/* "tcp://host:port"; where a node listens, either may be "*". */
bool fc_config_endpoint_fits(const char *text);
/* "https://host", with or without a port and a path; nothing in it ends a link wherever it stands.
 */
bool fc_config_url_fits(const char *text);

#endif
