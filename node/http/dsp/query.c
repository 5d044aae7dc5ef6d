#include "node/http/dsp/query.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/formats/dsp/message.h"
#include "node/formats/dsp/vocabulary.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/strict.h"
#include "store/util/append.h"
#include "store/util/list.h"

struct reading {
    struct fc_dsp_query *out;
    struct fc_error *fault;
    size_t rights; /* values of all criteria so far */
};

/* -- words ------------------------------------------------------------------------------------- */

static const struct {
    const char *text;
    enum fc_dsp_operator op;
} operators[] = {
    {"=", FC_DSP_EQUAL},
    {"!=", FC_DSP_NOT_EQUAL},
    {"in", FC_DSP_IN},
    {"not in", FC_DSP_NOT_IN},
    {"like", FC_DSP_LIKE},
    {"ilike", FC_DSP_ILIKE},
    {"<", FC_DSP_LESS},
    {"<=", FC_DSP_LESS_OR_EQUAL},
    {">", FC_DSP_GREATER},
    {"contains", FC_DSP_CONTAINS},
    {">=", FC_DSP_GREATER_OR_EQUAL},
};

/* -- reading ----------------------------------------------------------------------------------- */

/* A value, out of the lists and objects of expanded JSON-LD. */
static const struct fc_json_value *plain(const struct fc_json_value *value)
{
    while (fc_json_kind(value) == FC_JSON_ARRAY && fc_json_count(value) == 1)
        value = fc_json_at(value, 0);
    const struct fc_json_value *inner = fc_json_get(value, "@value");
    inner = inner ? inner : fc_json_get(value, "@id");
    return inner ? inner : value;
}

static const char *keep(struct fc_dsp_query *query, const char *text)
{
    if (!fc_list_room(query->owned, query->owned_count, query->owned_cap))
        return NULL;
    char *copy = strdup(text);
    if (copy)
        query->owned[query->owned_count++] = copy;
    return copy;
}

static enum fc_err add_right(struct reading *r, struct fc_dsp_criterion *criterion,
                             const struct fc_json_value *value)
{
    struct fc_buf text = {0};
    value = plain(value);
    enum fc_json_kind kind = fc_json_kind(value);
    if (kind == FC_JSON_NONE || kind == FC_JSON_NULL || kind == FC_JSON_ARRAY ||
        kind == FC_JSON_OBJECT) {
        return fc_error_set(r->fault, FC_E_FORMAT,
                            "operandRight accepts only strings, numbers and booleans");
    }
    if (criterion->right_count == FC_DSP_RIGHT_MAX)
        return fc_error_set(r->fault, FC_E_FORMAT, "operandRight must have at most %d values",
                            FC_DSP_RIGHT_MAX);
    if (r->rights++ == FC_DSP_RIGHTS_MAX)
        return fc_error_set(r->fault, FC_E_FORMAT,
                            "the criteria must have at most %d values in total", FC_DSP_RIGHTS_MAX);
    enum fc_err err = FC_OK;
    const char *kept = fc_json_as_text(value);
    if (!kept) {
        err = fc_json_dump(value, &text);
        fc_buf_append(&text, "", 1);
        err = err == FC_OK ? fc_buf_check(&text) : err;
        kept = (const char *)text.data;
    }
    kept = err == FC_OK ? keep(r->out, kept) : NULL;
    fc_buf_finish(&text);
    criterion->rights[criterion->right_count] = kept;
    criterion->right_count += kept != NULL;
    return kept ? FC_OK : FC_E_NOMEM;
}

static enum fc_err read_right(struct reading *r, struct fc_dsp_criterion *criterion,
                              const struct fc_json_value *right)
{
    bool alone = fc_dsp_item_count(right) == 1;
    const struct fc_json_value *list = fc_json_get(alone ? fc_dsp_item(right, 0) : NULL, "@list");
    bool many = criterion->op == FC_DSP_IN || criterion->op == FC_DSP_NOT_IN;
    right = list ? list : right;
    if (!right)
        return fc_error_set(r->fault, FC_E_FORMAT,
                            "a criterion must have operandLeft, operator and operandRight");
    if (!many) {
        enum fc_err err = add_right(r, criterion, right);
        bool pattern = criterion->op == FC_DSP_LIKE || criterion->op == FC_DSP_ILIKE;
        if (err == FC_OK && pattern && strlen(criterion->rights[0]) > FC_DSP_PATTERN_BYTES_MAX)
            err = fc_error_set(r->fault, FC_E_FORMAT, "a pattern must be at most %d bytes long",
                               FC_DSP_PATTERN_BYTES_MAX);
        return err;
    }
    enum fc_err err = FC_OK;
    for (size_t i = 0; err == FC_OK && i < fc_dsp_item_count(right); i++) /* one stands alone */
        err = add_right(r, criterion, fc_dsp_item(right, i));
    return err;
}

static enum fc_err check_members(struct reading *r, const struct fc_json_value *object,
                                 const char *const *known, const char *what)
{
    const struct fc_json_value *value;
    void *cursor = NULL;
    if (fc_json_kind(object) != FC_JSON_OBJECT)
        return fc_error_set(r->fault, FC_E_FORMAT, "%s must be an object", what);
    for (const char *key; (key = fc_json_next(object, &cursor, &value));) {
        const char *local = key[0] == '@' ? key : fc_iri_local(key);
        if (!fc_is_one_of(local, known))
            return fc_error_set(r->fault, FC_E_FORMAT, "%s has an unsupported member \"%.80s\"",
                                what, key);
    }
    return FC_OK;
}

static enum fc_err check_type(struct reading *r, const struct fc_json_value *object,
                              const char *type)
{
    if (fc_json_get(object, "@type") && !fc_dsp_has_type(object, type))
        return fc_error_set(r->fault, FC_E_FORMAT, "@type must be %s", type);
    return FC_OK;
}

static enum fc_err read_left(struct reading *r, struct fc_dsp_criterion *criterion,
                             const char *left)
{
    struct fc_buf way = {0};
    const char *fault = fc_dsp_operand_read(left, &criterion->field, &way);
    bool said = way.len > 0;
    fc_buf_append(&way, "", 1);
    enum fc_err err = fc_buf_check(&way);
    if (err == FC_OK && fault) {
        err = fc_error_set(r->fault, FC_E_FORMAT, "operandLeft \"%.80s\" %s", left, fault);
    } else if (err == FC_OK && said) {
        criterion->way = keep(r->out, (const char *)way.data);
        err = criterion->way ? FC_OK : FC_E_NOMEM;
    }
    fc_buf_finish(&way);
    return err;
}

static enum fc_err read_criterion(struct reading *r, const struct fc_json_value *object)
{
    static const char *const known[] = {"@type", "operandLeft", "operator", "operandRight", NULL};
    struct fc_dsp_query *query = r->out;
    enum fc_err err = check_members(r, object, known, "a Criterion");
    if (err == FC_OK)
        err = check_type(r, object, "Criterion");
    if (err != FC_OK)
        return err;
    if (query->count == FC_DSP_CRITERIA_MAX)
        return fc_error_set(r->fault, FC_E_FORMAT, "filterExpression must have at most %d criteria",
                            FC_DSP_CRITERIA_MAX);
    struct fc_dsp_criterion *criterion = &query->criteria[query->count++];
    *criterion = (struct fc_dsp_criterion){.op = FC_DSP_EQUAL};
    const char *left = fc_json_as_text(plain(fc_dsp_member(object, "operandLeft")));
    const char *text = fc_json_as_text(plain(fc_dsp_member(object, "operator")));
    if (!left || !text)
        return fc_error_set(r->fault, FC_E_FORMAT,
                            "a criterion must have operandLeft, operator and operandRight");
    err = read_left(r, criterion, left);
    if (err != FC_OK)
        return err;
    bool found = false;
    for (size_t i = 0; !found && i < sizeof operators / sizeof operators[0]; i++) {
        found = strcasecmp(operators[i].text, text) == 0;
        criterion->op = operators[i].op;
    }
    if (!found)
        return fc_error_set(r->fault, FC_E_FORMAT, "operator \"%.40s\" is not supported", text);
    return read_right(r, criterion, fc_dsp_member(object, "operandRight"));
}

static enum fc_err read_number(struct reading *r, const struct fc_json_value *spec,
                               const char *name, uint64_t min, uint64_t max, uint64_t *out)
{
    const struct fc_json_value *value = plain(fc_dsp_member(spec, name));
    enum fc_json_kind kind = fc_json_kind(value);
    if (kind == FC_JSON_NONE || kind == FC_JSON_NULL)
        return FC_OK;
    int64_t number = kind == FC_JSON_INT ? fc_json_as_int(value) : -1;
    if (number < 0 || (uint64_t)number < min || (uint64_t)number > max) {
        return fc_error_set(r->fault, FC_E_FORMAT, "%s must be an integer from %llu to %llu", name,
                            (unsigned long long)min, (unsigned long long)max);
    }
    *out = (uint64_t)number;
    return FC_OK;
}

/* The order is the node's own (participant, then entry). A sortField is read and changes nothing,
 * as in the catalogues of EDC, whose clients send one. */
static enum fc_err read_order(struct reading *r, const struct fc_json_value *spec)
{
    static const char *const names[] = {"sortField", "sortOrder"};
    for (size_t i = 0; i < 2; i++) {
        const struct fc_json_value *value = plain(fc_dsp_member(spec, names[i]));
        enum fc_json_kind kind = fc_json_kind(value);
        const char *text = fc_json_as_text(value);
        bool order = i == 1 && text && strcmp(text, "ASC") != 0 && strcmp(text, "DESC") != 0;
        if (kind != FC_JSON_NONE && kind != FC_JSON_NULL && (!text || !text[0] || order)) {
            return fc_error_set(r->fault, FC_E_FORMAT, "%s must be %s", names[i],
                                i == 0 ? "a property's name" : "ASC or DESC");
        }
    }
    return FC_OK;
}

static enum fc_err read_spec(struct reading *r, const struct fc_json_value *spec)
{
    static const char *const known[] = {"@context",  "@type",     "offset",           "limit",
                                        "sortField", "sortOrder", "filterExpression", NULL};
    enum fc_err err = check_members(r, spec, known, "a QuerySpec");
    if (err == FC_OK)
        err = check_type(r, spec, "QuerySpec");
    if (err == FC_OK) {
        r->out->has_offset = fc_dsp_member(spec, "offset") != NULL;
        err = read_number(r, spec, "offset", 0, FC_DSP_OFFSET_MAX, &r->out->offset);
    }
    if (err == FC_OK)
        err = read_number(r, spec, "limit", 1, INT32_MAX, &r->out->limit);
    if (err == FC_OK)
        err = read_order(r, spec);
    const struct fc_json_value *list = fc_dsp_member(spec, "filterExpression");
    list = fc_json_kind(list) == FC_JSON_NULL ? NULL : list;
    for (size_t i = 0; err == FC_OK && i < fc_dsp_item_count(list); i++)
        err = read_criterion(r, fc_dsp_item(list, i));
    return err;
}

static struct fc_hash hash_of(const struct fc_dsp_query *query)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.dspquery");
    for (size_t i = 0; i < query->count; i++) {
        const struct fc_dsp_criterion *criterion = &query->criteria[i];
        uint8_t head[4] = {(uint8_t)criterion->field, (uint8_t)criterion->op,
                           (uint8_t)(criterion->right_count >> 8), (uint8_t)criterion->right_count};
        const char *way = criterion->way ? criterion->way : "";
        fc_hasher_add(&hasher, fc_span(head, sizeof head));
        fc_hasher_add(&hasher, fc_span(way, strlen(way) + 1));
        for (size_t k = 0; k < criterion->right_count; k++)
            fc_hasher_add(&hasher, fc_span(criterion->rights[k], strlen(criterion->rights[k]) + 1));
    }
    return fc_hasher_end(&hasher);
}

/* Pages show IRIs repaired, so an IRI in a filter also stands for the one that was published. */
static enum fc_err add_originals(struct fc_dsp_query *query, struct fc_dsp_criterion *criterion)
{
    struct fc_buf hold = {0};
    const bool equality = criterion->op <= FC_DSP_NOT_IN || criterion->op == FC_DSP_CONTAINS;
    for (size_t i = criterion->right_count; equality && i-- > 0 && !hold.failed;) {
        const struct fc_span right = fc_span_str(criterion->rights[i]);
        if (!fc_iri_is_absolute(right) || fc_iri_original(right, &hold).len == right.len ||
            criterion->right_count == FC_DSP_RIGHT_MAX)
            continue;
        criterion->rights[criterion->right_count] = keep(query, (const char *)hold.data);
        hold.failed = !criterion->rights[criterion->right_count];
        criterion->right_count += !hold.failed;
    }
    const enum fc_err err = fc_buf_check(&hold);
    fc_buf_finish(&hold);
    return err;
}

enum fc_err fc_dsp_query_read(const struct fc_json_value *filter, struct fc_dsp_query *out,
                              struct fc_error *fault)
{
    struct reading r = {out, fault};
    *out = (struct fc_dsp_query){.limit = FC_DSP_PAGE_DEFAULT};
    enum fc_json_kind kind = fc_json_kind(filter);
    enum fc_err err = FC_OK;
    fc_error_clear(fault);
    if (kind != FC_JSON_NONE && kind != FC_JSON_NULL && kind != FC_JSON_ARRAY &&
        kind != FC_JSON_OBJECT) {
        return fc_error_set(fault, FC_E_FORMAT, "filter must be a QuerySpec, alone or in an array");
    }
    if (fc_dsp_item_count(filter) > 1)
        return fc_error_set(fault, FC_E_FORMAT, "filter must contain only one QuerySpec");
    const struct fc_json_value *spec = fc_dsp_item(filter, 0);
    if (spec && kind != FC_JSON_NULL) {
        err = fc_json_dump(spec, &out->filter);
        if (err == FC_OK && out->filter.len > FC_DSP_FILTER_BYTES_MAX) {
            err = fc_error_set(fault, FC_E_FORMAT, "filter has %zu bytes; the limit is %d",
                               out->filter.len, FC_DSP_FILTER_BYTES_MAX);
        }
        if (err == FC_OK)
            err = read_spec(&r, spec);
    }
    out->limit = out->limit > FC_DSP_PAGE_MAX ? FC_DSP_PAGE_MAX : out->limit;
    out->hash = hash_of(out);
    for (size_t i = 0; i < out->count && err == FC_OK; i++) {
        err = add_originals(out, &out->criteria[i]);
        err = err == FC_OK ? fc_dsp_criterion_prepare(&out->criteria[i]) : err;
    }
    return err;
}

/* In a list, or alone. */
static bool has_context(const struct fc_json_value *message)
{
    const struct fc_json_value *context = fc_json_get(message, "@context");
    for (size_t i = 0; i < fc_dsp_item_count(context); i++) {
        const char *text = fc_json_as_text(fc_dsp_item(context, i));
        if (text && strcmp(text, "https://w3id.org/dspace/2025/1/context.jsonld") == 0)
            return true;
    }
    return false;
}

enum fc_err fc_dsp_message_read(struct fc_span body, struct fc_dsp_query *out,
                                struct fc_error *fault)
{
    struct fc_json_value *message = NULL;
    struct fc_error at = {0};
    *out = (struct fc_dsp_query){.limit = FC_DSP_PAGE_DEFAULT};
    enum fc_err err = fc_json_parse(body, &message, &at);
    if (err != FC_OK) {
        return fc_error_set(fault, err, "the body is not valid JSON: line %u, column %u: %s",
                            at.line, at.column, at.text);
    }
    const char *type = fc_json_get_text(message, "@type");
    if (!type || strcmp(fc_iri_local(type), "CatalogRequestMessage") != 0)
        err = fc_error_set(fault, FC_E_FORMAT, "the body's @type must be CatalogRequestMessage");
    else if (!has_context(message))
        err = fc_error_set(fault, FC_E_FORMAT,
                           "@context must include https://w3id.org/dspace/2025/1/context.jsonld");
    else
        err = fc_dsp_query_read(fc_dsp_member(message, "filter"), out, fault);
    fc_json_free(message);
    return err;
}

void fc_dsp_query_finish(struct fc_dsp_query *query)
{
    for (size_t i = 0; i < query->owned_count; i++)
        free(query->owned[i]);
    for (size_t i = 0; i < query->count; i++) {
        free(query->criteria[i].like);
        free(query->criteria[i].words);
        free(query->criteria[i].numbers);
    }
    free(query->owned);
    fc_buf_finish(&query->filter);
    query->owned = NULL;
    query->owned_count = query->owned_cap = 0;
    query->count = 0;
}

/* -- operand ----------------------------------------------------------------------------------- */

#define DSPACE "https://w3id.org/dspace/2025/1/"

/* When the document is checked as well as the index: never, for full IRIs only, or always (where
 * connectors expect it). */
enum said { NEVER, IN_FULL, ALWAYS };
static const struct {
    const char *ns, *word;
    enum fc_dsp_field field;
    enum said said;
} fields[] = {
    {FC_EDC, "id", FC_DSP_ID, NEVER},
    {FC_DCT, "identifier", FC_DSP_ID, IN_FULL},
    {FC_EDC, "name", FC_DSP_NAME, IN_FULL},
    {FC_DCT, "title", FC_DSP_NAME, IN_FULL},
    {FC_EDC, "description", FC_DSP_DESCRIPTION, IN_FULL},
    {FC_DCT, "description", FC_DSP_DESCRIPTION, IN_FULL},
    {FC_EDC, "keyword", FC_DSP_KEYWORD, IN_FULL},
    {FC_DCAT, "keyword", FC_DSP_KEYWORD, IN_FULL},
    {FC_EDC, "theme", FC_DSP_THEME, IN_FULL},
    {FC_DCAT, "theme", FC_DSP_THEME, IN_FULL},
    {FC_EDC, "provider", FC_DSP_PROVIDER, IN_FULL},
    {FC_DCT, "publisher", FC_DSP_PROVIDER, IN_FULL},
    {FC_EDC, "participantId", FC_DSP_PARTICIPANT, IN_FULL},
    {DSPACE, "participantId", FC_DSP_PARTICIPANT, IN_FULL},
    {FC_EDC, "kind", FC_DSP_KIND, IN_FULL},
    {FC_DCT, "type", FC_DSP_TYPE, ALWAYS},
    {FC_EDC, "contenttype", FC_DSP_CONTENT_TYPE, ALWAYS},
    {FC_DCAT, "mediaType", FC_DSP_CONTENT_TYPE, ALWAYS},
    {FC_EDC, "country", FC_DSP_COUNTRY, IN_FULL},
    {FC_EDC, "license", FC_DSP_LICENSE, IN_FULL},
    {FC_DCT, "license", FC_DSP_LICENSE, IN_FULL},
    {FC_EDC, "language", FC_DSP_LANGUAGE, IN_FULL},
    {FC_DCT, "language", FC_DSP_LANGUAGE, IN_FULL},
    {FC_EDC, "endpointURL", FC_DSP_ENDPOINT, IN_FULL},
    {FC_DCAT, "endpointURL", FC_DSP_ENDPOINT, IN_FULL},
    {FC_EDC, "issuer", FC_DSP_ISSUER, IN_FULL},
    {FC_EDC, "validUntil", FC_DSP_VALID_UNTIL, IN_FULL},
};

/* Whether the field's values are nodes with an identifier. */
static bool has_things(enum fc_dsp_field field)
{
    return field == FC_DSP_TYPE || field == FC_DSP_THEME || field == FC_DSP_PROVIDER ||
           field == FC_DSP_LICENSE;
}

/* -- steps ------------------------------------------------------------------------------------- */

/* A step is quoted, and may then contain dots, or runs up to the next quoted step, because IRIs
 * contain dots too. False: the quote is unterminated or the step is empty. */
static bool next_step(const char **at, struct fc_span *step)
{
    bool quoted = **at == '\'';
    const char *text = *at + quoted, *end = strstr(text, quoted ? "'" : ".'");
    if (!end && quoted)
        return false;
    *step = fc_span(text, end ? (size_t)(end - text) : strlen(text));
    *at = text + step->len + quoted;
    bool more = **at == '.' && (*at)[1];
    *at += more;
    return step->len > 0 && (more || **at == 0);
}

static bool is_keyword(struct fc_span step)
{
    return fc_span_eq(step, fc_span_str("@id")) || fc_span_eq(step, fc_span_str("@type")) ||
           fc_span_eq(step, fc_span_str("@value"));
}

/* Appends a property's full IRI. False: the name is not an IRI and has no known prefix. */
static bool add_property(struct fc_span name, struct fc_buf *way)
{
    const uint8_t *colon = memchr(name.data, ':', name.len);
    size_t len = colon ? (size_t)(colon - name.data) : 0, start = way->len;
    const char *ns = colon ? NULL : FC_EDC;
    if (len > 0 && !fc_span_begins(fc_span(colon, name.len - len), fc_span_str("://")))
        ns = fc_dsp_vocabulary_prefix((const char *)name.data, len);
    fc_buf_put(way, fc_span_str(ns ? ns : ""));
    fc_buf_put(way, ns && colon ? fc_span(colon + 1, name.len - len - 1) : name);
    fc_buf_append(way, "", 1);
    const char *full = way->failed ? "" : (const char *)way->data + start;
    bool is_iri = way->failed || (fc_iri_ok(full) && fc_dsp_vocabulary_is_iri(full));
    way->len -= !way->failed;
    return is_iri;
}

/* -- fields ------------------------------------------------------------------------------------ */

/* Finds the index field for a one-step path, and removes the step if the document need not be
 * checked. False: the name is unknown. */
static bool find_field(bool in_full, bool of_things, enum fc_dsp_field *field, struct fc_buf *way)
{
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        struct fc_span ns = fc_span_str(fields[i].ns), word = fc_span_str(fields[i].word);
        struct fc_span full = fc_buf_span(way);
        if (full.len != ns.len + word.len || !fc_span_begins(full, ns) ||
            !fc_span_eq(fc_span(full.data + ns.len, word.len), word)) {
            continue;
        }
        *field = !of_things || has_things(fields[i].field) ? fields[i].field : FC_DSP_NO_FIELD;
        if (*field && (fields[i].said == NEVER || (fields[i].said == IN_FULL && !in_full)))
            fc_buf_clear(way);
        return true;
    }
    return in_full;
}

const char *fc_dsp_operand_read(const char *text, enum fc_dsp_field *field, struct fc_buf *way)
{
    static const char own[] = "properties.'"; /* EDC's name for an asset's properties */
    static const char unknown[] = "is unknown: use the full IRI of the property";
    struct fc_span steps[FC_DSP_WAY_MAX];
    size_t count = 0;
    const char *at = text + (strncmp(text, own, sizeof own - 1) == 0 ? sizeof own - 2 : 0);
    *field = FC_DSP_NO_FIELD;
    do {
        if (count == FC_DSP_WAY_MAX || (count > 0 && is_keyword(steps[count - 1])) ||
            !next_step(&at, &steps[count++])) {
            return "is malformed: use 'PROPERTY' or 'PROPERTY'.'PROPERTY'.'@id', with at most 4 "
                   "steps";
        }
    } while (*at);
    size_t properties = count - is_keyword(steps[count - 1]);
    for (size_t i = 0; i < properties; i++) {
        fc_buf_put(way, fc_span_str(i ? "\n" : ""));
        bool in_full = memchr(steps[i].data, ':', steps[i].len);
        if (!add_property(steps[i], way) || (properties > 1 && !in_full))
            return unknown;
    }
    if (properties == 0 && fc_span_eq(steps[0], fc_span_str("@id"))) {
        *field = FC_DSP_ID;
        return NULL;
    }
    bool in_full = properties > 0 && memchr(steps[0].data, ':', steps[0].len);
    if (properties == 1 && !find_field(in_full, count > 1, field, way))
        return unknown;
    if (properties < count && (properties == 0 || way->len > 0)) {
        fc_buf_put(way, fc_span_str(properties ? "\n" : ""));
        fc_buf_put(way, steps[count - 1]);
    }
    return NULL;
}
