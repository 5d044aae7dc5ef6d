/* Operator details for `setup` and `join`: who runs the node, and its public address. */
#ifndef FC_NODE_CMD_NODE_SETUP_OPERATOR_DETAILS_H
#define FC_NODE_CMD_NODE_SETUP_OPERATOR_DETAILS_H

#include "node/cmd/node/setup/new_node.h"
#include "node/control/cli/prompt.h"

/* The values of the options below; a string is NULL if its option was not given. To use
 * FC_OPERATOR_OPTIONS, a command's `struct input` must have this as its member `operator`. */
struct fc_operator {
    const char *name, *country, *url, *address, *listen, *http, *region;
    const char *recovery; /* key file; NULL: the one in keys/ */
    bool sealed;          /* protect new recovery and governor keys with a passphrase */
};

#define FC_OPERATOR_DETAIL_OPTIONS                                                                 \
    {"name", 'n', "LEGAL NAME", "The legal name of the company or authority that runs the node",   \
     FC_TEXT(operator.name)},                                                                      \
        {"country", 0, "CC", "The operator's country code, two capital letters",                   \
         FC_TEXT(operator.country)},                                                               \
        {"url", 0, "DID|URL", "The operator's website URL or DID", FC_TEXT(operator.url)},         \
        {"address", 0, "HOST[:PORT]",                                                              \
         "Public address of the node (default port: 7400), or none for outgoing connections only", \
         FC_TEXT(operator.address)},                                                               \
        {"listen", 0, "ENDPOINT",                                                                  \
         "Listen here, such as tcp://10.0.0.5:7400 (default: the address's port on all "           \
         "interfaces)",                                                                            \
         FC_TEXT(operator.listen)},                                                                \
        {"http", 0, "[HOST:]PORT",                                                                 \
         "Serve the page and the API here; a port alone is on 127.0.0.1 (default: 7480)",          \
         FC_TEXT(operator.http)},                                                                  \
    {                                                                                              \
        "region", 0, "TEXT", "The node's location, such as DE or eu-central",                      \
            FC_TEXT(operator.region)                                                               \
    }

#define FC_OPERATOR_OPTIONS                                                                        \
    FC_OPERATOR_DETAIL_OPTIONS,                                                                    \
        {"recovery", 0, "FILE", "The recovery key, if it is not in keys/",                         \
         FC_TEXT(operator.recovery)},                                                              \
    {                                                                                              \
        "seal", 's', nullptr,                                                                      \
            "Protect the recovery key and any new governor key with a passphrase",                 \
            FC_FLAG(operator.sealed)                                                               \
    }

/* Prompts for missing values. With `needs_address`, the public address has no default, unless
 * --listen is given. */
void fc_operator_ask(struct fc_ask *ask, struct fc_operator *details, bool needs_address);

/* Creates the node in its home; existing files are kept. */
enum fc_exit fc_operator_make(struct fc_cli *cli, const struct fc_operator *details);

struct fc_hash;

/* Appends the operator's application for admission to `record`, and sets `*participant` to its id.
 * The application lists the endpoints that the configuration announces. If the node knows the
 * operator as a member, it asks for a renewal. */
enum fc_exit fc_operator_apply(struct fc_cli *cli, const struct fc_operator *details,
                               const struct fc_hash *federation, struct fc_buf *record,
                               struct fc_hash *participant);

enum { FC_OPERATOR_ENDPOINT_BYTES = FC_TEXT_BYTES_MAX + 1 };

/* Turns HOST, HOST:PORT or tcp://HOST:PORT into the last form. Returns false for anything else. */
bool fc_operator_endpoint(const char *address, char out[FC_OPERATOR_ENDPOINT_BYTES]);

/* Where a node listens by default: at the announced endpoint's port, on all addresses. That
 * includes IPv6 if the machine has it. */
void fc_operator_default_listen(const char *announced, char out[FC_OPERATOR_ENDPOINT_BYTES]);

#endif
