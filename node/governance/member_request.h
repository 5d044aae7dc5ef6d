/* Requests of a command to another member's node, over HTTP and maybe through its reverse proxy.
 * They are repeated while the answer is "later" (node/os/fetch_retry.h). All functions in this
 * header print their errors. */
#ifndef FC_NODE_GOVERNANCE_MEMBER_REQUEST_H
#define FC_NODE_GOVERNANCE_MEMBER_REQUEST_H

#include "node/control/cli/cli.h"
#include "node/os/fetch.h"

struct fc_member_client {
    struct fc_cli *cli;
    struct fc_fetch *fetch;
    char *base;                  /* without a trailing slash */
    struct fc_buf authorization; /* the NUL-terminated Authorization header value, or empty */
    bool has_answered;
    bool expects_breaks;          /* even a first request is repeated if the line breaks */
    struct fc_progress *progress; /* a line on the terminal that messages must end first; or NULL */
};

/* `url` is the node's base URL, such as "https://node.example". Close `*out` even after a
 * failure. */
enum fc_exit fc_member_open(struct fc_cli *cli, const char *url, struct fc_member_client **out);
void fc_member_close(struct fc_member_client *member); /* accepts NULL */

/* Whether the string is a URL rather than a file name. */
bool fc_member_is_url(const char *text);

/* Sends the token in that file with the following requests. */
enum fc_exit fc_member_use_token(struct fc_member_client *member, const char *token_file);

struct fc_member_request {
    const char *path;
    const struct fc_span *body; /* to POST; NULL: it is a GET */
    /* The caller can send less instead. The request is then not repeated, and `wants_less` is set
     * if the line, the node or its proxy has not coped with it. */
    bool can_shrink;
    bool may_be_missing; /* status 404 is then no failure, and sets `is_missing` */

    bool wants_less, is_missing;
    unsigned status;
};

/* Fails unless the node has done what was asked, or one of the request's two flags is set. Appends
 * the response's body. */
enum fc_exit fc_member_send(struct fc_member_client *member, struct fc_member_request *request,
                            struct fc_buf *out);

/* The same for a response in JSON. `*out` is NULL if there is none. */
enum fc_exit fc_member_send_json(struct fc_member_client *member, struct fc_member_request *request,
                                 struct fc_json_value **out);

/* For a response that no node would give. */
enum fc_exit fc_member_fail_as_stranger(const struct fc_member_client *member, const char *path);

#endif
