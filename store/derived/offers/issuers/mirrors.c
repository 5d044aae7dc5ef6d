#include "store/derived/offers/issuers/mirrors.h"

#include "store/util/append.h"

void fc_mirrors_finish(struct fc_mirrors *mirrors)
{
    fc_arena_finish(&mirrors->arena);
    *mirrors = (struct fc_mirrors){};
}

const struct fc_mirror *fc_mirrors_find(const struct fc_mirrors *mirrors,
                                        const struct fc_hash *participant, const char *list_key)
{
    for (uint32_t i = 0; i < mirrors->count; i++)
        if (fc_hash_eq(&mirrors->items[i].issuer.participant, participant) &&
            strcmp(mirrors->items[i].list_key, list_key) == 0)
            return &mirrors->items[i];
    return nullptr;
}

void fc_mirror_write(const struct fc_mirror *mirror, struct fc_buf *out)
{
    fc_buf_format(out, "{\"participant\":\"%s\",\"name\":", mirror->issuer.id);
    fc_json_put_span(out, fc_span_str(mirror->issuer.name));
    fc_buf_text(out, ",\"url\":");
    fc_json_put_span(out, fc_span_str(mirror->url));
    fc_trust_item_write_texts(out, "schemes", mirror->issuer.schemes, mirror->issuer.scheme_count);
    fc_buf_format(out, ",\"max_age_days\":%u}", mirror->max_age_days);
}

void fc_mirrors_write(const struct fc_mirrors *mirrors, struct fc_buf *out)
{
    fc_buf_format(out, "{\"version\":%d,\"" FC_MIRRORS_SECTION "\":[", FC_TRUST_SECTION_VERSION);
    for (uint32_t i = 0; i < mirrors->count; i++) {
        fc_buf_text(out, i > 0 ? ",\n" : "\n");
        fc_mirror_write(&mirrors->items[i], out);
    }
    fc_buf_text(out, "\n]}\n");
}

/* Returns what the mirror lacks, or NULL. */
static const char *read_members(const struct fc_json_view *json, struct fc_mirror *out)
{
    const struct fc_json_view *days = fc_json_view_get(json, "max_age_days");
    struct fc_issuer *issuer = &out->issuer;
    issuer->is_participant = true;
    issuer->id = fc_trust_item_participant(json, &issuer->participant);
    issuer->name = fc_trust_item_text(json, "name", FC_ISSUER_NAME_BYTES_MAX);
    out->url = fc_trust_item_text(json, "url", FC_MIRROR_URL_BYTES_MAX);
    if (!issuer->id)
        return "a \"participant\" of 64 lower-case digits";
    if (!issuer->name)
        return "a \"name\" of at most 200 bytes";
    if (!out->url || !fc_url_is_web(fc_span_str(out->url)))
        return "a web address of at most 2,000 bytes as its \"url\"";
    if (!fc_issuer_read_schemes(json, issuer))
        return "1 to 64 \"schemes\"";
    if (!days || days->kind != FC_JSON_INT || fc_json_view_real(days) < 1 ||
        fc_json_view_real(days) > FC_LIST_MAX_AGE_DAYS_MAX)
        return "\"max_age_days\" from 1 to 366";
    out->max_age_days = (uint32_t)fc_json_view_real(days);
    (void)fc_list_key(out->url, out->list_key);
    return nullptr;
}

static enum fc_err read_mirror(const struct fc_json_view *json, struct fc_mirrors *mirrors,
                               struct fc_error *error)
{
    static const char *const known[] = {"participant", "name",         "url",
                                        "schemes",     "max_age_days", nullptr};
    struct fc_mirror *out = &mirrors->items[mirrors->count];
    const unsigned number = mirrors->count + 1;
    *out = (struct fc_mirror){};
    const enum fc_err err = fc_trust_item_check(json, known, "mirror", number, error);
    if (err != FC_OK)
        return err;
    const char *lacking = read_members(json, out);
    if (lacking)
        return fc_error_set(error, FC_E_FORMAT, "mirror %u needs %s", number, lacking);
    if (fc_mirrors_find(mirrors, &out->issuer.participant, out->list_key))
        return fc_error_set(error, FC_E_FORMAT, "mirror %u is listed twice", number);
    mirrors->count++;
    return FC_OK;
}

enum fc_err fc_mirrors_parse(struct fc_span data, struct fc_mirrors *out, struct fc_error *error)
{
    static const char *const members[] = {"version", FC_MIRRORS_SECTION, nullptr};
    const struct fc_json_view *root = nullptr;
    *out = (struct fc_mirrors){.state = FC_ISSUERS_MALFORMED};
    enum fc_err err =
        fc_trust_section_parse(&out->arena, data, members, FC_MIRRORS_MAX, &root, error);
    if (err != FC_OK)
        return err;
    const struct fc_json_view *list = fc_json_view_get(root, FC_MIRRORS_SECTION);
    out->items = fc_arena_alloc(&out->arena, (list->count + 1) * sizeof *out->items);
    err = out->items ? FC_OK : FC_E_NOMEM;
    for (const struct fc_json_view *item = list->first; item && err == FC_OK; item = item->next)
        err = read_mirror(item, out, error);
    if (err == FC_OK)
        out->state = FC_ISSUERS_READY;
    else
        out->count = 0;
    return err;
}

static void narrow_mirrors(struct fc_mirrors *mirrors, const struct fc_mirrors *later)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < mirrors->count; i++) {
        struct fc_mirror *mirror = &mirrors->items[i];
        const struct fc_mirror *other =
            fc_mirrors_find(later, &mirror->issuer.participant, mirror->list_key);
        if (!other || !fc_issuer_narrow(&mirror->issuer, &other->issuer))
            continue;
        if (other->max_age_days < mirror->max_age_days)
            mirror->max_age_days = other->max_age_days;
        mirrors->items[kept++] = *mirror;
    }
    mirrors->count = kept;
    if (later->state != FC_ISSUERS_READY)
        mirrors->state = later->state;
}

static enum fc_err take_version(void *ctx, const struct fc_trust_version *version)
{
    struct fc_mirrors *mirrors = ctx, read = {.state = version->state};
    const enum fc_err err =
        read.state == FC_ISSUERS_READY ? fc_mirrors_parse(version->data, &read, nullptr) : FC_OK;
    if (version->is_later) {
        narrow_mirrors(mirrors, &read);
        fc_mirrors_finish(&read);
    } else {
        *mirrors = read;
    }
    return err == FC_E_NOMEM ? err : FC_OK;
}

enum fc_err fc_mirrors_in_force(struct fc_replica *replica, struct fc_mirrors *out)
{
    *out = (struct fc_mirrors){};
    return fc_trust_section_each(replica, FC_MIRRORS_SECTION, take_version, out);
}
