/* What the groups of /v1 share. */
#ifndef FC_NODE_HTTP_V1_V1_H
#define FC_NODE_HTTP_V1_V1_H

#include "node/control/render/entry_paths.h"
#include "node/control/rows/fact_rows.h"
#include "node/control/rpc/message.h"
#include "node/http/server/http.h"
#include "node/state/restricted/readable.h"
#include "store/core/ledger/rules.h"

enum { FC_API_PAGE_DEFAULT = 100, FC_API_PAGE_MAX = 1000 };
static const char fc_api_record_type[] = "application/vnd.fedcat.record";
static const char fc_api_proof_type[] = "application/vnd.fedcat.proof";

/* How fresh an answer is: "Fedcat-Feed: version=1.42, signed=2026-03-01T12:00:00Z", and ",
 * contested" where that holds. */
void fc_api_note_feed(struct fc_http_call *call, struct fc_replica *replica,
                      const struct fc_feed *feed);
static_assert((int)FC_API_ROOT_BYTES >= (int)FC_HTTP_BASE_BYTES);
/* "href": a path of this server's, below its root. */
void fc_api_href_json(struct fc_json *json, const struct fc_http_call *call, const char *path);
/* One value: what `fedcat list --json` says, and where it is; with `about` (NULL: without) also
 * what the document says of itself, null where that is nothing or it is not here, and with
 * `signature` whether it is signed by whom it says, null where it is not here, when the version
 * that it has was signed and came here, who took it down if somebody did, and what a connector
 * needs to negotiate for it. */
struct fc_api_about {
    bool signature;
    uint64_t now_ms;
    const struct fc_roots *roots; /* of certificates; NULL: none */
    struct fc_interop *interop;   /* fc_http_interop, with `signature` */
    const struct fc_row_reader *reader; /* with `signature`, of its rows; NULL: none */
};
/* `from`, one of `readable`, has the entry. */
void fc_api_entry_json(struct fc_json *json, const char *root, const struct fc_readable *readable,
                       struct fc_replica *from, const struct fc_hash *participant,
                       const struct fc_entry *entry, const struct fc_api_about *about);
/* The same as members of an open object. */
void fc_api_entry_members(struct fc_json *json, const char *root,
                          const struct fc_readable *readable, struct fc_replica *from,
                          const struct fc_hash *participant, const struct fc_entry *entry,
                          const struct fc_api_about *about);
/* An entry's ETag is over its commitment, its status and whether its content is here. */
enum { FC_API_TAG_BYTES = 48 };
char *fc_api_entry_tag(const struct fc_entry *entry, char out[FC_API_TAG_BYTES]);
/* "limit" and "after" of a page. False: the call has been answered. */
bool fc_api_page(struct fc_http_call *call, uint64_t *limit, struct fc_hash *after, bool *resumed);
/* The participant a path names, with its feed if one is held (version 0: none). False: answered. */
bool fc_api_participant(struct fc_http_call *call, struct fc_replica *replica, struct fc_hash *id,
                        struct fc_message_participant *out);
/* Answers with an error of the service, in its words if it gave some. */
void fc_api_refuse(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                   const char *what);
/* Replies with `json`, or with `err` and `what` failed; destroys `json` either way. */
void fc_api_reply_json(struct fc_http_call *call, struct fc_json *json, enum fc_err err,
                       const char *what);

#endif
