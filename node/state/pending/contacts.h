/* Contacts: how governors can reach an applicant, and which node hosts it. Nobody signs or checks
 * these details. They are personal data, so they are in no record.
 *
 * A contact belongs to a pending admission, which is an application or the partly signed
 * certificate that answers it. A node forwards the contact in an HTTP header, and deletes it with
 * the admission. */
#ifndef FC_NODE_STATE_PENDING_CONTACTS_H
#define FC_NODE_STATE_PENDING_CONTACTS_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"
#include "store/util/json/json.h"

#define FC_CONTACT_HEADER "Fedcat-Contact" /* the contact as JSON, in base64url */
enum { FC_CONTACT_LINE_BYTES_MAX = 255, FC_CONTACT_MESSAGE_BYTES_MAX = 1500 };

/* Only the message can have several lines. */
enum fc_contact_field {
    FC_CONTACT_PERSON,
    FC_CONTACT_EMAIL,
    FC_CONTACT_REGISTER, /* the applicant's number in a company register */
    FC_CONTACT_MESSAGE,
    FC_CONTACT_FIELDS
};

extern const char *const fc_contact_field_names[FC_CONTACT_FIELDS];

struct fc_contact {
    char texts[FC_CONTACT_FIELDS][FC_CONTACT_MESSAGE_BYTES_MAX + 1]; /* empty if not given */
    struct fc_key node; /* the node that hosts the applicant */
};

/* Reads an object, in which every member is optional; `value` may be NULL. Returns the name of an
 * invalid member, or NULL. */
const char *fc_contact_parse(const struct fc_json_value *value, struct fc_contact *out);

/* Writes the members into an open object. */
void fc_contact_json(struct fc_json *json, const struct fc_contact *contact);

/* Parses the value of FC_CONTACT_HEADER. Returns false if it is invalid. */
bool fc_contact_decode(const char *header, struct fc_contact *out);

/* Appends the value for FC_CONTACT_HEADER, and a NUL. */
enum fc_err fc_contact_encode(const struct fc_contact *contact, struct fc_buf *out);

/* Stores the contact for `record`. Does nothing if the record is not an admission in
 * HOME/applications, or already has a contact. The caller must have held fc_intake_lock since
 * before it stored the record. Returns the errors of fc_file_write. */
enum fc_err fc_contact_keep(const struct fc_home *home, const struct fc_record *record,
                            const struct fc_contact *contact);

/* Reads the contact of an application, or of a certificate that answers it. Returns false if there
 * is none. */
bool fc_contact_read(const struct fc_home *home, const struct fc_record *record,
                     struct fc_contact *out);

/* Deletes the contacts whose admission is no longer pending. `ledger` may be NULL. Best effort:
 * the running node repeats it, and deletes every contact after FC_APPLICATION_DAYS. */
void fc_contacts_prune(const struct fc_home *home, const struct fc_ledger *ledger);

#endif
