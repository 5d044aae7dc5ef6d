/* Fills in the summary: the flat members of struct fc_document, such as `name` and `license`. Where
 * the description has several values or languages, the summary picks one, and cuts it to a maximum
 * length. Its `labels` are the names of the offer's certifications. */
#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/text.h"

char *fc_summary_truncate(struct fc_describer *describer, const char *text, size_t bytes_max)
{
    size_t len = text ? strnlen(text, bytes_max + 1) : 0;
    if (len > bytes_max)
        return fc_desc_copy(describer, text, fc_utf8_fit(fc_span(text, len), bytes_max));
    /* NOLINTNEXTLINE(performance-no-int-to-ptr): the summary shares the description's strings */
    return (char *)(uintptr_t)text;
}

static char *field_text(struct fc_describer *describer, const char *text)
{
    return fc_summary_truncate(describer, text, FC_SUMMARY_FIELD_BYTES_MAX);
}

static const char *text_in_own_language(const struct fc_describer *describer,
                                        struct fc_desc_texts texts)
{
    const struct fc_desc_text *text = fc_desc_text_for(texts, nullptr, describer->result->language);
    return text ? text->text : nullptr;
}

const char *fc_summary_label(const struct fc_describer *describer,
                             const struct fc_desc_value *value)
{
    const struct fc_desc_text *label =
        fc_desc_text_for(value->labels, "en", describer->result->language);
    if (label)
        return label->text;
    return value->iri ? value->iri : value->code->code;
}

static void add_list_item(struct fc_describer *describer, struct fc_desc_list *list,
                          const char *text)
{
    bool is_iri = text && fc_iri_ok(text);
    fc_desc_add_string(
        describer, list,
        fc_summary_truncate(describer, text,
                            is_iri ? FC_SUMMARY_FIELD_BYTES_MAX : FC_SUMMARY_WORD_BYTES_MAX));
}

static char **finish_list(struct fc_describer *describer, struct fc_desc_list *list,
                          uint32_t *count)
{
    *count = fc_desc_dedup_strings(describer, list).count;
    return (char **)list->items;
}

static void fill_lists(struct fc_describer *describer, struct fc_document *out)
{
    const struct fc_description *about = describer->result;
    struct fc_desc_list themes = {};
    struct fc_desc_list labels = {};
    for (uint32_t i = 0; i < about->themes.count; i++)
        add_list_item(describer, &themes, fc_summary_label(describer, &about->themes.items[i]));
    for (uint32_t i = 0; i < about->hvd_categories.count; i++)
        add_list_item(describer, &themes,
                      fc_summary_label(describer, &about->hvd_categories.items[i]));
    for (uint32_t i = 0; i < about->certifications.count; i++)
        add_list_item(describer, &labels,
                      fc_summary_label(describer, &about->certifications.items[i]));
    out->themes = finish_list(describer, &themes, &out->theme_count);
    out->labels = finish_list(describer, &labels, &out->label_count);
}

/* The subject's own licences, else all those of its distributions, separated by commas. */
static const char *license_of(struct fc_describer *describer)
{
    const struct fc_description *about = describer->result;
    struct fc_desc_values licenses =
        about->own_licenses.count > 0 ? about->own_licenses : about->licenses;
    struct fc_desc_list names = {};
    for (uint32_t i = 0; i < licenses.count; i++) {
        const struct fc_desc_value *license = &licenses.items[i];
        fc_desc_add_string(describer, &names,
                           license->iri ? license->iri : fc_summary_label(describer, license));
    }
    return fc_desc_join(describer, fc_desc_dedup_strings(describer, &names), ", ");
}

/* A callback for fc_desc_search. Appends to the list at `ctx` the addresses of the first of these
 * properties that gives any. Returns true, which ends the search, if it found one. */
static bool find_address(struct fc_describer *describer, struct fc_desc_node *node, void *ctx)
{
    struct fc_desc_list *list = ctx;
    const enum fc_property *property =
        FC_PROPS(FC_PROP_ENDPOINT, FC_PROP_API_DESCRIPTION, FC_PROP_ACCESS_URL,
                 FC_PROP_DOWNLOAD_URL, FC_PROP_LANDING_PAGE);
    if (node != describer->subject &&
        fc_desc_lifecycle(describer, node)) /* a file that is no longer current */
        return false;
    for (; *property && list->count == 0; property++) {
        const bool web_only = *property == FC_PROP_API_DESCRIPTION;
        fc_desc_add_addresses(describer, list, node, FC_PROPS(*property), web_only);
    }
    return list->count > 0;
}

/* Any address at which the offer can be reached. */
static const char *endpoint_of(struct fc_describer *describer)
{
    struct fc_desc_list list = {};
    const struct fc_desc_search search = {.via = FC_PROPS(FC_PROP_SERVICE, FC_PROP_DISTRIBUTION),
                                          .read = find_address,
                                          .ctx = &list,
                                          .hops = 2};
    fc_desc_search(describer, describer->subject, &search);
    return list.count > 0 ? *(const char **)list.items : nullptr;
}

/* Returns the node's IRI, unless that is a data: URL with an enveloped credential. */
static const char *iri_of(struct fc_describer *describer, struct fc_desc_node *node)
{
    const char *iri = fc_desc_iri(describer, &(struct fc_desc_object){.node = node});
    return iri && fc_jwt_in_data_url(iri).len == 0 ? iri : nullptr;
}

/* Lists the distinct IRIs of the document's subjects, except those that are too long to be a
 * key. */
static void fill_subjects(struct fc_describer *describer, struct fc_document *out)
{
    for (uint32_t i = 0;
         i < describer->statements->subject_count && out->subject_count < FC_DOCUMENT_SUBJECTS_MAX;
         i++) {
        const char *iri =
            iri_of(describer, &describer->nodes[describer->statements->subjects[i].node->number]);
        bool skip = !iri || strlen(iri) > FC_KEY_BYTES_MAX;
        for (uint32_t k = 0; !skip && k < out->subject_count; k++)
            skip = strcmp(out->subjects[k], iri) == 0;
        if (!skip)
            out->subjects[out->subject_count++] = field_text(describer, iri);
    }
}

/* Names the family of formats that the document belongs to. "tagus" and "loire" are the older and
 * the newer release of Gaia-X. A credential counts as Tagus if it uses version 1 of the W3C's
 * model, and otherwise as Loire. Other documents are told by their class and namespaces. */
static const char *format_of(const struct fc_describer *describer)
{
#define IS_DCAT(id, kind, rank, dcat) dcat,
    static const bool is_dcat[] = {FC_CLASS_TABLE(IS_DCAT)};
#undef IS_DCAT
    const struct fc_statements *statements = describer->statements;
    if (statements->is_did_document)
        return "did";
    if (!describer->subject)
        return "json";
    if (describer->credential)
        return fc_desc_uses_context(statements, "2018/credentials/v1") ? "tagus" : "loire";
    if (is_dcat[describer->class] || fc_desc_uses_context(statements, "ns/dcat#") ||
        fc_desc_uses_context(statements, "w3id.org/dspace")) {
        return "dcat";
    }
    if (fc_desc_uses_context(statements, "trustframework#") ||
        fc_desc_uses_context(statements, "registry.gaia-x.eu")) {
        return "tagus";
    }
    bool is_gaia_x = fc_desc_uses_context(statements, "w3id.org/gaia-x");
    for (uint32_t i = 0; i < describer->subject->source->type_count; i++) {
        const char *iri = describer->subject->source->types[i].iri;
        is_gaia_x = is_gaia_x || (iri && strstr(iri, "w3id.org/gaia-x"));
    }
    return is_gaia_x ? "loire" : "json";
}

/* Returns the parsed `date`. If that is NULL, returns the first of the properties as it is written,
 * from the credential or else the subject. */
static char *validity_of(struct fc_describer *describer, const char *date,
                         const enum fc_property *properties)
{
    for (; !date && *properties; properties++) {
        date = fc_desc_first_scalar(describer, describer->credential, *properties);
        if (!date)
            date = fc_desc_first_scalar(describer, describer->subject, *properties);
    }
    return field_text(describer, date);
}

void fc_summary_fill_indexed(struct fc_describer *describer, struct fc_document *out)
{
    const struct fc_description *about = describer->result;
    const char *country = about->country ? about->country : about->provider.country;
    out->kind = field_text(describer, about->kind);
    out->format = field_text(describer, format_of(describer));
    if (!describer->subject)
        return;
    out->subject =
        fc_summary_truncate(describer, iri_of(describer, describer->subject), FC_CONTENT_BYTES_MAX);
    out->name = field_text(describer, text_in_own_language(describer, about->titles));
    out->language = field_text(describer, about->language);
    out->issuer = field_text(
        describer, fc_desc_first_scalar(describer, describer->credential, FC_PROP_ISSUER));
    out->provider = field_text(describer, about->provider.iri);
    out->provider_name =
        field_text(describer, text_in_own_language(describer, about->provider.names));
    out->country = field_text(describer, country ? country : about->publisher.country);
    out->valid_from =
        validity_of(describer, about->valid_from, FC_PROPS(FC_PROP_VALID_FROM, FC_PROP_ISSUED));
    out->valid_until = validity_of(describer, about->valid_until, FC_PROPS(FC_PROP_VALID_UNTIL));
    out->endpoint = field_text(describer, endpoint_of(describer));
    fill_lists(describer, out);
}

void fc_summary_fill_rest(struct fc_describer *describer, struct fc_document *out)
{
    const struct fc_description *about = describer->result;
    struct fc_desc_list keywords = {};
    out->media_type = field_text(describer, describer->statements->media_type);
    out->proof = describer->statements->proof;
    fill_subjects(describer, out);
    if (!describer->subject)
        return;
    out->description =
        fc_summary_truncate(describer, text_in_own_language(describer, about->descriptions),
                            FC_SUMMARY_DESCRIPTION_BYTES_MAX);
    out->terms = field_text(describer, about->terms.count > 0 ? about->terms.items[0] : nullptr);
    out->license = field_text(describer, license_of(describer));
    for (uint32_t i = 0; i < about->keywords.count; i++)
        add_list_item(describer, &keywords, about->keywords.items[i].text);
    out->keywords = finish_list(describer, &keywords, &out->keyword_count);
}
