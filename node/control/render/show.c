#include "node/control/render/show.h"

#include <stdio.h>
#include <string.h>

#include "node/control/render/description.h"
#include "node/control/render/facts.h"
#include "node/control/render/record_text.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/core/record/restricted.h"
#include "store/model/description/document.h"

static void add_word(char out[FC_SHOW_STATE_BYTES], const char *word)
{
    size_t len = strlen(out);
    snprintf(out + len, FC_SHOW_STATE_BYTES - len, "%s%s", len ? ", " : "", word);
}

void fc_show_span_json(struct fc_json *json, const char *key, struct fc_span text)
{
    if (text.len > 0)
        fc_json_span(json, key, text);
    else
        fc_json_null(json, key);
}

void fc_show_id_json(struct fc_json *json, const char *key, const uint8_t *id)
{
    if (id)
        fc_json_hex(json, key, id, sizeof(struct fc_hash));
    else
        fc_json_null(json, key);
}

void fc_show_restricted_json(struct fc_json *json, struct fc_span key)
{
    const char *kind = fc_restricted_kind_name(fc_restricted_kind(key));
    if (kind) {
        fc_json_bool(json, "restricted", true);
        fc_json_text(json, "restricted_kind", kind);
    }
}

const char *fc_show_restricted_label(struct fc_span key)
{
    static const char *const labels[] = {[FC_RESTRICTED_OFFER] = "Restricted offer",
                                         [FC_RESTRICTED_GROUP] = "Group of readers",
                                         [FC_RESTRICTED_READING_KEY] = "Reading key"};
    return labels[fc_restricted_kind(key)];
}

char *fc_show_entry_state(const struct fc_message_entry *entry, char out[FC_SHOW_STATE_BYTES])
{
    const char *status = fc_status_name(entry->entry.status);
    out[0] = 0;
    add_word(out, status ? status : "?");
    if (entry->opened || fc_restricted_is(entry->entry.key)) {
        add_word(out, "restricted");
    }
    if (entry->hidden) {
        add_word(out, "hidden");
    }
    if (entry->lifted) {
        add_word(out, "block lifted");
    } else if (entry->entry.state != FC_CONTENT_PRESENT) {
        const char *state = fc_content_state_name(entry->entry.state);
        add_word(out, state ? state : "?");
    }
    return out;
}

void fc_show_entry_json(struct fc_json *json, const struct fc_message_entry *entry)
{
    char version[FC_VERSION_TEXT_BYTES];
    fc_json_span(json, "key", entry->entry.key);
    fc_json_hash(json, "participant", &entry->participant);
    fc_json_text(json, "version", fc_version_text(entry->entry.version, version));
    fc_json_text(json, "status", fc_status_name(entry->entry.status));
    fc_json_text(json, "content", fc_content_state_name(entry->entry.state));
    if (entry->lifted) {
        fc_json_bool(json, "lifted", true);
    }
    fc_json_bool(json, "hidden", entry->hidden);
    fc_json_span(json, "media_type", entry->entry.media_type);
    fc_json_uint(json, "size", entry->entry.size);
    fc_json_hash(json, "commitment", &entry->entry.commitment);
    fc_show_restricted_json(json, entry->entry.key);
    if (entry->opened) {
        fc_json_bool(json, "restricted", true);
    }
}

void fc_show_participant_read(const struct fc_message_participant *message,
                              struct fc_show_participant *out)
{
    *out = (struct fc_show_participant){.message = *message};
    if (fc_message_certificate(message, &out->certificate) != FC_OK) {
        out->certificate = (struct fc_certificate){0};
    }
}

char *fc_show_participant_state(const struct fc_show_participant *participant, uint64_t now_ms,
                                char out[FC_SHOW_STATE_BYTES])
{
    const struct fc_message_participant *message = &participant->message;
    const struct fc_certificate *certificate = &participant->certificate;
    out[0] = 0;
    if (message->revoked == FC_REVOKE_REMOVE) {
        add_word(out, "revoked");
    } else if (message->revoked == FC_REVOKE_FREEZE || message->recovery_frozen) {
        add_word(out, "frozen");
    }
    if (message->contested) {
        add_word(out, "contested");
    }
    if (message->unsettled) {
        add_word(out, "unsettled");
    }
    if (certificate->not_after_ms && now_ms > certificate->not_after_ms) {
        add_word(out, "expired");
    }
    if (now_ms < certificate->not_before_ms) {
        add_word(out, "not yet valid");
    }
    uint64_t age_ms = now_ms > message->feed.time_ms ? now_ms - message->feed.time_ms : 0;
    if (message->feed.version && certificate->heartbeat_ms &&
        age_ms > 3 * certificate->heartbeat_ms) {
        add_word(out, "silent");
    }
    if (!out[0]) {
        add_word(out, "ok");
    }
    return out;
}

void fc_show_imposed_json(struct fc_json *json, const struct fc_message_imposed *imposed)
{
    if (imposed->what == FC_IMPOSED_NOTHING) {
        fc_json_null(json, "imposed_keys");
        return;
    }
    fc_json_object(json, "imposed_keys");
    fc_json_text(json, "kind", fc_imposed_name(imposed->what));
    fc_json_hash(json, "certificate", &imposed->certificate);
    fc_json_time(json, "since", imposed->since_ms);
    fc_json_bool(json, "current", imposed->is_current);
    fc_json_end(json);
}

void fc_show_participant_json(struct fc_json *json, const struct fc_show_participant *participant)
{
    const struct fc_message_participant *message = &participant->message;
    const struct fc_certificate *certificate = &participant->certificate;
    char version[FC_VERSION_TEXT_BYTES], state[FC_SHOW_STATE_BYTES];
    uint64_t now_ms = fc_clock_wall_ms();
    fc_json_hash(json, "participant", &message->id);
    fc_json_span(json, "name", certificate->name);
    fc_json_span(json, "country", certificate->country);
    fc_json_span(json, "url", certificate->url);
    fc_json_text(json, "state", fc_show_participant_state(participant, now_ms, state));
    fc_json_bool(json, "contested", message->contested);
    fc_json_bool(json, "revoked", message->revoked != 0);
    fc_show_imposed_json(json, &message->imposed);
    fc_json_uint(json, "g", certificate->g);
    fc_json_uint(json, "r", certificate->r);
    fc_json_uint(json, "incarnation", certificate->incarnation);
    fc_json_key(json, "feed_key", &certificate->feed_key);
    fc_json_time(json, "not_before", certificate->not_before_ms);
    fc_json_time(json, "not_after", certificate->not_after_ms);
    fc_json_text(json, "version",
                 message->feed.version ? fc_version_text(message->feed.version, version) : NULL);
    fc_json_hash(json, "head", &message->feed.head_hash);
    fc_json_hash(json, "root", &message->feed.root);
    fc_json_uint(json, "entries", message->feed.entries);
    fc_json_uint(json, "bytes", message->feed.bytes);
    fc_json_uint(json, "missing", message->feed.missing);
    fc_json_time(json, "signed", message->feed.time_ms);
    fc_json_time(json, "accepted", message->feed.accepted_ms);
    if (message->feed.time_ms) {
        fc_json_uint(json, "age_ms",
                     now_ms > message->feed.time_ms ? now_ms - message->feed.time_ms : 0);
    }
}

/* -- heads and operations -----------------------------------------------------------------------
 */

const char *fc_show_op(enum fc_op_kind kind)
{
    switch (kind) {
    case FC_OP_PUT:
        return "put";
    case FC_OP_STATUS:
        return "status";
    case FC_OP_DELETE:
        return "delete";
    }
    return "?";
}

static void write_op(struct fc_json *json, const struct fc_op *op)
{
    fc_json_object(json, NULL);
    fc_json_text(json, "op", fc_show_op(op->kind));
    fc_json_span(json, "key", op->key);
    if (op->kind == FC_OP_PUT) {
        fc_json_span(json, "media_type", op->media_type);
        fc_json_uint(json, "size", op->size);
        fc_json_hash(json, "commitment", &op->commitment);
    }
    if (op->kind != FC_OP_DELETE) {
        fc_json_text(json, "status", fc_status_name(op->status));
    }
    fc_show_restricted_json(json, op->key);
    fc_json_end(json);
}

static void write_ops(struct fc_json *json, struct fc_ops *ops, uint64_t ops_max)
{
    uint64_t puts = 0, statuses = 0, deletes = 0;
    struct fc_op op;
    fc_json_array(json, "ops");
    for (uint64_t i = 0; fc_ops_next(ops, &op); i++) {
        if (i < ops_max)
            write_op(json, &op);
        puts += op.kind == FC_OP_PUT;
        statuses += op.kind == FC_OP_STATUS;
        deletes += op.kind == FC_OP_DELETE;
    }
    fc_json_end(json);
    if (ops_max == FC_SHOW_ALL_OPS)
        return;
    fc_json_object(json, "op_counts");
    fc_json_uint(json, "put", puts);
    fc_json_uint(json, "status", statuses);
    fc_json_uint(json, "delete", deletes);
    fc_json_end(json);
}

void fc_show_head_json(struct fc_json *json, const char *key, const struct fc_record *record,
                       const struct fc_head *head, struct fc_ops *ops, uint64_t ops_max)
{
    char version[FC_VERSION_TEXT_BYTES];
    fc_json_object(json, key);
    fc_json_text(json, "version", fc_version_text(head->version, version));
    fc_json_time(json, "signed", head->time_ms);
    fc_json_hash(json, "head", &record->hash);
    fc_json_hash(json, "previous", &head->previous);
    fc_json_hash(json, "root", &head->root);
    fc_json_uint(json, "entries", head->entries);
    fc_json_uint(json, "bytes", head->bytes);
    if (ops) {
        write_ops(json, ops, ops_max);
    } else {
        fc_json_null(json, "ops");
    }
    fc_json_end(json);
}

/* -- documents --------------------------------------------------------------------------------- */

struct field {
    const char *name;
    size_t offset; /* of a char pointer in struct fc_document */
};
static const struct field fields[] = {
    {"kind", offsetof(struct fc_document, kind)},
    {"format", offsetof(struct fc_document, format)},
    {"name", offsetof(struct fc_document, name)},
    {"description", offsetof(struct fc_document, description)},
    {"provider", offsetof(struct fc_document, provider)},
    {"provider_name", offsetof(struct fc_document, provider_name)},
    {"country", offsetof(struct fc_document, country)},
    {"issuer", offsetof(struct fc_document, issuer)},
    {"terms", offsetof(struct fc_document, terms)},
    {"endpoint", offsetof(struct fc_document, endpoint)},
    {"license", offsetof(struct fc_document, license)},
    {"language", offsetof(struct fc_document, language)},
    {"valid_from", offsetof(struct fc_document, valid_from)},
    {"valid_until", offsetof(struct fc_document, valid_until)},
};

static const char *value_of(const struct fc_document *document, const struct field *field)
{
    return *(char *const *)((const char *)document + field->offset);
}

static void words_json(struct fc_json *json, const char *key, char *const *words, uint32_t count)
{
    fc_json_array(json, key);
    for (uint32_t i = 0; i < count; i++) {
        fc_json_text(json, NULL, words[i]);
    }
    fc_json_end(json);
}

static void summary_json(struct fc_json *json, const char *key, const struct fc_document *document,
                         uint64_t now_ms)
{
    fc_json_object(json, key);
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        const char *value = value_of(document, &fields[i]);
        if (value) {
            fc_json_text(json, fields[i].name, value);
        }
    }
    words_json(json, "keywords", document->keywords, document->keyword_count);
    words_json(json, "themes", document->themes, document->theme_count);
    words_json(json, "subjects", document->subjects, document->subject_count);
    if (document->subject) {
        fc_json_text(json, "subject", document->subject);
    }
    fc_json_text(json, "signed_as", document->proof);
    fc_facts_json(json, document->facts, document->fact_count, now_ms);
    fc_json_end(json);
}

void fc_show_document_json(struct fc_json *json, const char *key, const struct fc_files *files)
{
    struct fc_document document;
    if (!fc_show_describe(files, &document)) {
        fc_json_null(json, key);
        return;
    }
    summary_json(json, key, &document, files->now_ms);
    fc_document_finish(&document);
}

bool fc_show_describe(const struct fc_files *files, struct fc_document *out)
{
    *out = (struct fc_document){0};
    return !fc_restricted_is(files->key) &&
           fc_document_describe_with(files->content, &files->extras, out) == FC_OK;
}

enum fc_err fc_show_description_json(struct fc_json *json, const struct fc_document *document,
                                     struct fc_files files)
{
    if (!document) {
        fc_json_null(json, "about");
        fc_json_null(json, "description");
        return FC_OK;
    }
    files.about = &document->about;
    summary_json(json, "about", document, files.now_ms);
    return fc_description_json(json, "description", &files);
}

static void print_words(FILE *out, const char *name, char *const *words, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        fprintf(out, "%-14s", i == 0 ? name : "");
        fc_terminal_put_unwrapped(out, fc_span_str(words[i]));
        fputc('\n', out);
    }
}

void fc_show_summary(const struct fc_document *document, uint64_t now_ms, FILE *out)
{
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        const char *value = value_of(document, &fields[i]);
        bool repeated = value && value == document->valid_from && !document->about.valid_from &&
                        document->about.issued;                 /* it was taken from `issued` */
        if (value && !repeated && value != document->license) { /* all licences follow */
            fprintf(out, "%-14s", fields[i].name);
            fc_terminal_put_unwrapped(out, fc_span_str(value));
            fputc('\n', out);
        }
    }
    print_words(out, "keywords", document->keywords, document->keyword_count);
    print_words(out, "themes", document->themes, document->theme_count);
    print_words(out, "subjects", document->subjects, document->subject_count);
    fc_facts_print(document->facts, document->fact_count, now_ms, out);
}

void fc_show_document_line(const struct fc_files *files, FILE *out)
{
    struct fc_document document;
    if (!fc_show_describe(files, &document)) {
        return;
    }
    const char *provider = document.provider_name ? document.provider_name : document.provider;
    fprintf(out, "%-12s ", document.kind ? document.kind : "");
    fc_terminal_put(out, fc_span_str(document.name ? document.name : "(no name)"), 60, false);
    if (provider) {
        fputs("  by ", out);
        fc_terminal_put(out, fc_span_str(provider), 60, false);
    }
    if (document.country) {
        fputs("  ", out);
        fc_terminal_put(out, fc_span_str(document.country), 12, false);
    }
    fc_document_finish(&document);
}
