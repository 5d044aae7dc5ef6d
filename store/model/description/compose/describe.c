/* Builds an entry's description (description.h) from its RDF statements. fc_describe runs all the
 * steps; those for titles, keywords, coded values and the language are in this file.
 *
 * The main subject is the RDF node that the entry is about. An object is a value of one of a node's
 * properties. Reading an object's text sets its `is_used`, by which later steps see what is left
 * over. */

#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

/* Adds "water, rivers" as two keywords. */
static void split_keywords(struct fc_describer *describer, struct fc_desc_list *keywords,
                           struct fc_desc_object *object)
{
    const char *text = fc_desc_text(describer, object);
    while (text && *text) {
        size_t len = strcspn(text, ",");
        struct fc_span word = fc_ascii_trim(fc_span(text, len));
        struct fc_desc_text keyword = {fc_desc_copy(describer, (const char *)word.data, word.len),
                                       object->language};
        if (keyword.text && word.len > 0)
            fc_desc_append(describer, keywords, &keyword, sizeof keyword);
        text += len;
        if (*text == ',')
            text++;
    }
}

/* Adds the main subject's keywords. A keyword that is a node contributes its labels.
 * FC_PROP_KEYWORD_LIST is split at commas, but only if it has a single value. */
static void add_keywords(struct fc_describer *describer, struct fc_desc_list *keywords,
                         enum fc_property property)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, describer->subject, property);
    for (uint32_t i = 0; i < objects.count; i++) {
        struct fc_desc_object *object = &objects.items[i];
        struct fc_desc_value value;
        if (object->node && fc_desc_value(describer, object, FC_DESC_NO_CODES, &value))
            for (uint32_t k = 0; k < value.labels.count && fc_desc_spend_budget(describer); k++)
                fc_desc_append(describer, keywords, &value.labels.items[k],
                               sizeof(struct fc_desc_text));
        else if (property == FC_PROP_KEYWORD_LIST && objects.count == 1)
            split_keywords(describer, keywords, object);
        else
            fc_desc_add_texts(describer, keywords, (struct fc_desc_objects){object, 1});
    }
}

/* Returns the main subject's titles. A legal name normally comes first, but on an offer it may
 * belong to a provider that shares the offer's id. So an offer prefers its title, and has none if
 * the legal name has already been used for the provider. */
static struct fc_desc_texts titles_of(struct fc_describer *describer)
{
    struct fc_desc_objects legal_names =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_LEGAL_NAME);
    struct fc_desc_list titles = {};
    if (legal_names.count > 0 && fc_document_is_offer(fc_span_str(describer->result->kind))) {
        fc_desc_add_texts(describer, &titles,
                          fc_desc_preferred_objects(describer, describer->subject, FC_PROP_TITLE));
        if (titles.count > 0 || legal_names.items[0].is_used)
            return fc_desc_dedup_texts(describer, &titles);
    }
    return fc_desc_names(describer, describer->subject);
}

/* Sets the titles, descriptions and keywords. Names that nothing has used become alternative
 * titles, so this must run after fc_describe_agents has taken the provider's. */
static void describe_texts(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    struct fc_desc_list names = {};
    struct fc_desc_list keywords = {};
    about->titles = titles_of(describer);
    about->titles =
        about->titles.count > 0 ? about->titles : fc_desc_names(describer, describer->credential);
    about->descriptions = fc_desc_descriptions(describer, describer->subject);
    if (about->descriptions.count == 0)
        about->descriptions = fc_desc_descriptions(describer, describer->credential);

    /* The titles come first, so that removing duplicates leaves the other names after them. */
    for (uint32_t i = 0; i < about->titles.count; i++)
        fc_desc_append(describer, &names, &about->titles.items[i], sizeof(struct fc_desc_text));
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_ALTERNATIVE_TITLE, FC_PROP_LEGAL_NAME, FC_PROP_TITLE, FC_PROP_LABEL);
         *property; property++) {
        struct fc_desc_objects objects =
            fc_desc_objects_of(describer, describer->subject, *property);
        for (uint32_t i = 0; i < objects.count; i++)
            if (!objects.items[i].is_used)
                fc_desc_add_texts(describer, &names,
                                  (struct fc_desc_objects){&objects.items[i], 1});
    }
    struct fc_desc_texts all = fc_desc_dedup_texts(describer, &names);
    if (all.count > about->titles.count) {
        about->alternative_titles = (struct fc_desc_texts){all.items + about->titles.count,
                                                           all.count - about->titles.count};
    }

    add_keywords(describer, &keywords, FC_PROP_KEYWORD);
    add_keywords(describer, &keywords, FC_PROP_KEYWORD_LIST);
    about->keywords = fc_desc_dedup_texts(describer, &keywords);
}

/* Returns the values of a property of the main subject as strings. Each is an expanded IRI, else a
 * text or id, else the URL that its node states. */
static struct fc_desc_strings read_scalars(struct fc_describer *describer,
                                           enum fc_property property)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, describer->subject, property);
    struct fc_desc_list list = {};
    for (uint32_t i = 0; i < objects.count; i++) {
        struct fc_desc_object *object = &objects.items[i];
        const char *text = object->node ? nullptr : fc_desc_iri(describer, object);
        if (!text)
            text = fc_desc_scalar(describer, object);
        fc_desc_add_string(describer, &list,
                           text ? text
                                : fc_desc_first_scalar(describer, object->node, FC_PROP_URL));
    }
    return fc_desc_dedup_strings(describer, &list);
}

/* A search callback that merges the node's statement about personal data into the flag at `ctx`.
 * The search looks at a node's resources only if the node itself does not say. Among them, yes
 * overrides no, and no overrides unknown, which is the order of the enum. */
static bool find_personal_data(struct fc_describer *describer, struct fc_desc_node *node, void *ctx)
{
    enum fc_desc_flag *result = ctx;
    enum fc_desc_flag flag =
        fc_desc_flag(fc_desc_first_scalar(describer, node, FC_PROP_PERSONAL_DATA));
    if (flag > *result)
        *result = flag;
    return flag != FC_DESC_UNKNOWN;
}

/* Returns the subject's values, else those of its distributions. Legislation is taken from both,
 * because an act that applies to a file also applies to the dataset. */
static struct fc_desc_values inherited_values(struct fc_describer *describer,
                                              enum fc_property property, int list)
{
    struct fc_desc_list values = {};
    fc_desc_add_values(describer, &values,
                       fc_desc_objects_of(describer, describer->subject, property), list);
    bool own_values_suffice = values.count > 0 && property != FC_PROP_LEGISLATION;
    for (uint32_t i = 0; !own_values_suffice && i < describer->result->distribution_count; i++) {
        const struct fc_stmt_node *node = describer->result->distributions[i].node;
        if (node)
            fc_desc_add_values(
                describer, &values,
                fc_desc_objects_of(describer, &describer->nodes[node->number], property), list);
    }
    return fc_desc_dedup_values(describer, &values);
}

/* Sorts out the general statements of rights (dct:rights). A known access right is used as such if
 * the entry states no others, and a repetition of its only licence is dropped. The rest become
 * `rights`. */
static void describe_rights(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    struct fc_desc_values stated = inherited_values(describer, FC_PROP_RIGHTS, FC_DESC_NO_CODES);
    struct fc_desc_list access = {};
    struct fc_desc_list others = {};
    for (uint32_t i = 0; i < stated.count; i++) {
        struct fc_desc_value value = stated.items[i];
        const char *name = fc_desc_value_name(&value, nullptr, nullptr);
        if (name && strcmp(fc_iri_local(name), "otherRestrictions") == 0)
            continue; /* ISO 19115's code for "see the text" */
        struct fc_span iri = fc_span_str(value.iri ? value.iri : "");
        value.code =
            value.iri ? fc_desc_cache_code(describer->cache, FC_CODES_ACCESS, iri) : nullptr;
        const struct fc_code *license =
            value.iri ? fc_desc_cache_code(describer->cache, FC_CODES_LICENSE, iri) : nullptr;
        const bool repeats_license =
            license && about->licenses.count == 1 && about->licenses.items[0].code == license;
        if (value.code)
            fc_desc_append(describer, &access, &value, sizeof value);
        else if (!repeats_license)
            fc_desc_append(describer, &others, &value, sizeof value);
    }

    about->rights = fc_desc_dedup_values(describer, &others);
    about->access_rights = inherited_values(describer, FC_PROP_ACCESS_RIGHTS, FC_CODES_ACCESS);
    if (about->access_rights.count == 0)
        about->access_rights = fc_desc_dedup_values(describer, &access);
}

/* Adds the node's data standards (mobilityDCAT-AP). Germany's access point for mobility data wraps
 * each in a node. The value "other" names no standard. */
static void add_data_standards(struct fc_describer *describer, struct fc_desc_list *standards,
                               const struct fc_desc_node *node)
{
    const struct fc_desc_objects stated =
        fc_desc_objects_of(describer, node, FC_PROP_DATA_STANDARD);
    for (uint32_t i = 0; i < stated.count; i++) {
        const struct fc_desc_objects inner =
            fc_desc_objects_of(describer, stated.items[i].node, FC_PROP_STANDARD);
        struct fc_desc_object *standard = inner.count > 0 ? inner.items : &stated.items[i];
        struct fc_desc_value value;
        if (!fc_desc_value(describer, standard, FC_CODES_FORMAT, &value))
            continue;
        if (!value.iri || strcmp(fc_iri_local(value.iri), "other") != 0)
            fc_desc_append(describer, standards, &value, sizeof value);
    }
}

/* Returns the subject's standards, and the data standards of its distributions
 * (mobilityDCAT-AP). */
static struct fc_desc_values standards_of(struct fc_describer *describer)
{
    struct fc_desc_list standards = {};
    fc_desc_add_values(describer, &standards,
                       fc_desc_objects_of(describer, describer->subject, FC_PROP_STANDARD),
                       FC_DESC_NO_CODES);
    add_data_standards(describer, &standards, describer->subject);
    for (uint32_t i = 0; i < describer->result->distribution_count; i++) {
        const struct fc_stmt_node *node = describer->result->distributions[i].node;
        if (node)
            add_data_standards(describer, &standards, &describer->nodes[node->number]);
    }
    return fc_desc_dedup_values(describer, &standards);
}

static void describe_values(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    const struct fc_desc_node *node = describer->subject;
    about->identifiers = read_scalars(describer, FC_PROP_IDENTIFIER);
    about->sources = read_scalars(describer, FC_PROP_SOURCE);
    about->list = fc_desc_list_key(describer);
    about->version = fc_desc_first_scalar(describer, node, FC_PROP_VERSION);
    describe_rights(describer);
    about->languages = inherited_values(describer, FC_PROP_LANGUAGE, FC_CODES_LANGUAGE);
    about->legislation = inherited_values(describer, FC_PROP_LEGISLATION, FC_CODES_LEGISLATION);
    about->themes = fc_desc_read_values(describer, node, FC_PROP_THEME, FC_DESC_NO_CODES);
    about->hvd_categories =
        fc_desc_read_values(describer, node, FC_PROP_HVD_CATEGORY, FC_CODES_HVD_CATEGORY);
    about->frequencies =
        fc_desc_read_values(describer, node, FC_PROP_FREQUENCY, FC_CODES_FREQUENCY);
    if (!about->lifecycle) /* fc_describe_certificates may have set it */
        about->lifecycle = strcmp(about->kind, "service") == 0
                               ? fc_desc_status(describer, node, FC_UNREAD_LIFECYCLE)
                               : fc_desc_lifecycle(describer, node);
    about->standards = standards_of(describer);
    about->audiences = fc_desc_read_values(describer, node, FC_PROP_AUDIENCE, FC_DESC_NO_CODES);
    about->data_protection =
        fc_desc_read_values(describer, node, FC_PROP_DATA_PROTECTION, FC_DESC_NO_CODES);
    /* Look for a statement about personal data on the subject, or else on its parts, up to three
     * links away. */
    const struct fc_desc_search search = {.via = FC_PROPS(FC_PROP_PART),
                                          .read = find_personal_data,
                                          .ctx = &about->personal_data,
                                          .hops = 3,
                                          .find_all = true};
    fc_desc_search_resources(describer, &search);
}

static bool has_language(struct fc_desc_texts texts, const char *code)
{
    size_t len = strlen(code);
    for (uint32_t i = 0; i < texts.count; i++) {
        const char *tag = texts.items[i].language;
        if (tag && strncmp(tag, code, len) == 0 && (tag[len] == '\0' || tag[len] == '-'))
            return true;
    }
    return false;
}

/* A machine translation names its source: "en-t-nl" (RFC 6497). Call it before the titles are read,
 * which normalises their tags. */
static const char *translated_from(struct fc_describer *describer)
{
    struct fc_desc_objects titles =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_TITLE);
    for (uint32_t i = 0; i < titles.count; i++) {
        const char *source =
            titles.items[i].language ? strstr(titles.items[i].language, "-t-") : nullptr;
        if (source)
            return fc_desc_language_tag(
                describer, fc_desc_copy(describer, source + 3, strcspn(source + 3, "-")));
    }
    return nullptr;
}

/* How likely a language is to be the original, from 1 to 3. English is usually the translation, and
 * a regional language usually accompanies an official language of the EU. */
static unsigned original_language_score(const char *code)
{
    static const char official[] =
        "bg cs da de el es et fi fr ga hr hu it lt lv mt nl pl pt ro sk sl sv";
    if (strcmp(code, "en") == 0)
        return 1;
    return strlen(code) == 2 && strstr(official, code) ? 3 : 2;
}

/* Guesses the document's language. If the document declares languages, those in which it has a
 * title are preferred. Among these, the first wins if the declaration is ordered, and otherwise the
 * likeliest original. If none is declared, the language tag of a title or description is used. */
static const char *guess_language(struct fc_describer *describer)
{
    const struct fc_description *about = describer->result;
    struct fc_desc_texts texts = about->titles;
    if (texts.count == 0 || !texts.items[0].language)
        texts = about->descriptions;
    struct fc_desc_objects stated =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_LANGUAGE);
    /* Only the items of a list or of a plain JSON array have a position. */
    bool ordered = stated.count > 0 && stated.items[0].position > 0;
    const char *best = nullptr;
    unsigned best_score = 0;
    for (uint32_t i = 0; stated.count > 0 && i < about->languages.count; i++) {
        const struct fc_code *code = about->languages.items[i].code;
        if (!code)
            continue;
        unsigned score = ordered ? 1 : original_language_score(code->code);
        if (has_language(texts, code->code))
            score += 4; /* outweighs any score above */
        if (score > best_score) {
            best = code->code;
            best_score = score;
        }
    }

    if (best)
        return best;
    const struct fc_desc_text *text = fc_desc_text_for(texts, nullptr, "en");
    if (!text)
        return nullptr;
    return text->language ? text->language : texts.items[0].language;
}

void fc_describe(struct fc_describer *describer)
{
    fc_desc_map_nodes(describer);
    if (describer->failed)
        return;
    fc_describe_subject(describer);
    if (describer->subject)
        fc_describe_links(describer);
    if (describer->subject) { /* following links clears it if memory runs out */
        fc_desc_merge_sections(describer, describer->subject);
        fc_desc_merge_companies(describer);
        const char *source_language = translated_from(describer);
        fc_describe_agents(describer);
        describe_texts(describer);
        fc_describe_dates(describer);
        fc_describe_places(describer);
        fc_describe_hosting(describer);
        fc_describe_certificates(describer);
        fc_describe_jurisdictions(describer);
        fc_describe_exit_terms(describer);
        fc_describe_policy(describer);
        fc_describe_distributions(describer);
        describe_values(describer);
        fc_describe_categories(describer);
        fc_describe_attributes(describer);
        fc_describe_price(describer);
        fc_describe_fees(describer);
        fc_describe_supporting(describer);
        describer->result->language = source_language ? source_language : guess_language(describer);
    }
    fc_describe_other_texts(describer);
    if (describer->subject)
        fc_describe_leftovers(describer);
    if (!describer->omits_warnings)
        fc_describe_warnings(describer);
}
