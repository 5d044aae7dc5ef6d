#include "node/state/pending/declines.h"

#include <inttypes.h>
#include <string.h>

#include "node/state/home/applications.h"
#include "node/state/home/hash_folder.h"
#include "store/core/proof/proof.h"

static constexpr uint64_t lifetime_ms = FC_APPLICATION_DAYS * 24ULL * 3600000;

static struct fc_hash extend_hash(struct fc_hash before, struct fc_span more)
{
    return fc_hash2("fedcat.subject.1", fc_span(before.b, sizeof before.b), more);
}

/* The subject covers the applicant's name, country and URL, so that declining a wrong application
 * does not also decline its corrected version. */
struct fc_hash fc_decline_subject(const struct fc_record *record, bool *admission)
{
    struct fc_application parsed;
    /* An application contains the certificate that it asks for, so `wanted` serves for both
     * types. */
    const struct fc_certificate *wanted = &parsed.wanted;
    bool is_admission = false;
    if (record->type == FC_RECORD_APPLICATION) {
        is_admission = fc_application_parse(record, &parsed) == FC_OK;
    } else if (record->type == FC_RECORD_CERTIFICATE) {
        /* A participant's first certificate has generation 1. */
        is_admission = fc_certificate_parse(record, &parsed.wanted) == FC_OK && wanted->g == 1;
    }
    if (admission)
        *admission = is_admission;
    if (!is_admission)
        return record->hash;

    struct fc_hash subject = extend_hash(wanted->participant, wanted->name);
    subject = extend_hash(subject, wanted->country);
    return extend_hash(subject, wanted->url);
}

struct fc_hash fc_decline_hash(const struct fc_decline *decline)
{
    char text[sizeof decline->reason + 24]; /* with space for the time */
    (void)snprintf(text, sizeof text, "%" PRIu64 " %s", decline->time_ms, decline->reason);
    return fc_hash2("fedcat.decline.1", fc_span(decline->subject.b, sizeof decline->subject.b),
                    fc_span_str(text));
}

static struct fc_hash file_name(const struct fc_hash *subject, const struct fc_key *governor)
{
    return extend_hash(*subject, fc_span(governor->b, sizeof governor->b));
}

static void put_members(struct fc_json *json, const struct fc_decline *decline)
{
    fc_json_hash(json, "subject", &decline->subject);
    fc_json_key(json, "key", &decline->governor);
    fc_json_uint(json, "time_ms", decline->time_ms);
    fc_json_text(json, "reason", decline->reason);
    fc_json_hex(json, "signature", decline->signature.b, sizeof decline->signature.b);
}

static bool parse_decline(const struct fc_json_value *value, struct fc_decline *out)
{
    const char *reason = fc_json_get_text(value, "reason");
    const char *signature = fc_json_get_text(value, "signature");
    if (!reason || !signature || !fc_text_valid(fc_span_str(reason), 1, FC_TEXT_BYTES_MAX))
        return false;
    memcpy(out->reason, reason, strlen(reason) + 1);
    return fc_json_get_hex32(value, "subject", out->subject.b) == FC_OK &&
           fc_json_get_hex32(value, "key", out->governor.b) == FC_OK &&
           fc_json_get_uint(value, "time_ms", &out->time_ms) == FC_OK &&
           fc_unhex(signature, out->signature.b, sizeof out->signature.b) == FC_OK;
}

enum fc_err fc_decline_save(const struct fc_home *home, const struct fc_decline *decline)
{
    struct fc_hash name = file_name(&decline->subject, &decline->governor);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    put_members(json, decline);
    fc_json_end(json);
    return fc_hash_folder_write_json(home, &fc_folder_declines, &name, json);
}

static bool load_decline(const struct fc_home *home, const struct fc_hash *subject,
                         const struct fc_key *governor, struct fc_decline *out)
{
    struct fc_hash name = file_name(subject, governor);
    struct fc_json_value *value = fc_hash_folder_read_json(home, &fc_folder_declines, &name);
    bool found = value && parse_decline(value, out);
    fc_json_free(value);
    return found;
}

enum fc_err fc_decline_import(const struct fc_home *home, const struct fc_charter *charter,
                              const struct fc_json_value *value, uint64_t now_ms)
{
    struct fc_decline decline, stored;
    if (!parse_decline(value, &decline))
        return FC_E_FORMAT;
    if (decline.time_ms + lifetime_ms < now_ms ||
        (load_decline(home, &decline.subject, &decline.governor, &stored) &&
         stored.time_ms >= decline.time_ms))
        return FC_E_KNOWN;
    struct fc_hash hash = fc_decline_hash(&decline);
    if (!fc_proof_governs(charter, &decline.governor) ||
        !fc_verify(&decline.governor, &hash, &decline.signature))
        return FC_E_SIGNATURE;
    return fc_decline_save(home, &decline);
}

void fc_declines_read(const struct fc_home *home, const struct fc_charter *charter,
                      const struct fc_hash *subject, const struct fc_record *signed_copy,
                      struct fc_declines *out)
{
    out->count = 0;
    for (uint32_t i = 0; i < charter->governor_count; i++) {
        const struct fc_governor *governor = &charter->governors[i];
        if (load_decline(home, subject, &governor->key, &out->items[out->count]) &&
            !(signed_copy && fc_record_signed_by(signed_copy, &governor->key)))
            out->names[out->count++] = governor->name;
    }
}

bool fc_declines_prevent_admission(const struct fc_declines *declines,
                                   const struct fc_charter *charter)
{
    /* `admit` is the number of signatures that an admission needs. */
    return charter->governor_count - declines->count < charter->admit;
}

void fc_declines_json(struct fc_json *json, const struct fc_declines *declines)
{
    for (uint32_t i = 0; i < declines->count; i++) {
        fc_json_object(json, nullptr);
        fc_json_span(json, "governor", declines->names[i]);
        put_members(json, &declines->items[i]);
        fc_json_end(json);
    }
}
