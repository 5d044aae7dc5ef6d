/* Credential status entries, which locate an issuer's revocation list: W3C "Bitstring Status List
 * 1.0", section 2.1, and its draft "StatusList2021". Each entry becomes a fact such as "revocation
 * 94567 https://a.example/status/3 did:web:a.example": purpose, index, list and issuer. */
#include <stdio.h>
#include <string.h>

#include "store/base/limits.h"
#include "store/document/priv.h"
#include "store/document/status.h"

static const char *id_of(const struct fc_tree *value)
{
    return fc_tree_is_object(value) ? fc_tree_id(value) : fc_tree_text(value);
}

static bool is_place(const struct fc_tree *entry)
{
    return fc_tree_has_type(entry, "BitstringStatusListEntry") ||
           fc_tree_has_type(entry, "StatusList2021Entry");
}

/* Only one-bit statuses are supported: no index is kept for a wider one, so that it cannot be
 * misread. */
static bool read_place(const struct fc_tree *entry, char out[FC_TREE_SCALAR_BYTES])
{
    const struct fc_tree *index = fc_tree_get(entry, "statusListIndex");
    const struct fc_tree *size = fc_tree_get(entry, "statusSize");
    const char *text = fc_tree_text(index);
    uint64_t bits = 1;
    if (size && (!fc_tree_uint(size, &bits) || bits != 1))
        return false;
    if (!text)
        return fc_tree_scalar(index, out);
    snprintf(out, FC_TREE_SCALAR_BYTES, "%s", text);
    return strlen(text) < FC_TREE_SCALAR_BYTES;
}

/* False: the entry is too long to be kept. */
static bool keep_place(struct fc_doc *r, const struct fc_tree *entry, const char *issuer)
{
    char text[2 * FC_KEY_BYTES_MAX], place[FC_TREE_SCALAR_BYTES];
    const char *purpose = fc_tree_text(fc_tree_get(entry, "statusPurpose"));
    const char *list = id_of(fc_tree_get(entry, "statusListCredential"));
    bool taken_back =
        purpose && (strcmp(purpose, "revocation") == 0 || strcmp(purpose, "suspension") == 0);
    if (!is_place(entry) || !taken_back || !list || !fc_iri_ok(list) || !issuer ||
        !fc_iri_ok(issuer))
        return true;
    bool known = read_place(entry, place) && place[strspn(place, "0123456789")] == '\0';
    int len = snprintf(text, sizeof text, "%s %s %s %s", purpose, known && place[0] ? place : "-",
                       list, issuer);
    bool fits = len < (int)sizeof text && len <= FC_DOC_FIELD_BYTES_MAX;
    if (fits)
        fc_doc_keep_fact(r, FC_FIELD_STATUS, text);
    return fits;
}

void fc_doc_statuses(struct fc_doc *r)
{
    uint32_t end = r->out->fact_count + FC_STATUS_ENTRIES_MAX;
    bool complete = !r->statuses_left_out;
    for (size_t i = 0; i < r->credential_count; i++) {
        const struct fc_tree *list = fc_tree_get(r->credentials[i], "credentialStatus");
        const char *issuer = id_of(fc_tree_get(r->credentials[i], "issuer"));
        for (size_t k = 0; k < fc_tree_count(list); k++)
            if (r->out->fact_count == end || !keep_place(r, fc_tree_at(list, k), issuer))
                complete = false;
    }
    if (!complete)
        fc_doc_keep_fact(r, FC_FIELD_STATUS, FC_STATUS_INCOMPLETE);
}
