/* How nouns look, for people and as JSON. */
#ifndef FC_NODE_CONTROL_RENDER_SHOW_H
#define FC_NODE_CONTROL_RENDER_SHOW_H

#include <stdio.h>

#include "node/control/render/dataset_files.h"
#include "node/control/rpc/message.h"
#include "store/util/json/json.h"

/* Marks a restricted offer, group or reading key in an open JSON object; nothing for other keys. */
void fc_show_restricted_json(struct fc_json *json, struct fc_span key);
/* A text, or null if it is empty. The 32 bytes of a hash or a key, or null for NULL. */
void fc_show_span_json(struct fc_json *json, const char *key, struct fc_span text);
void fc_show_id_json(struct fc_json *json, const char *key, const uint8_t *id);
/* What to call such an entry, which has no name; NULL for other keys. */
const char *fc_show_restricted_label(struct fc_span key);

/* Fields of an entry into an open JSON object; its participant's id among them. */
void fc_show_entry_json(struct fc_json *json, const struct fc_message_entry *entry);
/* "active", or "active, hidden, missing" where there is more to say. Returns `out`. */
enum { FC_SHOW_STATE_BYTES = 64 };
char *fc_show_entry_state(const struct fc_message_entry *entry, char out[FC_SHOW_STATE_BYTES]);

/* A participant with the certificate read. */
struct fc_show_participant {
    struct fc_message_participant message;
    struct fc_certificate certificate; /* zero when it cannot be read */
};
void fc_show_participant_read(const struct fc_message_participant *message,
                              struct fc_show_participant *out);
/* Fields into an open JSON object. */
void fc_show_participant_json(struct fc_json *json, const struct fc_show_participant *participant);
/* "ok", or "contested", "revoked", "frozen", "expired"... Returns `out`. */
char *fc_show_participant_state(const struct fc_show_participant *participant, uint64_t now_ms,
                                char out[FC_SHOW_STATE_BYTES]);

/* "put", "status", "delete". */
const char *fc_show_op(enum fc_op_kind kind);
/* `ops` NULL: they are not held. */
void fc_show_head_json(struct fc_json *json, const char *key, const struct fc_record *record,
                       const struct fc_head *head, struct fc_ops *ops, uint64_t ops_max);
/* As `ops_max`: all operations. Any other limit adds the member "op_counts", which counts all. */
#define FC_SHOW_ALL_OPS UINT64_MAX

/* What a document says of itself (store/model/description/document.h), as a JSON object; null when
 * it says nothing.
 */
void fc_show_document_json(struct fc_json *json, const char *key, const struct fc_files *files);
/* Describes the content that `files` names. False: it is encrypted or unreadable, and `out` is
 * empty. */
bool fc_show_describe(const struct fc_files *files, struct fc_document *out);
/* Writes the summary as "about", and the whole description as "description", into an open object;
 * both are null if `document` is. Returns the errors of fc_files_list. */
enum fc_err fc_show_description_json(struct fc_json *json,
                                     const struct fc_document *document,
                                     struct fc_files files);
/* The summary in lines. */
void fc_show_summary(const struct fc_document *document, uint64_t now_ms, FILE *out);
/* In one line: kind, name, provider, country. */
void fc_show_document_line(const struct fc_files *files, FILE *out);

#define FC_IMPOSED_TEXT "keys set by the governors"
/* Adds the member "imposed_keys" to an open object; it is null without the mark. */
void fc_show_imposed_json(struct fc_json *json, const struct fc_message_imposed *imposed);

#endif
