#include "node/http/ckan/category.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/http/ckan/id.h"
#include "store/util/ascii.h"
#include "store/util/text/theme.h"
#include "store/util/text/words.h"

/* Makes a slug from a title: its words, in lower case and without accents, joined by hyphens. Words
 * that are still not ASCII, or that do not fit, are dropped.
 *
 * Eight hexadecimal digits of `id` are appended if `add_suffix` is set, if a word was dropped, or
 * if the slug would be too short. For example, "Open Data" becomes "open-data" or
 * "open-data-1a2b3c4d". */
static void make_slug(struct fc_span title, struct fc_ckan_id id, bool add_suffix,
                      char out[FC_CKAN_NAME_BYTES])
{
    enum { WORDS_BYTES = FC_CKAN_NAME_BYTES - 11 }; /* leaves space for the suffix */
    struct fc_word_reader reader = fc_word_reader(title);
    struct fc_word word;
    size_t len = 0;
    while (fc_word_next(&reader, &word)) {
        bool fits = len + word.len < WORDS_BYTES;
        for (size_t i = 0; fits && i < word.len; i++)
            fits = fc_ascii_letter((uint8_t)word.text[i]) || fc_ascii_digit((uint8_t)word.text[i]);
        if (fits) {
            memcpy(out + len, word.text, word.len);
            len += word.len;
            out[len++] = '-';
        } else {
            add_suffix = true;
        }
    }
    /* `len` includes a trailing hyphen, so this also catches a slug of fewer than two
     * characters. */
    if (add_suffix || len < 3)
        (void)snprintf(out + len, FC_CKAN_NAME_BYTES - len, "%08" PRIx64, id.high >> 32);
    else
        out[len - 1] = '\0';
}

void fc_ckan_organization(const struct fc_ledger *ledger, const struct fc_hash *participant,
                          struct fc_ckan_organization *out)
{
    struct fc_participant member;
    const struct fc_span empty = fc_span_str("");
    const struct fc_ckan_id id = fc_ckan_id(participant, empty);
    *out = (struct fc_ckan_organization){*participant, "", "", empty, empty, empty};
    if (fc_ledger_participant(ledger, participant, &member) == FC_OK) {
        out->title = member.certificate->certificate.name;
        out->country = member.certificate->certificate.country;
        out->url = member.certificate->certificate.url;
    }
    fc_ckan_id_text(id, out->id);
    /* Two participants may have the same title, so the slug always gets a suffix. */
    make_slug(out->title, id, true, out->name);
}

/* In CKAN, an organisation is a kind of group. */
static void write_group_members(struct fc_json *json, const char *id, const char *name,
                                struct fc_span title, bool organization)
{
    fc_json_text(json, "id", id);
    fc_json_text(json, "name", name);
    fc_json_span(json, "title", title);
    fc_json_span(json, "display_name", title);
    fc_json_text(json, "description", "");
    fc_json_text(json, "image_url", "");
    fc_json_text(json, "image_display_url", "");
    fc_json_text(json, "type", organization ? "organization" : "group");
    fc_json_bool(json, "is_organization", organization);
    fc_json_text(json, "state", "active");
    fc_json_text(json, "approval_status", "approved");
}

void fc_ckan_organization_write(struct fc_json *json,
                                const struct fc_ckan_organization *organization)
{
    write_group_members(json, organization->id, organization->name, organization->title, true);
}

void fc_ckan_group_write(struct fc_json *json, const char *name, const char *title)
{
    char id[FC_CKAN_ID_BYTES];
    write_group_members(json, fc_ckan_id_text(fc_ckan_id(nullptr, fc_span_str(name)), id), name,
                        fc_span_str(title), false);
}

enum fc_ckan_facet fc_ckan_facet_find(const char *field)
{
    static const char *const names[FC_CKAN_FACETS + 1] = {"organization", "tags",       "groups",
                                                          "res_format",   "license_id", nullptr};
    const int at = fc_span_index(fc_span_str(field), names);
    return at < 0 ? FC_CKAN_FACETS : (enum fc_ckan_facet)at;
}

const char *fc_ckan_group_name(const char *theme, char name[FC_CKAN_NAME_BYTES])
{
    const char *english = fc_theme_english(fc_span_str(theme));
    const char *title = english ? english : theme;
    /* A slug keeps only lower-case letters, digits and word breaks. So a theme with other
     * characters needs a suffix to be unique, unless it is a known one with an English name. */
    bool plain = english || theme[strspn(theme, "abcdefghijklmnopqrstuvwxyz0123456789 ")] == '\0';
    make_slug(fc_span_str(title), fc_ckan_id(nullptr, fc_span_str(title)), !plain, name);
    return title;
}

void fc_ckan_tag_write(struct fc_json *json, const char *name)
{
    char id[FC_CKAN_ID_BYTES];
    fc_json_text(json, "id", fc_ckan_id_text(fc_ckan_id(nullptr, fc_span_str(name)), id));
    fc_json_text(json, "name", name);
    fc_json_text(json, "display_name", name);
    fc_json_text(json, "state", "active");
    fc_json_null(json, "vocabulary_id");
}
