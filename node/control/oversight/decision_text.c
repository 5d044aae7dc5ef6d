#include "node/control/oversight/decision_text.h"

#include <inttypes.h>

#include "node/control/oversight/issuer_changes.h"
#include "node/control/render/show.h"
#include "node/os/terminal.h"

/* `name` is used in JSON and `words` in text. For a status, NULL means that it is not shown. */
struct wording {
    const char *name, *words;
};

#define WORDING(ID, name, words) {name, words},
static const struct wording kinds[] = {FC_DECISION_KIND_TABLE(WORDING)};
static const struct wording statuses[] = {FC_DECISION_STATUS_TABLE(WORDING)};
static const struct wording changes[] = {FC_DECISION_CHANGE_TABLE(WORDING)};

static const char *const issuer_change_names[] = {
    [FC_ISSUER_ADDED] = "added", [FC_ISSUER_REMOVED] = "removed", [FC_ISSUER_CHANGED] = "changed"};

static void print_labelled(const char *label, struct fc_span text, FILE *out)
{
    if (text.len == 0)
        return;
    fputs(label, out);
    fc_terminal_put(out, text, text.len, false);
}

static void print_subject(const struct fc_decision *decision, FILE *out)
{
    if (!fc_hash_is_zero(&decision->participant)) {
        print_labelled(" of ", decision->name.len > 0 ? decision->name : fc_span_str("participant"),
                       out);
        fprintf(out, " (%.16s)", fc_hex_of(&decision->participant));
    } else if (decision->charter_version > 0) {
        print_labelled(" of ", decision->name, out);
        fprintf(out, " (version %" PRIu64 ")", decision->charter_version);
    } else {
        print_labelled(" ", decision->name, out);
    }
}

static void print_issuers(const struct fc_issuer_changes *issuers, FILE *out)
{
    if (!issuers->is_known)
        (void)fputs("  (this node cannot read this list or the one before it)", out);
    for (uint32_t i = 0; i < issuers->count; i++) {
        const struct fc_issuer_change *change = &issuers->items[i];
        if (i == 0 || change->kind != issuers->items[i - 1].kind)
            (void)fprintf(out, "  %s:", issuer_change_names[change->kind]);
        else
            (void)fputc(',', out);
        print_labelled(" ", fc_span_str(change->issuer->name), out);
    }
}

void fc_decision_print(const struct fc_decision *decision,
                       const struct fc_decision_details *details, FILE *out)
{
    fputs(kinds[decision->kind].words, out);
    print_subject(decision, out);
    if (statuses[decision->status].words)
        fprintf(out, "  [%s]", statuses[decision->status].words);
    if (details->imposed)
        fputs("  [" FC_IMPOSED_TEXT "]", out);
    for (uint32_t i = 0; i < decision->signer_count; i++)
        print_labelled(i == 0 ? "  signed by " : ", ", decision->signers[i], out);

    const char *prefix = "  changes: ";
    for (int i = 0; i < FC_DECISION_CHANGES; i++) {
        if (!decision->changes[i])
            continue;
        (void)fprintf(out, "%s%s", prefix, changes[i].words);
        prefix = ", ";
    }

    if (details->issuers)
        print_issuers(details->issuers, out);
    print_labelled("  previous name: ", decision->previous_name, out);
    print_labelled("  entry: ", details->key, out);
    print_labelled("  reason: ", decision->reason, out);
    fputc('\n', out);
}

static void put_unless_empty(struct fc_json *json, const char *key, struct fc_span text)
{
    if (text.len > 0)
        fc_json_span(json, key, text);
}

static void put_changes(struct fc_json *json, const struct fc_decision *decision)
{
    bool is_open = false;
    for (int i = 0; i < FC_DECISION_CHANGES; i++) {
        if (!decision->changes[i])
            continue;
        if (!is_open)
            fc_json_array(json, "changes");
        is_open = true;
        fc_json_text(json, nullptr, changes[i].name);
    }
    if (is_open)
        fc_json_end(json);
}

static void put_issuers(struct fc_json *json, const struct fc_issuer_changes *issuers)
{
    if (!issuers->is_known) {
        fc_json_null(json, "issuers");
        return;
    }
    fc_json_array(json, "issuers");
    for (uint32_t i = 0; i < issuers->count; i++) {
        const struct fc_issuer_change *change = &issuers->items[i];
        fc_json_object(json, nullptr);
        fc_json_text(json, "change", issuer_change_names[change->kind]);
        fc_json_text(json, "name", change->issuer->name);
        fc_json_text(json, "id", change->issuer->id);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_decision_json(struct fc_json *json, const struct fc_decision *decision,
                      const struct fc_decision_details *details)
{
    fc_json_object(json, "decision");
    fc_json_text(json, "kind", kinds[decision->kind].name);
    if (statuses[decision->status].name)
        fc_json_text(json, "status", statuses[decision->status].name);
    fc_json_time(json, "received", details->received.time_ms);
    fc_json_bool(json, "received_exact", details->received.exact);
    put_unless_empty(json, "name", decision->name);
    put_unless_empty(json, "previous_name", decision->previous_name);
    put_changes(json, decision);
    if (details->issuers)
        put_issuers(json, details->issuers);
    if (decision->charter_version > 0)
        fc_json_uint(json, "charter_version", decision->charter_version);
    if (!fc_hash_is_zero(&decision->participant)) {
        fc_json_hash(json, "participant", &decision->participant);
        fc_json_bool(json, "listed", decision->is_listed);
    }
    if (!fc_hash_is_zero(&decision->key_hash))
        fc_json_hash(json, "key_hash", &decision->key_hash);
    put_unless_empty(json, "key", details->key);
    put_unless_empty(json, "reason", decision->reason);
    if (details->imposed)
        fc_json_text(json, "imposed_keys", fc_imposed_name(details->imposed));
    fc_json_array(json, "signers");
    for (uint32_t i = 0; i < decision->signer_count; i++)
        fc_json_span(json, nullptr, decision->signers[i]);
    fc_json_end(json);
    fc_json_end(json);
}
