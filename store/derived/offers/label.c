#include "store/derived/offers/label.h"

#include <stdio.h>

#include "store/model/document/json_members.h"
#include "store/model/document/text.h"
#include "store/model/vocabulary/vocabulary.h"
#include "store/util/json/base64.h"
#include "store/util/limits.h"

static const char *member_text_or_id(const struct fc_json_view *object, const char *name)
{
    const struct fc_json_view *value = fc_json_view_first(fc_member_named(object, name));
    return fc_json_view_is_object(value) ? fc_member_id(value) : fc_json_view_text(value);
}

static const struct fc_json_view *first_subject(const struct fc_signed_credential *credential)
{
    return fc_json_view_first(fc_json_view_get(credential->json, "credentialSubject"));
}

static bool has_type(const struct fc_signed_credential *credential, const char *local)
{
    return fc_member_has_type(credential->json, local) ||
           fc_member_has_type(first_subject(credential), local);
}

/* -- listed credentials ------------------------------------------------------------------------ */

/* Reads "sha256-" followed by hex, as clearing houses write it, or by base64, as in Subresource
 * Integrity. Returns false if there is no such digest. */
static bool read_digest(const struct fc_json_view *item, struct fc_hash *out)
{
    static const char prefix[] = "sha256-";
    const char *text = member_text_or_id(item, "digestSRI");
    struct fc_buf bytes = {};
    if (!text)
        text = member_text_or_id(item, "integrity");
    if (!text || strncmp(text, prefix, strlen(prefix)) != 0)
        return false;
    text += strlen(prefix);
    if (fc_unhex(text, out->b, sizeof out->b) == FC_OK)
        return true;
    const bool valid = fc_base64_any_decode(text, &bytes) == FC_OK && bytes.len == sizeof out->b;
    if (valid)
        memcpy(out->b, bytes.data, sizeof out->b);
    fc_buf_finish(&bytes);
    return valid;
}

/* What the types of a listed credential say: that it is an offer, that it is something else, or
 * that it holds a provider's answers for Tagus level 1. Generic types say nothing. `other` is also
 * set by a type that this release does not know, and `known` only by those that it does. */
struct item_types {
    bool offer, other, known, level_1;
};

/* Adds the types in `text` to `types`. Some compliance engines join several with commas. */
static void classify_types(const char *text, struct item_types *types)
{
    static const char *const generic[] = {"VerifiableCredential", "CompliantCredential",
                                          "compliance", nullptr};
    for (struct fc_span rest = fc_span_str(text ? text : ""); rest.len > 0;) {
        const struct fc_span type_name = fc_span_take(&rest, ',');
        char name[FC_KEY_BYTES_MAX];
        (void)snprintf(name, sizeof name, "%.*s", (int)type_name.len, (const char *)type_name.data);
        const char *local = fc_iri_local(name);
        const enum fc_term_class class =
            fc_vocabulary_class(&(struct fc_stmt_name){nullptr, local});
        /* The classes before FC_CLASS_RESOURCE are kinds of offer. */
        if (class < FC_CLASS_RESOURCE || class == FC_CLASS_PRODUCT)
            types->offer = true;
        else if (!fc_is_one_of(local, generic))
            types->other = true;
        types->known |= class != FC_CLASS_UNKNOWN && !fc_is_one_of(local, generic);
        types->level_1 |= strcmp(local, "labelLevel1") == 0;
    }
}

/* Returns false if `json` is not an object with a digest. */
static bool read_item(const struct fc_json_view *json, struct fc_label_item *out)
{
    static const char *const names[] = {"type", "@type", "credentialType", nullptr};
    struct item_types types = {};
    if (!fc_json_view_is_object(json) || !read_digest(json, &out->digest))
        return false;
    for (const struct fc_json_view *member = json->first; member; member = member->next) {
        if (!fc_is_one_of(fc_iri_local((const char *)member->name.data), names))
            continue;
        for (const struct fc_json_view *type = fc_json_view_first(member); type;
             type = fc_json_view_after(member, type))
            classify_types(fc_json_view_text(type), &types);
    }

    out->id = fc_member_id(json);
    /* An item may be an offer unless all its specific types say that it is something else. */
    out->may_be_offer = out->id && (types.offer || !types.other);
    out->is_unclear = out->id && !out->may_be_offer && !types.known && !types.level_1;
    out->is_level_1 = types.level_1;
    return true;
}

/* Collects the listed credentials from all places where labels put them. A label with too many
 * counts as listing none. */
static enum fc_err read_items(const struct fc_signed_credential *credential, struct fc_arena *arena,
                              struct fc_label *out)
{
    const struct fc_json_view *subject = first_subject(credential);
    const struct fc_json_view *const lists[] = {
        fc_member_named(subject, "compliantCredentials"), fc_member_named(subject, "evidence"),
        fc_member_named(credential->json, "evidence"),
        fc_json_view_get(credential->json, "credentialSubject")};

    size_t capacity = 0;
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        capacity += fc_json_view_count(lists[i]);
    /* One more is allowed for the subject, which is counted even if it only contains the list. */
    if (capacity > FC_LABEL_ITEMS_MAX + 1)
        return FC_OK;

    struct fc_label_item *items = fc_arena_alloc(arena, (capacity + 1) * sizeof *items);
    if (!items)
        return FC_E_NOMEM;
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        for (const struct fc_json_view *json = fc_json_view_first(lists[i]); json;
             json = fc_json_view_after(lists[i], json))
            if (read_item(json, &items[out->item_count]))
                out->item_count++;
    out->items = items;
    /* Beside an offer, an unknown type is most likely one of its parts. */
    bool has_offer = false;
    for (uint32_t i = 0; i < out->item_count; i++)
        has_offer |= items[i].may_be_offer;
    for (uint32_t i = 0; i < out->item_count; i++)
        items[i].is_unclear &= !has_offer;
    return FC_OK;
}

bool fc_label_lists_digest(const struct fc_label *label, const struct fc_hash *digest)
{
    for (uint32_t i = 0; i < label->item_count; i++)
        if (fc_hash_eq(&label->items[i].digest, digest))
            return true;
    return false;
}

/* -- status ------------------------------------------------------------------------------------ */

static bool read_number(const struct fc_json_view *value, uint64_t *out)
{
    return value && (value->kind == FC_JSON_TEXT || value->kind == FC_JSON_INT) &&
           fc_span_uint(value->text, UINT32_MAX, out);
}

/* Reads a one-bit revocation or suspension entry. Anything else yields a zeroed, unknown status. */
static struct fc_label_status read_status(const struct fc_json_view *json, const char *purpose)
{
    const struct fc_json_view *size = fc_json_view_get(json, "statusSize");
    const bool typed = fc_member_has_type(json, "BitstringStatusListEntry") ||
                       fc_member_has_type(json, "StatusList2021Entry");
    const bool suspension = purpose && strcmp(purpose, "suspension") == 0;
    uint64_t index = 0, bits = 1;
    const bool revocation = purpose && strcmp(purpose, "revocation") == 0;
    const bool is_one_bit = !size || (read_number(size, &bits) && bits == 1);
    if (!typed || !(suspension || revocation) || !is_one_bit ||
        !read_number(fc_json_view_get(json, "statusListIndex"), &index))
        return (struct fc_label_status){};
    return (struct fc_label_status){member_text_or_id(json, "statusListCredential"),
                                    (uint32_t)index, suspension};
}

static void read_statuses(const struct fc_json_view *list, struct fc_label *out)
{
    static const char *const ignored_purposes[] = {"refresh", "message", nullptr};
    for (const struct fc_json_view *json = fc_json_view_first(list); json;
         json = fc_json_view_after(list, json)) {
        const char *purpose = member_text_or_id(json, "statusPurpose");
        if (fc_is_one_of(purpose, ignored_purposes))
            continue;
        if (out->status_count == FC_LABEL_STATUSES_MAX) {
            /* There are too many to check, so make the status unknown. */
            out->statuses[0] = (struct fc_label_status){};
            return;
        }
        out->statuses[out->status_count++] = read_status(json, purpose);
    }
}

/* -- labels and lists -------------------------------------------------------------------------- */

/* Returns the scheme of a Gaia-X level, or NULL. "SC" is Standard Compliance. */
static const struct fc_code *scheme_of_level(const char *level)
{
    static const char *const levels[] = {"SC", "L1", "L2", "L3", nullptr};
    static const char *const codes[] = {"gaia-x-sc", "gaia-x-l1", "gaia-x-l2", "gaia-x-l3"};
    const int index = level ? fc_span_index(fc_span_str(level), levels) : -1;
    return index < 0 ? nullptr : fc_code_find(FC_CODES_SCHEME, fc_span_str(codes[index]));
}

static bool is_tagus_compliance(const struct fc_signed_credential *credential)
{
    const struct fc_json_view *list = fc_json_view_get(credential->json, "credentialSubject");
    for (const struct fc_json_view *json = fc_json_view_first(list); json;
         json = fc_json_view_after(list, json))
        if (fc_member_has_type(json, "compliance"))
            return true;
    return false;
}

const char *fc_label_assigned_to(const struct fc_signed_credential *credential)
{
    if (!has_type(credential, "ServiceOfferingLabelLevel1"))
        return nullptr;
    return member_text_or_id(first_subject(credential), "assignedTo");
}

bool fc_label_is_specification_key(const char *key)
{
    return fc_span_begins(fc_span_str(key), fc_span_str("urn:ngsi-ld:product-specification:"));
}

enum fc_err fc_label_read(const struct fc_signed_credential *credential, struct fc_arena *arena,
                          struct fc_label *out)
{
    const struct fc_json_view *subject = first_subject(credential);
    const char *assigned = fc_label_assigned_to(credential);
    const char *level = member_text_or_id(subject, "labelLevel");
    *out = (struct fc_label){.subject = assigned ? assigned : fc_member_id(subject)};
    /* A provider's answers for Tagus level 1 are read as a label that lists nothing. */
    if (assigned) {
        out->scheme = scheme_of_level("L1");
        return FC_OK;
    }

    if (has_type(credential, "LabelCredential"))
        out->scheme = scheme_of_level(level);
    else if (has_type(credential, "ComplianceCredential") || is_tagus_compliance(credential))
        out->scheme = scheme_of_level(level ? level : "SC");
    else
        return FC_E_FORMAT;
    read_statuses(fc_member_named(credential->json, "credentialStatus"), out);
    return read_items(credential, arena, out);
}

bool fc_list_credential_read(const struct fc_signed_credential *credential,
                             struct fc_list_credential *out)
{
    const struct fc_json_view *subject = first_subject(credential);
    const struct fc_json_view *purposes = fc_json_view_get(subject, "statusPurpose");
    *out = (struct fc_list_credential){
        .encoded = fc_json_view_text(fc_json_view_get(subject, "encodedList"))};
    for (const struct fc_json_view *purpose = fc_json_view_first(purposes); purpose;
         purpose = fc_json_view_after(purposes, purpose)) {
        out->revocation |= fc_json_view_is(purpose, "revocation");
        out->suspension |= fc_json_view_is(purpose, "suspension");
    }
    return out->encoded && credential->id && credential->issuer &&
           (fc_member_has_type(subject, "BitstringStatusList") ||
            fc_member_has_type(subject, "StatusList2021"));
}

/* Allows "@id", "@type", and terms with no prefix or with "gx:". */
static bool is_plain_name(const char *name)
{
    if (name[0] == '@')
        return strcmp(name, "@id") == 0 || strcmp(name, "@type") == 0;
    return !strchr(strncmp(name, "gx:", 3) == 0 ? name + 3 : name, ':');
}

static bool names_only_urls(const struct fc_json_view *context)
{
    for (const struct fc_json_view *item = fc_json_view_first(context); item;
         item = fc_json_view_after(context, item))
        if (!fc_json_view_text(item))
            return false;
    return true;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the nesting of JSON */
static bool is_plain(const struct fc_json_view *value)
{
    const bool is_object = fc_json_view_is_object(value);
    if (!is_object && !fc_json_view_is_array(value))
        return true;
    for (const struct fc_json_view *member = value->first; member; member = member->next) {
        const char *name = is_object ? (const char *)member->name.data : "";
        const bool plain = strcmp(name, "@context") == 0 ? names_only_urls(member)
                                                         : is_plain_name(name) && is_plain(member);
        if (!plain)
            return false;
    }
    return true;
}

bool fc_credential_is_plain(const struct fc_signed_credential *credential)
{
    return credential->is_token || is_plain(credential->json);
}

/* Looks for the types that fc_label_read accepts, where "ompliance" matches with either "c" or "C",
 * and for "eyJ", with which an enclosed JWT begins. Of a JWT, the payload is searched. */
bool fc_label_may_be_in(struct fc_span document)
{
    struct fc_jwt jwt;
    struct fc_buf payload = {};
    if (document.len > 0 && document.data[0] != '{' && fc_jwt_split(document, &jwt) &&
        fc_base64url_decode(jwt.payload, &payload) == FC_OK)
        document = fc_buf_span(&payload);
    const bool may_be_in = fc_span_contains(document, "LabelCredential") ||
                           fc_span_contains(document, "ompliance") ||
                           fc_span_contains_short(document, "eyJ", 'J');
    fc_buf_finish(&payload);
    return may_be_in;
}
