/* Reads licences, formats, themes and other values that may be in a code list (codes/codes.h).
 *
 * A document may give such a value as an IRI, as a text, or as a node that describes it. Each
 * becomes a struct fc_desc_value, with the IRI and labels as written, and the code that any of them
 * names. Throughout, `list` is the code list to search, or FC_DESC_NO_CODES. A licence that is not
 * open is called closed; in case of doubt, the closed one prevails. */
#include "store/model/codes/license_mentions.h"
#include "store/model/description/describer.h"
#include "store/model/document/text.h"

static const struct fc_code *find_code(struct fc_describer *describer, int list, const char *text)
{
    if (!text || list == FC_DESC_NO_CODES)
        return nullptr;
    return fc_desc_cache_code(describer->cache, (enum fc_code_list)list, fc_span_str(text));
}

static struct fc_desc_texts one_label(struct fc_describer *describer, const char *text,
                                      const char *language)
{
    struct fc_desc_text *label = text ? fc_desc_alloc(describer, sizeof *label) : nullptr;
    if (!label)
        return (struct fc_desc_texts){};
    *label = (struct fc_desc_text){text, language};
    return (struct fc_desc_texts){label, 1};
}

/* Fills in what `out` lacks from a node that describes the value. The properties below are tried in
 * order: the first known text gives the code, the first IRI gives the IRI, and the first other text
 * is the label if the node has no name. */
static void read_value_node(struct fc_describer *describer, const struct fc_desc_node *node,
                            int list, struct fc_desc_value *out)
{
    const enum fc_property *property =
        FC_PROPS(FC_PROP_URL, FC_PROP_IDENTIFIER, FC_PROP_VALUE, FC_PROP_ALTERNATIVE_TITLE,
                 FC_PROP_AUDIENCE, FC_PROP_CERTIFICATION, FC_PROP_COUNTRY, FC_PROP_LOCALITY);
    out->labels = fc_desc_names(describer, node);
    for (; *property; property++) {
        struct fc_desc_objects objects = fc_desc_preferred_objects(describer, node, *property);
        const char *text = objects.count > 0 ? fc_desc_scalar(describer, objects.items) : nullptr;
        if (!out->code)
            out->code = find_code(describer, list, text);
        if (text && fc_iri_ok(text))
            out->iri = out->iri ? out->iri : text;
        else if (text && out->labels.count == 0)
            out->labels = one_label(describer, text, objects.items[0].language);
        else if (text)
            objects.items[0].is_used = false; /* leave it to the full-text search */
    }
    if (out->labels.count == 0 && !out->iri)
        out->labels = fc_desc_descriptions(describer, node);
}

/* Returns the code of a frequency that is given as an OWL-Time duration, as in Spain's NTI-RISP
 * profile. The duration is looked up in its ISO 8601 form: three months become "P3M". */
static const struct fc_code *duration_code(struct fc_describer *describer,
                                           const struct fc_desc_node *node)
{
    static const struct {
        enum fc_property property;
        const char *before, *after;
    } units[] = {{FC_PROP_YEARS, "P", "Y"},
                 {FC_PROP_MONTHS, "P", "M"},
                 {FC_PROP_WEEKS, "P", "W"},
                 {FC_PROP_DAYS, "P", "D"},
                 {FC_PROP_HOURS, "PT", "H"}};
    struct fc_desc_objects inner = fc_desc_objects_of(describer, node, FC_PROP_VALUE);
    if (inner.count > 0 && inner.items[0].node)
        node = inner.items[0].node;
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        const char *count = fc_desc_first_scalar(describer, node, units[i].property);
        size_t integer_len = count ? strcspn(count, ".") : 0;
        /* Only a positive whole number will do: "3" or "3.0". */
        if (integer_len > 0 && count[0] != '0' &&
            count[integer_len + strspn(count + integer_len, ".0")] == '\0') {
            return find_code(describer, FC_CODES_FREQUENCY,
                             fc_desc_printf(describer, "%s%.*s%s", units[i].before,
                                            (int)integer_len, count, units[i].after));
        }
    }
    return nullptr;
}

/* Some portals name a licence as the dct:type (FC_PROP_NATURE) of a licence document. Of several
 * types, a closed one prevails. */
static const struct fc_code *license_by_type(struct fc_describer *describer,
                                             const struct fc_desc_node *node)
{
    const struct fc_desc_objects types = fc_desc_objects_of(describer, node, FC_PROP_NATURE);
    const struct fc_code *found = nullptr;
    for (uint32_t i = 0; i < types.count && (!found || found->open); i++) {
        const struct fc_code *code =
            find_code(describer, FC_CODES_LICENSE, fc_desc_iri(describer, &types.items[i]));
        if (code)
            found = code;
    }
    return found;
}

/* A format may also be named at the end of its label: "Carte au format PDF". */
static const struct fc_code *code_of_label(struct fc_describer *describer, int list,
                                           const char *label)
{
    const struct fc_code *code = find_code(describer, list, label);
    if (code || list != FC_CODES_FORMAT)
        return code;
    const char *word = strcasestr(label, " format");
    return word ? find_code(describer, list, strchr(word + 1, ' ')) : nullptr;
}

/* Reads the value that `object`, the object of an RDF statement, stands for. `node` is the node
 * that describes it, or NULL. */
static struct fc_desc_value read_value(struct fc_describer *describer,
                                       struct fc_desc_object *object,
                                       const struct fc_desc_node *node, int list)
{
    struct fc_desc_value value = {.iri = fc_desc_iri(describer, object)};
    value.code = find_code(describer, list, value.iri);
    if (node && node != describer->subject)
        read_value_node(describer, node, list, &value);
    if (!value.code && list == FC_CODES_LICENSE)
        value.code = license_by_type(describer, node);
    if (!value.code && list == FC_CODES_FREQUENCY)
        value.code = duration_code(describer, node);
    if (!value.iri && value.labels.count == 0) {
        const char *text =
            object->node ? fc_desc_id(object->node) : fc_desc_text(describer, object);
        value.labels = one_label(describer, text, object->language);
    }

    /* Without a code so far, take it from a label. A label that names a closed licence also
     * overrides an open one. Only licences have `open` set. */
    for (uint32_t i = 0; (!value.code || value.code->open) && i < value.labels.count; i++) {
        const struct fc_code *code = code_of_label(describer, list, value.labels.items[i].text);
        if (code && (!value.code || !code->open))
            value.code = code;
    }
    return value;
}

/* Like read_value, but caches the result in the node, which many statements may refer to. Returns
 * false if the value has no code, IRI or label. */
bool fc_desc_value(struct fc_describer *describer, struct fc_desc_object *object, int list,
                   struct fc_desc_value *out)
{
    struct fc_desc_node *node = object->node ? object->node : fc_desc_node_of(describer, object);
    if (node && node->cached_value && node->cached_value_list == list) {
        *out = *node->cached_value;
        /* The budget limits the work for one document. A value without an IRI may later be compared
         * by its label, so even a cached one is charged for that text. */
        if (out->labels.count > 0 && !out->iri)
            describer->budget -=
                (int64_t)strlen(out->labels.items[0].text) / FC_DESC_BYTES_PER_COST;
    } else {
        *out = read_value(describer, object, node, list);
        struct fc_desc_value *cached = node ? fc_desc_alloc(describer, sizeof *cached) : nullptr;
        if (cached) {
            *cached = *out;
            node->cached_value = cached;
            node->cached_value_list = list;
        }
    }
    return out->code || out->iri || out->labels.count > 0;
}

/* Adds the parts of "CSV, JSON" or "de;en". Adds nothing and returns false unless the text has a
 * separator and each part has a code. */
static bool add_parts(struct fc_describer *describer, struct fc_desc_list *values, const char *text,
                      int list)
{
    uint32_t before = values->count;
    if (!strpbrk(text, ",;"))
        return false;
    for (text += strspn(text, ",; "); *text; text += strspn(text, ",; ")) {
        size_t len = strcspn(text, ",;");
        struct fc_desc_value value = {
            .code =
                fc_desc_cache_code(describer->cache, (enum fc_code_list)list, fc_span(text, len))};
        if (!value.code) {
            values->count = before;
            return false;
        }
        fc_desc_append(describer, values, &value, sizeof value);
        text += len;
    }
    return true;
}

/* Appends the value of each object. A text that lists several formats or languages is split into
 * them. */
void fc_desc_add_values(struct fc_describer *describer, struct fc_desc_list *values,
                        struct fc_desc_objects objects, int list)
{
    bool may_name_several = list == FC_CODES_FORMAT || list == FC_CODES_LANGUAGE;
    for (uint32_t i = 0; i < objects.count; i++) {
        struct fc_desc_value value;
        const char *text = may_name_several ? fc_desc_text(describer, &objects.items[i]) : nullptr;
        if (!fc_desc_value(describer, &objects.items[i], list, &value))
            continue;
        if (may_name_several && !value.code && value.labels.count > 0)
            text = value.labels.items[0].text;
        if (!(text && add_parts(describer, values, text, list)))
            fc_desc_append(describer, values, &value, sizeof value);
    }
}

struct fc_desc_values fc_desc_read_values(struct fc_describer *describer,
                                          const struct fc_desc_node *node,
                                          enum fc_property property, int list)
{
    if (!fc_desc_has(node, property))
        return (struct fc_desc_values){};
    struct fc_desc_list values = {};
    fc_desc_add_values(describer, &values, fc_desc_objects_of(describer, node, property), list);
    return fc_desc_dedup_values(describer, &values);
}

void fc_desc_add_coded(struct fc_describer *describer, struct fc_desc_list *values,
                       struct fc_desc_objects objects, int list)
{
    for (uint32_t i = 0; i < objects.count; i++) {
        struct fc_desc_value value;
        if (fc_desc_value(describer, &objects.items[i], list, &value) && value.code)
            fc_desc_append(describer, values, &value, sizeof value);
    }
}

static bool has_code(const struct fc_desc_list *values)
{
    const struct fc_desc_value *items = values->items;
    for (uint32_t i = 0; i < values->count; i++)
        if (items[i].code)
            return true;
    return false;
}

/* Several properties often state one fact, such as a format and a media type. Takes the values of
 * the first property that has a code, else those of the first that has any. */
static void add_preferred(struct fc_describer *describer, struct fc_desc_list *values,
                          struct fc_desc_objects objects, int list)
{
    /* Each run of objects with the same rank comes from one property. */
    for (uint32_t i = 0, end = 0; i < objects.count && !has_code(values); i = end) {
        struct fc_desc_list candidates = {};
        while (end < objects.count &&
               objects.items[end].synonym_rank == objects.items[i].synonym_rank)
            end++;
        fc_desc_add_values(describer, &candidates,
                           (struct fc_desc_objects){objects.items + i, end - i}, list);
        if (values->count == 0 || has_code(&candidates))
            *values = candidates;
    }
}

/* Adds a licence that has a code, keeping only its most specific form. If the list has the family
 * "CC-BY", the version "CC-BY-4.0" replaces it. If the list has the same licence already, or a
 * version of the family being added, nothing changes. */
static void add_license(struct fc_describer *describer, struct fc_desc_list *values,
                        struct fc_desc_value value)
{
    struct fc_desc_value *items = values->items;
    for (uint32_t i = 0; i < values->count && fc_desc_spend_budget(describer); i++) {
        const struct fc_code *known = items[i].code;
        if (known && fc_code_is_in_family(value.code, known))
            items[i] = value;
        if (known && (items[i].code == value.code || fc_code_is_in_family(known, value.code)))
            return;
    }
    fc_desc_append(describer, values, &value, sizeof value);
}

/* Adds the known licences that one value names, and returns false if it names none. These are the
 * value's own code, and any licences mentioned in the prose of its labels, as in "Available under
 * CC BY 4.0 or ODbL".
 *
 * If the prose also restricts the use, that is recorded in `describer->restriction` for
 * distributions.c. */
static bool add_named_licenses(struct fc_describer *describer, struct fc_desc_list *values,
                               struct fc_desc_value value)
{
    struct fc_license_mentions found = {};
    for (uint32_t i = 0; i < value.labels.count && describer->budget > 0; i++) {
        const struct fc_span text = fc_span_str(value.labels.items[i].text);
        describer->budget -= (int64_t)text.len / 8; /* scanning a text costs more than reading it */
        /* A label that is just a licence's name has been considered by read_value. */
        if (!value.code || !find_code(describer, FC_CODES_LICENSE, value.labels.items[i].text))
            fc_license_mentions_add(text, &found);
    }
    if (found.restriction)
        describer->restriction = found.restriction;
    if (value.code)
        add_license(describer, values, value);
    for (unsigned i = 0; i < found.count; i++) {
        /* Only the first licence keeps the value's labels, so that they are searched. */
        struct fc_desc_value named = value.code || i > 0 ? (struct fc_desc_value){} : value;
        named.code = found.codes[i];
        /* The value's IRI cannot be assigned to one of several licences. */
        if (found.count != 1)
            named.iri = nullptr;
        add_license(describer, values, named);
    }
    return value.code || found.count > 0;
}

/* Returns a node's licences. Every known licence counts, wherever it is named, so that a closed one
 * cannot hide behind an open one. An unknown licence is kept only if it comes from the preferred
 * property (add_preferred). */
struct fc_desc_values fc_desc_licenses(struct fc_describer *describer,
                                       const struct fc_desc_node *node)
{
    struct fc_desc_objects stated = fc_desc_objects_of(describer, node, FC_PROP_LICENSE);
    struct fc_desc_objects rights = fc_desc_objects_of(describer, node, FC_PROP_RIGHTS);
    struct fc_desc_list preferred = {};
    struct fc_desc_list values = {};
    struct fc_desc_value value;
    add_preferred(describer, &preferred, stated, FC_CODES_LICENSE);
    for (uint32_t i = 0; i < preferred.count; i++) {
        value = ((const struct fc_desc_value *)preferred.items)[i];
        if (!add_named_licenses(describer, &values, value))
            fc_desc_append(describer, &values, &value, sizeof value);
    }

    /* The less preferred properties count only where they name a known licence. */
    for (uint32_t i = 0; stated.count > preferred.count && i < stated.count; i++)
        if (fc_desc_value(describer, &stated.items[i], FC_CODES_LICENSE, &value))
            add_named_licenses(describer, &values, value);

    /* Also look for licences in statements of rights: Dublin Core's elements have no licence
     * property, and many portals follow them. The IRI of such a statement is kept only if it is a
     * known licence. */
    for (uint32_t i = 0; i < rights.count; i++) {
        if (fc_desc_value(describer, &rights.items[i], FC_CODES_LICENSE, &value)) {
            if (!value.code)
                value.iri = nullptr;
            add_named_licenses(describer, &values, value);
        }
    }
    return fc_desc_dedup_values(describer, &values);
}

struct fc_desc_values fc_desc_formats(struct fc_describer *describer,
                                      const struct fc_desc_node *node)
{
    struct fc_desc_list values = {};
    add_preferred(describer, &values, fc_desc_objects_of(describer, node, FC_PROP_FORMAT),
                  FC_CODES_FORMAT);
    if (!has_code(&values)) {
        /* Media types come second, because a named format is more exact than, say, application/zip.
         * If there are unknown formats, only known media types are added to them. */
        struct fc_desc_list types = {};
        add_preferred(describer, &types, fc_desc_objects_of(describer, node, FC_PROP_MEDIA_TYPE),
                      FC_CODES_FORMAT);
        const struct fc_desc_value *items = types.items;
        for (uint32_t i = 0, format_count = values.count; i < types.count; i++)
            if (format_count == 0 || items[i].code)
                fc_desc_append(describer, &values, &items[i], sizeof *items);
    }
    return fc_desc_dedup_values(describer, &values);
}
