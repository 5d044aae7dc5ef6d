#include "node/state/pending/contacts.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/home/cosigned.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/progress.h"
#include "store/util/json/base64.h"
#include "store/util/text.h"

const char *const fc_contact_field_names[] = {"person", "email", "register", "message"};

static bool is_valid(enum fc_contact_field field, const char *text)
{
    if (field == FC_CONTACT_EMAIL && text[0] && !strchr(text, '@'))
        return false;
    if (field != FC_CONTACT_MESSAGE)
        return fc_text_valid(fc_span_str(text), 0, FC_CONTACT_LINE_BYTES_MAX);
    if (strlen(text) > FC_CONTACT_MESSAGE_BYTES_MAX)
        return false;

    /* Tabs and line breaks are allowed, so check only the text between them. */
    while (*text) {
        const size_t len = strcspn(text, "\t\r\n");
        if (!fc_text_valid(fc_span(text, len), 0, len))
            return false;
        text += len + strspn(text + len, "\t\r\n");
    }
    return true;
}

static bool is_absent_or_null(const struct fc_json_value *value)
{
    return fc_json_kind(value) <= FC_JSON_NULL;
}

const char *fc_contact_parse(const struct fc_json_value *value, struct fc_contact *out)
{
    memset(out, 0, sizeof *out);
    /* A value that is not an object is reported as an error in the first field. */
    if (!is_absent_or_null(value) && fc_json_kind(value) != FC_JSON_OBJECT)
        return fc_contact_field_names[0];
    for (enum fc_contact_field field = 0; field < FC_CONTACT_FIELDS; field++) {
        const struct fc_json_value *member = fc_json_get(value, fc_contact_field_names[field]);
        const char *text = is_absent_or_null(member) ? "" : fc_json_as_text(member);
        if (!text || !is_valid(field, text))
            return fc_contact_field_names[field];
        memcpy(out->texts[field], text, strlen(text));
    }
    return fc_json_get_hex32(value, "node", out->node.b) == FC_E_FORMAT ? "node" : nullptr;
}

void fc_contact_json(struct fc_json *json, const struct fc_contact *contact)
{
    for (size_t i = 0; i < FC_CONTACT_FIELDS; i++)
        fc_json_text(json, fc_contact_field_names[i],
                     contact->texts[i][0] ? contact->texts[i] : nullptr);
    fc_json_key(json, "node", &contact->node);
}

static struct fc_json *as_json(const struct fc_contact *contact)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_contact_json(json, contact);
    fc_json_end(json);
    return json;
}

bool fc_contact_decode(const char *header, struct fc_contact *out)
{
    struct fc_buf text = {};
    struct fc_json_value *value = nullptr;
    bool valid = fc_base64url_decode(fc_span_str(header), &text) == FC_OK &&
                 fc_json_parse(fc_buf_span(&text), &value, nullptr) == FC_OK &&
                 !fc_contact_parse(value, out);
    fc_json_free(value);
    fc_buf_finish(&text);
    return valid;
}

enum fc_err fc_contact_encode(const struct fc_contact *contact, struct fc_buf *out)
{
    struct fc_buf text = {};
    struct fc_json *json = as_json(contact);
    enum fc_err err = fc_json_write(json, &text);
    fc_base64url_encode(fc_buf_span(&text), out);
    fc_buf_append(out, "", 1);
    fc_json_destroy(json);
    fc_buf_finish(&text);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

enum fc_err fc_contact_keep(const struct fc_home *home, const struct fc_record *record,
                            const struct fc_contact *contact)
{
    bool admission;
    /* The file is named after the record's subject, a hash that an application shares with the
     * certificate that answers it. */
    const struct fc_hash subject = fc_decline_subject(record, &admission);
    if (!admission || !fc_hash_folder_has(home, &fc_folder_applications, &record->hash) ||
        fc_hash_folder_has(home, &fc_folder_contacts, &subject))
        return FC_OK;
    return fc_hash_folder_write_json(home, &fc_folder_contacts, &subject, as_json(contact));
}

bool fc_contact_read(const struct fc_home *home, const struct fc_record *record,
                     struct fc_contact *out)
{
    const struct fc_hash subject = fc_decline_subject(record, nullptr);
    struct fc_json_value *value = fc_hash_folder_read_json(home, &fc_folder_contacts, &subject);
    bool found = value && !fc_contact_parse(value, out);
    fc_json_free(value);
    return found;
}

/* Whether a record with this subject still waits for governors. `records` may include some that do
 * not: those that a governor has dropped, and certificates that got their last signature elsewhere.
 * The latter stay in to-sign.fcr until `fedcat review` next writes that file. */
static bool is_pending(const struct fc_home *home, const struct fc_ledger *ledger,
                       const struct fc_pending_records *records, const struct fc_hash *subject)
{
    for (size_t i = 0; i < records->count; i++) {
        const struct fc_record *record = &records->items[i].record;
        if (!fc_hash_eq(&records->items[i].subject, subject) ||
            fc_hash_folder_has(home, &fc_folder_dropped, &record->hash))
            continue;
        const bool is_completed = ledger && record->type == FC_RECORD_CERTIFICATE &&
                                  fc_cosigned_is_settled(ledger, record);
        if (!is_completed)
            return true;
    }
    return false;
}

/* The contacts are listed before the admissions are read. Each contact is stored after its
 * admission, so none can be mistaken for an orphan while its admission is being written. */
void fc_contacts_prune(const struct fc_home *home, const struct fc_ledger *ledger)
{
    struct fc_hash_files contacts;
    struct fc_pending_records records = {};
    bool listed = fc_hash_folder_list(home, &fc_folder_contacts, &contacts) == FC_OK &&
                  contacts.count > 0 && fc_pending_records_read(home, &records) == FC_OK;
    for (size_t i = 0; listed && i < contacts.count; i++)
        if (!is_pending(home, ledger, &records, &contacts.files[i].name))
            fc_hash_folder_remove(home, &fc_folder_contacts, &contacts.files[i].name);
    fc_pending_records_finish(&records);
    free(contacts.files);
}
