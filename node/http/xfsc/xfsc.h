/* What the routes of the XFSC group share (node/http/xfsc/xfsc.c has their table). */
#ifndef FC_NODE_HTTP_XFSC_XFSC_H
#define FC_NODE_HTTP_XFSC_XFSC_H

#include "node/formats/vc_jwt/credential.h"
#include "node/http/interop/asset_index.h"
#include "node/http/server/http.h"
#include "node/http/xfsc/xfsc_map.h"
#include "store/model/description/document.h"

/* {code, message}, as the document has errors. */
void fc_xfsc_refuse(struct fc_http_call *call, unsigned status, const char *code,
                    const char *format, ...) __attribute__((format(printf, 4, 5)));
void fc_xfsc_refuse_err(struct fc_http_call *call, enum fc_err err, const char *what);
/* What the daemon answered, `text` if it said more than the code. */
void fc_xfsc_refuse_answer(struct fc_http_call *call, enum fc_err code, struct fc_span text);
/* As fc_http_keep_new, with an error in XFSC's form. */
void *fc_xfsc_keep_new(struct fc_http_call *call, size_t size, void (*destroy)(void *kept));
/* What the server itself refuses, for struct fc_http_group. */
void fc_xfsc_fault(struct fc_json *json, const char *detail);
/* The body as a document: `content` has its bytes, which `hold` may back. False: refused.
 * Unless it `is_entry`, it needs no id that could be a key. */
bool fc_xfsc_document(struct fc_http_call *call, bool is_entry, struct fc_buf *hold,
                      struct fc_span *content, struct fc_document *document);
/* Also one that holds no credential. */
bool fc_xfsc_is_presentation(const struct fc_document *document);
/* Whether it is a credential or a presentation. */
bool fc_xfsc_is_credential(const struct fc_document *document);
/* Whether it is valid today, with every credential in it. False: refused. */
bool fc_xfsc_is_valid_now(struct fc_http_call *call, const struct fc_credential *credential);
/* Whether it may be uploaded: a credential needs an issuer and must be valid today. False: refused.
 */
bool fc_xfsc_is_acceptable(struct fc_http_call *call, const struct fc_document *document,
                           struct fc_span content);
/* Whether that is the media type of a DID document: what such a one and a credential about the DID
 * are known by is the same, and neither takes the other's place. */
bool fc_xfsc_is_identity(struct fc_span media_type);

/* Fills in all but the entry; `hold` backs content and publisher. FC_E_NOMEM, store errors; a
 * content that is not here, or is not to be `read`, leaves `content` empty and says why. */
enum fc_err fc_xfsc_asset_load(struct fc_replica *replica,
                               const struct fc_hash *participant,
                               const struct fc_entry *entry, bool read,
                               struct fc_buf *hold, struct fc_xfsc_asset *out);
/* Entries whose own id that is, in all feeds, the one of `first` before the others (NULL:
 * nobody's), and those by precedence (store/derived/changelog/precedence.h). */
enum fc_err fc_xfsc_by_id(struct fc_replica *replica, struct fc_span id,
                          const struct fc_hash *first, fc_asset_found *each, void *ctx);
/* In the same order, of a feed the newest first, those whose documents are about it, and which have
 * another id of their own.
 * Only when fc_xfsc_ready says so. FC_E_BOUND: there are more than are shown. */
enum fc_err fc_xfsc_about(struct fc_replica *replica, struct fc_span id,
                          const struct fc_hash *first, fc_asset_found *each, void *ctx);
/* Whether the search index can be asked. False: it is being rebuilt, and the call goes on with
 * `again` in a moment, or has waited too long and was refused. */
bool fc_xfsc_ready(struct fc_http_call *call, struct fc_replica *replica, fc_http_handler *again);
/* Both, but DID documents of that id last: a credential about a DID is not what says its keys.
 * Conditions and errors of fc_xfsc_about. */
enum fc_err fc_xfsc_called(struct fc_replica *replica, struct fc_span id,
                           const struct fc_hash *first, fc_asset_found *each,
                           void *ctx);
struct fc_xfsc_found {
    bool about;     /* the first is about the id and has another key */
    bool truncated; /* there are more than were shown */
};
/* All that has the id in the path, as a client is shown it: entries of that own id, those that were
 * taken down behind the others; where there are none, what is about it; what the owner of the id's
 * domain says about it before the entries of third parties; DID documents last. False: it waits and
 * goes on with `again`, or was refused. */
bool fc_xfsc_find(struct fc_http_call *call, struct fc_replica *replica, fc_http_handler *again,
                  fc_asset_found *each, void *ctx, struct fc_xfsc_found *found);
/* The participant a valid token is for; false: none was sent, or none that is valid. */
bool fc_xfsc_caller(struct fc_http_call *call, struct fc_replica *replica, struct fc_hash *out);
/* The same, answering 401, 403 or 400 when there is none. */
bool fc_xfsc_authorize(struct fc_http_call *call, struct fc_replica *replica, struct fc_hash *out);
/* true or false of the query; an absent one leaves `*out` as it is. False: answered 400. */
bool fc_xfsc_query_bool(struct fc_http_call *call, const char *name, bool *out);

/* Handlers, by file. */
fc_http_handler fc_xfsc_list;                                /* node/http/xfsc/xfsc_list.c */
fc_http_handler fc_xfsc_versions, fc_xfsc_provenance;        /* node/http/xfsc/xfsc_versions.c */
fc_http_handler fc_xfsc_revoke_version;                      /* the same */
fc_http_handler fc_xfsc_add, fc_xfsc_update, fc_xfsc_delete; /* node/http/xfsc/xfsc_write.c */
fc_http_handler fc_xfsc_delete_by_id, fc_xfsc_revoke, fc_xfsc_join; /* the same */
fc_http_handler fc_xfsc_members, fc_xfsc_member; /* node/http/xfsc/xfsc_participants.c */
fc_http_handler fc_xfsc_member_renew, fc_xfsc_member_withdraw; /* the same */
fc_http_handler fc_xfsc_users;                                 /* the same */
fc_http_handler fc_xfsc_verify;                                /* node/http/xfsc/xfsc_verify.c */

/* xfsc_schemas.c */
fc_http_handler fc_xfsc_schemas, fc_xfsc_schema, fc_xfsc_schema_latest, fc_xfsc_schema_change;

/* xfsc_validate.c */
fc_http_handler fc_xfsc_validate;
/* If verifySchema or strict is true, judges the document and sets `*judged` (or NULL) when some
 * shape applied. False: the call has been answered. */
bool fc_xfsc_check_schema(struct fc_http_call *call, struct fc_span content, bool *judged);

/* xfsc_versions.c */
/* Whether the query specifies no version or the current one. False: the response for another
 * version has been sent, or the request is waiting and resumes with `again`. */
bool fc_xfsc_is_current(struct fc_http_call *call, fc_http_handler *again);

#endif
