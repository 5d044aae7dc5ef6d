#include "store/derived/offers/issuers/identities.h"

#include "store/core/ledger/former_names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

enum { NUMBER_LENGTH_MAX = 40, DOMAIN_LENGTH_MAX = 253 };

/* The index under which `by_value` keeps a value that counts for nobody. */
static constexpr uint32_t nobody = UINT32_MAX;

const char *fc_identity_kind_name(enum fc_identity_kind kind)
{
    static const char *const names[] = {"numbers", "domains", "dids"};
    return names[kind];
}

/* -- values ------------------------------------------------------------------------------------ */

static char to_lower(uint8_t c)
{
    return (char)(fc_ascii_upper(c) ? c - 'A' + 'a' : c);
}

/* People write "VAT FR 12 345678901" and "siren: 424.761.419". */
static bool normalise_number(struct fc_span text, char *out)
{
    static const char *const kinds[] = {"vat", "lei", "siren", "uei", nullptr};
    const char *const *kind = kinds;
    while (*kind && !fc_ascii_begins(text, *kind))
        kind++;
    if (!*kind || text.len == strlen(*kind) || !strchr(": ", text.data[strlen(*kind)]))
        return false;
    const size_t start = (size_t)snprintf(out, FC_IDENTITY_VALUE_BYTES, "%s:", *kind);
    size_t len = start;
    for (size_t i = start; i < text.len; i++) {
        const uint8_t c = text.data[i];
        const size_t blank = fc_blank_at(text, i);
        if (blank > 0 || c == '.' || c == '-')
            i += blank > 0 ? blank - 1 : 0;
        else if ((fc_ascii_letter(c) || fc_ascii_digit(c)) && len - start < NUMBER_LENGTH_MAX)
            out[len++] = (char)(c >= 'a' ? c - 'a' + 'A' : c);
        else
            return false;
    }
    out[len] = '\0';
    return len > start;
}

static bool normalise_domain(struct fc_span text, char *out)
{
    if (fc_url_is_web(text))
        text = fc_span_from(text, fc_url_scheme_len(text) + strlen("//"));
    if (fc_span_ends(text, "/"))
        text.len--;
    while (fc_host_without_www(text).len < text.len)
        text = fc_host_without_www(text);
    if (text.len == 0 || text.len > DOMAIN_LENGTH_MAX)
        return false;
    for (size_t i = 0; i < text.len; i++)
        out[i] = to_lower(text.data[i]);
    out[text.len] = '\0';
    const char *last_dot = strrchr(out, '.');
    return strspn(out, "abcdefghijklmnopqrstuvwxyz0123456789-_.") == text.len && out[0] != '.' &&
           !strstr(out, "..") && last_dot && fc_ascii_letter((uint8_t)last_dot[1]);
}

/* DID Core 1.0, section 3.1. */
static bool normalise_did(struct fc_span text, char *out)
{
    static const char did_chars[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_:%";
    if (text.len >= FC_IDENTITY_VALUE_BYTES || !fc_span_begins(text, fc_span_str("did:")) ||
        !fc_span_is_made_of(text, did_chars) || fc_span_ends(text, ":"))
        return false;
    memcpy(out, text.data, text.len);
    out[text.len] = '\0';
    const size_t method_len = strspn(out + 4, "abcdefghijklmnopqrstuvwxyz0123456789");
    return method_len > 0 && out[4 + method_len] == ':';
}

bool fc_identity_normalise(enum fc_identity_kind kind, struct fc_span text,
                           char out[FC_IDENTITY_VALUE_BYTES])
{
    text = fc_ascii_trim(text);
    if (kind == FC_IDENTITY_NUMBER)
        return normalise_number(text, out);
    return kind == FC_IDENTITY_DOMAIN ? normalise_domain(text, out) : normalise_did(text, out);
}

/* -- lookups ----------------------------------------------------------------------------------- */

const struct fc_member_identity *fc_identities_of(const struct fc_identities *identities,
                                                  const struct fc_hash *participant)
{
    const uint32_t *index = fc_hash_map_get(&identities->by_participant,
                                            fc_span(participant->b, sizeof participant->b));
    return index && *index < identities->count ? &identities->items[*index] : nullptr;
}

static const struct fc_hash *member_at(const struct fc_identities *identities,
                                       const uint32_t *index)
{
    return index && *index < identities->count ? &identities->items[*index].participant : nullptr;
}

const struct fc_hash *fc_identities_owner(const struct fc_identities *identities,
                                          struct fc_span value)
{
    return member_at(identities, fc_hash_map_get(&identities->by_value, value));
}

const struct fc_hash *fc_identities_owner_of_iri(const struct fc_identities *identities,
                                                 const char *iri)
{
    char domain[FC_IDENTITY_VALUE_BYTES];
    const uint32_t *index = nullptr;
    if (identities->count == 0)
        return nullptr;
    if (strncmp(iri, "did:", 4) == 0)
        index = fc_hash_map_get(&identities->by_value, fc_span(iri, strcspn(iri, "/?#")));
    if (index || !normalise_domain(fc_url_host(fc_span_str(iri)), domain))
        return member_at(identities, index);
    for (struct fc_span rest = fc_span_str(domain); !index && rest.len > 0;) {
        index = fc_hash_map_get(&identities->by_value, rest);
        (void)fc_span_take(&rest, '.');
    }
    return member_at(identities, index);
}

void fc_identities_signer_marks(const struct fc_identities *identities,
                                const struct fc_ledger *ledger, const struct fc_certificate *signer,
                                struct fc_origin_marks *out)
{
    const struct fc_member_identity *identity = fc_identities_of(identities, &signer->participant);
    fc_origin_marks_of_signer(&signer->participant, signer->name, signer->url, out);
    for (int kind = FC_IDENTITY_DOMAIN; identity && kind <= FC_IDENTITY_DID; kind++) {
        for (uint32_t i = 0; i < identity->values[kind].count; i++) {
            const struct fc_span value = fc_span_str(identity->values[kind].items[i]);
            if (fc_identities_owner(identities, value))
                fc_origin_marks_add_identity(out, value);
        }
    }
    struct fc_span name;
    size_t cursor = 0;
    while (fc_ledger_next_former_name(ledger, &signer->participant, &cursor, &name))
        fc_origin_marks_add_former_name(out, name);
}

/* -- the format -------------------------------------------------------------------------------- */

void fc_identities_finish(struct fc_identities *identities)
{
    fc_hash_map_finish(&identities->by_participant);
    fc_hash_map_finish(&identities->by_value);
    fc_arena_finish(&identities->arena);
    *identities = (struct fc_identities){};
}

void fc_member_identity_write(const struct fc_member_identity *identity, struct fc_buf *out)
{
    fc_buf_format(out, "{\"participant\":\"%s\"", fc_hex_of(&identity->participant));
    for (enum fc_identity_kind kind = FC_IDENTITY_NUMBER; kind <= FC_IDENTITY_DID; kind++)
        fc_trust_item_write_texts(out, fc_identity_kind_name(kind), identity->values[kind].items,
                                  identity->values[kind].count);
    fc_buf_text(out, "}");
}

/* Notes that the member which is being read has the value. */
static enum fc_err add_value(struct fc_identities *identities, struct fc_span value)
{
    uint32_t *owner = fc_hash_map_get(&identities->by_value, value);
    if (!owner)
        return fc_hash_map_add(&identities->by_value, value, &identities->count,
                               sizeof identities->count);
    if (*owner != identities->count)
        *owner = nobody;
    return FC_OK;
}

static enum fc_err read_values(const struct fc_json_view *list, enum fc_identity_kind kind,
                               struct fc_identities *identities)
{
    struct fc_identity_values *out = &identities->items[identities->count].values[kind];
    enum fc_err err = FC_OK;
    if (!list)
        return FC_OK;
    if (!fc_json_view_is_array(list) || list->count > FC_IDENTITY_VALUES_MAX)
        return FC_E_FORMAT;
    for (const struct fc_json_view *item = list->first; item && err == FC_OK; item = item->next) {
        char normalised[FC_IDENTITY_VALUE_BYTES];
        const char *text = fc_json_view_text(item);
        if (!text || !fc_identity_normalise(kind, item->text, normalised) ||
            strcmp(text, normalised) != 0)
            return FC_E_FORMAT;
        out->items[out->count++] = text;
        err = add_value(identities, item->text);
    }
    return err;
}

static enum fc_err read_identity(const struct fc_json_view *json, struct fc_identities *identities,
                                 struct fc_error *error)
{
    static const char *const known[] = {"participant", "numbers", "domains", "dids", nullptr};
    static const char *const examples[] = {"vat:FR12345678901", "example.eu", "did:web:example.eu"};
    struct fc_member_identity *out = &identities->items[identities->count];
    const struct fc_span id = fc_span(out->participant.b, sizeof out->participant.b);
    const unsigned number = identities->count + 1;
    *out = (struct fc_member_identity){};
    enum fc_err err = fc_trust_item_check(json, known, "identity", number, error);
    if (err != FC_OK)
        return err;
    if (!fc_trust_item_participant(json, &out->participant))
        return fc_error_set(error, FC_E_FORMAT,
                            "identity %u needs a \"participant\" of 64 lower-case digits", number);
    if (fc_hash_map_get(&identities->by_participant, id))
        return fc_error_set(error, FC_E_FORMAT, "identity %u is listed twice", number);
    for (enum fc_identity_kind kind = FC_IDENTITY_NUMBER; kind <= FC_IDENTITY_DID; kind++) {
        const char *name = fc_identity_kind_name(kind);
        err = read_values(fc_json_view_get(json, name), kind, identities);
        if (err != FC_OK)
            return fc_error_set(error, err, "identity %u may have %d \"%s\", written like %s",
                                number, FC_IDENTITY_VALUES_MAX, name, examples[kind]);
    }
    err = fc_hash_map_add(&identities->by_participant, id, &identities->count,
                          sizeof identities->count);
    identities->count++;
    return err;
}

enum fc_err fc_identities_parse(struct fc_span data, struct fc_identities *out,
                                struct fc_error *error)
{
    static const char *const members[] = {"version", FC_IDENTITIES_SECTION, nullptr};
    const struct fc_json_view *root = nullptr;
    *out = (struct fc_identities){.state = FC_ISSUERS_MALFORMED};
    enum fc_err err =
        fc_trust_section_parse(&out->arena, data, members, FC_IDENTITIES_MAX, &root, error);
    if (err != FC_OK)
        return err;
    const struct fc_json_view *list = fc_json_view_get(root, FC_IDENTITIES_SECTION);
    out->items = fc_arena_alloc(&out->arena, (list->count + 1) * sizeof *out->items);
    err = out->items ? FC_OK : FC_E_NOMEM;
    for (const struct fc_json_view *item = list->first; item && err == FC_OK; item = item->next)
        err = read_identity(item, out, error);
    if (err == FC_OK)
        out->state = FC_ISSUERS_READY;
    else
        out->count = 0;
    return err;
}

/* -- the section in force ---------------------------------------------------------------------- */

static void narrow_values(struct fc_identities *identities, const struct fc_identities *later,
                          const struct fc_hash *participant,
                          const struct fc_identity_values *values)
{
    for (uint32_t i = 0; i < values->count; i++) {
        const struct fc_span value = fc_span_str(values->items[i]);
        const struct fc_hash *later_owner = fc_identities_owner(later, value);
        uint32_t *owner = fc_hash_map_get(&identities->by_value, value);
        if (owner && !(later_owner && fc_hash_eq(later_owner, participant)))
            *owner = nobody;
    }
}

static enum fc_err take_version(void *ctx, const struct fc_trust_version *version)
{
    struct fc_identities *identities = ctx, read = {.state = version->state};
    const enum fc_err err =
        read.state == FC_ISSUERS_READY ? fc_identities_parse(version->data, &read, nullptr) : FC_OK;
    if (!version->is_later) {
        *identities = read;
        return err == FC_E_NOMEM ? err : FC_OK;
    }
    for (uint32_t i = 0; i < identities->count; i++)
        for (int kind = 0; kind < FC_IDENTITY_KINDS; kind++)
            narrow_values(identities, &read, &identities->items[i].participant,
                          &identities->items[i].values[kind]);
    if (read.state != FC_ISSUERS_READY)
        identities->state = read.state;
    fc_identities_finish(&read);
    return err == FC_E_NOMEM ? err : FC_OK;
}

enum fc_err fc_identities_refresh(struct fc_replica *replica, struct fc_identities *identities)
{
    const struct fc_hash stamp = fc_trust_section_stamp(replica, FC_IDENTITIES_SECTION);
    if (fc_hash_eq(&stamp, &identities->stamp) && identities->state != FC_ISSUERS_UNAVAILABLE)
        return FC_OK;
    fc_identities_finish(identities);
    const enum fc_err err =
        fc_trust_section_each(replica, FC_IDENTITIES_SECTION, take_version, identities);
    if (err == FC_OK)
        identities->stamp = stamp;
    else
        fc_identities_finish(identities);
    return err;
}
