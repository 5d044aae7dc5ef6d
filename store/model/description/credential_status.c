/* Credential status entries, which locate an issuer's revocation list: W3C "Bitstring Status List
 * 1.0", section 2.1, and its draft "StatusList2021". Each entry becomes a fact such as "revocation
 * 94567 https://a.example/status/3 did:web:a.example": purpose, index, list and issuer. */
#include "store/model/description/credential_status.h"
#include "store/model/description/describer.h"
#include "store/model/document/text.h"

/* Only one-bit statuses are supported. A wider one gets no index, so that it cannot be misread. */
static const char *index_of(struct fc_describer *describer, const struct fc_desc_node *entry)
{
    enum { INDEX_DIGITS = 31 };
    const char *index = fc_desc_first_scalar(describer, entry, FC_PROP_STATUS_INDEX);
    const char *size = fc_desc_first_scalar(describer, entry, FC_PROP_STATUS_SIZE);
    bool is_number =
        index && index[strspn(index, "0123456789")] == '\0' && strlen(index) <= INDEX_DIGITS;
    return is_number && (!size || strcmp(size, "1") == 0) ? index : "-";
}

/* Adds the fact for a status entry, and skips unsupported kinds of entry. Returns false if a
 * supported one is ambiguous or too long. */
static bool add_entry(struct fc_describer *describer, struct fc_desc_list *texts,
                      const struct fc_desc_node *entry, const char *issuer)
{
    if (!entry || !(fc_stmt_has_type_named(entry->source, "BitstringStatusListEntry") ||
                    fc_stmt_has_type_named(entry->source, "StatusList2021Entry"))) {
        return true;
    }

    /* Entries that share an id are one node, and their statements cannot be told apart. */
    for (const enum fc_property *property = FC_PROPS(FC_PROP_STATUS_PURPOSE, FC_PROP_STATUS_LIST,
                                                     FC_PROP_STATUS_INDEX, FC_PROP_STATUS_SIZE);
         *property; property++) {
        if (fc_desc_objects_of(describer, entry, *property).count > 1)
            return false;
    }

    const char *purpose = fc_desc_first_scalar(describer, entry, FC_PROP_STATUS_PURPOSE);
    const char *list = fc_desc_first_scalar(describer, entry, FC_PROP_STATUS_LIST);
    if (!purpose || (strcmp(purpose, "revocation") != 0 && strcmp(purpose, "suspension") != 0))
        return true;
    if (!list || !fc_iri_ok(list) || !issuer || !fc_iri_ok(issuer))
        return true;

    const char *text =
        fc_desc_printf(describer, "%s %s %s %s", purpose, index_of(describer, entry), list, issuer);
    if (!text || strlen(text) >= FC_SUMMARY_FIELD_BYTES_MAX)
        return false;
    fc_desc_add_string(describer, texts, text);
    return true;
}

/* Returns the texts of the facts for all of the document's credentials. If a supported entry may
 * have been left out, the last text is FC_STATUS_INCOMPLETE. */
struct fc_desc_strings fc_summary_statuses(struct fc_describer *describer)
{
    struct fc_desc_list texts = {};
    bool complete = true;
    for (uint32_t i = 0; i < describer->statements->credential_count; i++) {
        const struct fc_desc_node *credential =
            &describer->nodes[describer->statements->credentials[i]->number];
        if (!fc_desc_has(credential, FC_PROP_STATUS))
            continue;
        struct fc_desc_objects entries = fc_desc_objects_of(describer, credential, FC_PROP_STATUS);
        const char *issuer = fc_desc_first_scalar(describer, credential, FC_PROP_ISSUER);
        for (uint32_t k = 0; k < entries.count; k++) {
            bool fits = i < FC_DOCUMENT_SUBJECTS_MAX && texts.count < FC_STATUS_ENTRIES_MAX;
            if (!fits || !add_entry(describer, &texts, entries.items[k].node, issuer))
                complete = false;
        }
        /* Once the work budget for the document is used up, lookups return nothing, so entries may
         * have been missed. If the credential has several issuers, its entries are ambiguous. */
        if (complete && (describer->budget <= 0 ||
                         fc_desc_objects_of(describer, credential, FC_PROP_ISSUER).count > 1))
            complete = false;
    }
    if (!complete)
        fc_desc_add_string(describer, &texts, FC_STATUS_INCOMPLETE);
    return (struct fc_desc_strings){(const char *const *)texts.items, texts.count};
}
