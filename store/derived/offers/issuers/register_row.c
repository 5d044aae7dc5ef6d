#include "store/derived/offers/issuers/register_row.h"

#include "store/model/codes/schemes.h"
#include "store/util/append.h"
#include "store/util/date.h"
#include "store/util/json/view_load.h"
#include "store/util/text/words.h"

#define ACTIVE   "CertificationActive"
#define INACTIVE "CertificationInactive"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

struct fc_hash fc_register_title_digest(const char *title)
{
    char folded[FC_REGISTER_TEXT_BYTES_MAX];
    if (!title || !title[0])
        return (struct fc_hash){{0}};
    return fc_sha256(fc_span(folded, fc_fold(fc_span_str(title), folded, sizeof folded)));
}

static bool differs(const struct fc_hash *listed, const struct fc_hash *now)
{
    return !fc_hash_is_zero(listed) && !fc_hash_is_zero(now) && !fc_hash_eq(listed, now);
}

bool fc_register_offer_was_edited(const struct fc_register_offer *listed,
                                  const struct fc_register_offer *now)
{
    return differs(&listed->sha256, &now->sha256) ||
           differs(&listed->linked_sha256, &now->linked_sha256);
}

const char *fc_register_row_media_type(const struct fc_register_row *row)
{
    return row->list || fc_hash_is_zero(&row->holder) ? FC_REGISTER_V2_MEDIA_TYPE
                                                      : FC_REGISTER_MEDIA_TYPE;
}

static void write_member(struct fc_buf *out, const char *name, const char *text)
{
    if (!text)
        return;
    fc_buf_format(out, ",\"%s\":", name);
    fc_json_put_span(out, fc_span_str(text));
}

static void write_hash(struct fc_buf *out, const char *name, const struct fc_hash *hash)
{
    write_member(out, name, fc_hash_is_zero(hash) ? nullptr : fc_hex_of(hash));
}

static void write_name(const struct fc_register_row *row, struct fc_buf *out)
{
    struct fc_buf name = {};
    const char *subject = row->service ? row->service : row->holder_name;
    fc_buf_format(&name, "%s%s%s", row->scheme->name, subject ? ": " : "", subject ? subject : "");
    fc_buf_text(out, ",\"name\":");
    fc_json_put_span(out, fc_buf_span(&name));
    out->failed |= name.failed;
    fc_buf_finish(&name);
}

void fc_register_row_write(const struct fc_register_row *row, struct fc_buf *out)
{
    fc_buf_text(out, "{\"@context\":\"https://schema.org/\",\"@type\":\"Certification\"");
    write_member(out, "@id", row->key);
    write_name(row, out);
    write_member(out, "category", row->scheme->code);
    write_member(out, "alternateName", row->service);
    write_member(out, "description", row->scope);
    write_member(out, "certificationIdentification", row->number);
    write_member(out, "url", row->url);
    write_member(out, "validFrom", row->valid_from);
    write_member(out, "expires", row->valid_until);
    write_member(out, "certificationStatus", row->withdrawn ? INACTIVE : ACTIVE);
    if (row->absent || row->manual)
        write_member(out, "statusReason", row->absent ? "absent" : "manual");
    write_member(out, "isBasedOn", row->list);

    fc_buf_text(out, ",\"about\":{\"@type\":\"Organization\"");
    write_hash(out, "identifier", &row->holder);
    write_member(out, "name", row->holder_name);
    write_member(out, "url", row->website);
    if (row->company_numbers.count > 0)
        fc_trust_item_write_texts(out, "companyNumbers", row->company_numbers.items,
                                  row->company_numbers.count);
    for (uint32_t i = 0; i < row->offer_count; i++) {
        const struct fc_register_offer *offer = &row->offers[i];
        fc_buf_text(out, i > 0 ? ",{\"@id\":" : ",\"makesOffer\":[{\"@id\":");
        fc_json_put_span(out, fc_span_str(offer->key));
        write_hash(out, "titleSha256", &offer->title_sha256);
        write_hash(out, "sha256", &offer->sha256);
        write_hash(out, "linkedSha256", &offer->linked_sha256);
        fc_buf_text(out, i + 1 < row->offer_count ? "}" : "}]");
    }
    fc_buf_text(out, "}}\n");
}

/* Reads an optional text. Returns false if the member exists, but is not a text or is too long. */
static bool read_text(const struct fc_json_view *object, const char *name, const char **out)
{
    const struct fc_json_view *value = fc_json_view_get(object, name);
    *out = fc_json_view_text(value);
    return !value || (*out && value->text.len <= FC_REGISTER_TEXT_BYTES_MAX);
}

static bool read_day(const struct fc_json_view *object, const char *name, const char **out)
{
    struct fc_date date;
    if (!read_text(object, name, out))
        return false;
    return !*out || (fc_date_parse(fc_span_str(*out), FC_DATE_RFC3339, &date) &&
                     date.precision == FC_DATE_DAY && fc_date_ms(&date) >= 0);
}

static bool read_hash(const struct fc_json_view *object, const char *name, struct fc_hash *out)
{
    const char *digits = fc_json_view_text(fc_json_view_get(object, name));
    return digits && fc_unhex(digits, out->b, sizeof out->b) == FC_OK;
}

static enum fc_err read_offers(const struct fc_json_view *list, struct fc_arena *arena,
                               struct fc_register_row *out)
{
    if (!list)
        return FC_OK;
    if (!fc_json_view_is_array(list) || list->count == 0 || list->count > FC_REGISTER_OFFERS_MAX)
        return FC_E_FORMAT;
    struct fc_register_offer *offers = fc_arena_alloc(arena, list->count * sizeof *offers);
    if (!offers)
        return FC_E_NOMEM;
    out->offers = offers;
    for (const struct fc_json_view *item = list->first; item; item = item->next) {
        struct fc_register_offer *offer = &offers[out->offer_count++];
        if (!read_text(item, "@id", &offer->key) || !offer->key)
            return FC_E_FORMAT;
        if (!read_hash(item, "titleSha256", &offer->title_sha256))
            offer->title_sha256 = (struct fc_hash){{0}};
        if (!read_hash(item, "sha256", &offer->sha256))
            offer->sha256 = (struct fc_hash){{0}};
        if (!read_hash(item, "linkedSha256", &offer->linked_sha256))
            offer->linked_sha256 = (struct fc_hash){{0}};
    }
    return FC_OK;
}

/* Releases 0.6 and 0.7 stored some levels in a member of their own. An unknown one counts as none.
 */
static const struct fc_code *read_scheme(const struct fc_json_view *root)
{
    const char *code = fc_json_view_text(fc_json_view_get(root, "category"));
    const char *level = fc_json_view_text(fc_json_view_get(root, "level"));
    const struct fc_code *scheme =
        code ? fc_code_find(FC_CODES_SCHEME, fc_span_str(code)) : nullptr;
    const struct fc_code *with_level =
        scheme && level ? fc_scheme_with_level(scheme, level) : nullptr;
    return with_level ? with_level : scheme;
}

static bool read_numbers(const struct fc_json_view *list, struct fc_identity_values *out)
{
    if (!list)
        return true;
    if (!fc_json_view_is_array(list) || list->count > FC_IDENTITY_VALUES_MAX)
        return false;
    for (const struct fc_json_view *item = list->first; item; item = item->next) {
        char number[FC_IDENTITY_VALUE_BYTES];
        const char *text = fc_json_view_text(item);
        if (!text || !fc_identity_normalise(FC_IDENTITY_NUMBER, item->text, number) ||
            strcmp(text, number) != 0)
            return false;
        out->items[out->count++] = text;
    }
    return true;
}

/* In a row of the first format only the id counts, so the other members cannot spoil it. */
static bool read_holder(const struct fc_json_view *root, bool is_v2, struct fc_register_row *out)
{
    const struct fc_json_view *holder = fc_json_view_get(root, "about");
    const bool has_website = read_text(holder, "url", &out->website);
    const bool has_numbers =
        read_numbers(fc_json_view_get(holder, "companyNumbers"), &out->company_numbers);
    if (is_v2 && !(has_website && has_numbers && read_text(root, "isBasedOn", &out->list)))
        return false;
    if (is_v2 && !fc_json_view_get(holder, "identifier"))
        return out->website || out->company_numbers.count > 0;
    return read_hash(holder, "identifier", &out->holder);
}

static bool read_fields(const struct fc_json_view *root, struct fc_register_row *out)
{
    const struct fc_json_view *holder = fc_json_view_get(root, "about");
    const struct fc_json_view *status = fc_json_view_get(root, "certificationStatus");
    out->scheme = read_scheme(root);
    out->withdrawn = !fc_json_view_is(status, ACTIVE);
    const struct fc_json_view *reason = fc_json_view_get(root, "statusReason");
    out->absent = out->withdrawn && fc_json_view_is(reason, "absent");
    out->manual = out->withdrawn && fc_json_view_is(reason, "manual");
    return out->scheme && fc_json_view_is(fc_json_view_get(root, "@type"), "Certification") &&
           read_text(root, "@id", &out->key) && out->key &&
           read_text(holder, "name", &out->holder_name) &&
           read_text(root, "alternateName", &out->service) &&
           read_text(root, "description", &out->scope) &&
           read_text(root, "certificationIdentification", &out->number) &&
           read_text(root, "url", &out->url) && read_day(root, "validFrom", &out->valid_from) &&
           read_day(root, "expires", &out->valid_until);
}

enum fc_err fc_register_row_read(const struct fc_entry *entry, struct fc_span document,
                                 struct fc_arena *arena, struct fc_register_row *out)
{
    const struct fc_json_view *root = nullptr;
    *out = (struct fc_register_row){};
    const enum fc_err err = fc_json_view_load(arena, document, true, &root, nullptr);
    if (err == FC_E_NOMEM)
        return err;
    const bool is_v2 = fc_span_eq(entry->media_type, fc_span_str(FC_REGISTER_V2_MEDIA_TYPE));
    if (err != FC_OK || !read_fields(root, out) || !read_holder(root, is_v2, out) ||
        !fc_span_eq(entry->key, fc_span_str(out->key)))
        return FC_E_FORMAT;
    return read_offers(fc_json_view_get(fc_json_view_get(root, "about"), "makesOffer"), arena, out);
}

void fc_register_row_period(const struct fc_register_row *row, uint64_t *from_ms,
                            uint64_t *until_ms)
{
    *from_ms = *until_ms = 0;
    if (row->valid_from)
        (void)fc_time_read(row->valid_from, from_ms);
    if (row->valid_until && fc_time_read(row->valid_until, until_ms))
        *until_ms += DAY_MS;
}
