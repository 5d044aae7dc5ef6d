#include <string.h>

#include "store/base/text.h"
#include "store/document/priv.h"
#include "store/text/html.h"

/* The node that a reference points to, or the value itself. */
const struct fc_tree *fc_doc_resolve(const struct fc_doc *r, const struct fc_tree *value)
{
    const char *id = fc_tree_is_object(value) ? fc_tree_id(value) : fc_tree_text(value);
    for (size_t i = 0; id && i < r->subject_count; i++) {
        const char *other = fc_tree_id(r->subjects[i].node);
        if (other && strcmp(other, id) == 0)
            return r->subjects[i].node;
    }
    return value;
}

static const char *language_map_text(struct fc_doc_question *q, const struct fc_tree *map,
                                     unsigned depth)
{
    const char *key, *found = NULL, *language = NULL;
    const struct fc_tree *value;
    void *cursor = NULL;
    while ((key = fc_tree_next(map, &cursor, &value))) {
        if (!fc_language_ok(key) || strcmp(key, "id") == 0)
            continue;
        const char *text = fc_doc_value_text(q, value, depth + 1);
        if (!text || (found && strncmp(key, "en", 2) != 0))
            continue;
        found = text;
        language = key;
    }
    if (found)
        q->language = language;
    return found;
}

static const char *array_text(struct fc_doc_question *q, const struct fc_tree *array,
                              unsigned depth)
{
    const char *found = NULL, *language = NULL;
    for (size_t i = 0; i < fc_tree_count(array) && i < FC_DOC_ITEMS_MAX; i++) {
        q->language = NULL;
        const char *text = fc_doc_value_text(q, fc_tree_at(array, i), depth + 1);
        if (!text)
            continue;
        bool english = q->language && strncmp(q->language, "en", 2) == 0;
        if (!found || english) {
            found = text;
            language = q->language;
        }
        if (english)
            break;
    }
    q->language = language;
    return found;
}

static const char *object_text(struct fc_doc_question *q, const struct fc_tree *object,
                               unsigned depth)
{
    static const struct fc_name wraps[] = {FC_NAME("@value"), FC_NAME("@list"), FC_NAME("@set")};
    const char *text = NULL;
    for (size_t i = 0; i < sizeof wraps / sizeof wraps[0]; i++) {
        const struct fc_tree *value = fc_tree_find_exact(object, wraps[i]);
        if (!value)
            continue;
        text = fc_doc_value_text(q, value, depth + 1);
        const char *language = fc_tree_text(fc_tree_exact(object, "@language"));
        if (text && language)
            q->language = language;
        return text;
    }
    const struct fc_name *names = q->rule->inside;
    const struct fc_tree *value;
    while (!text && (value = fc_tree_find_next(object, &names)))
        text = fc_doc_value_text(q, value, depth + 1);
    if (!text && q->rule->iris)
        text = fc_tree_id(object);
    return text ? text : language_map_text(q, object, depth);
}

const char *fc_doc_value_text(struct fc_doc_question *q, const struct fc_tree *value,
                              unsigned depth)
{
    if (!value || depth > FC_DOC_VALUE_DEPTH_MAX)
        return NULL;
    if (fc_tree_is_object(value))
        return object_text(q, value, depth);
    if (fc_tree_is_array(value))
        return array_text(q, value, depth);
    const char *text = fc_tree_text(value);
    return text && text[0] != '\0' ? text : NULL;
}

/* Applies a rule to a node, directly or through its references. */
const char *fc_doc_answer(struct fc_doc_question *q, const struct fc_tree *node, unsigned hops)
{
    const char *text = NULL;
    const struct fc_name *names = q->rule->names, *via = q->rule->via;
    const struct fc_tree *value, *list;
    while (!text && (value = fc_tree_find_next(node, &names)))
        text = fc_doc_value_text(q, value, 0);
    while (!text && hops > 0 && (list = fc_tree_find_next(node, &via))) {
        for (size_t k = 0; !text && k < fc_tree_count(list) && k < FC_DOC_VIA_MAX; k++) {
            const struct fc_tree *other = fc_doc_resolve(q->r, fc_tree_at(list, k));
            if (fc_tree_is_object(other))
                text = fc_doc_answer(q, other, hops - 1);
        }
    }
    return text;
}

char *fc_doc_copy(struct fc_doc *r, const char *text, size_t bytes_max)
{
    size_t len = text ? strlen(text) : 0;
    if (len == 0)
        return NULL;
    /* HTML is longer than its text, so it is converted before it is truncated. */
    bool html = fc_html_may_be(fc_span(text, len)) && !fc_iri_ok(text);
    len = html ? len : fc_utf8_fit(fc_span(text, len), bytes_max);
    char *copy = fc_arena_take(&r->out->arena, len + 1);
    if (!copy) {
        fc_doc_fail(r, FC_E_NOMEM, "out of memory");
        return NULL;
    }
    memcpy(copy, text, len);
    copy[len] = '\0';
    if (html) {
        len = fc_html_read(copy, len);
        copy[fc_utf8_fit(fc_span(copy, len), bytes_max)] = '\0';
    }
    return copy[0] != '\0' ? copy : NULL;
}

char *fc_doc_ask(struct fc_doc_question *q, enum fc_document_field field, size_t bytes_max)
{
    q->rule = fc_document_rule(field);
    q->language = NULL;
    const char *text = fc_doc_answer(q, q->subject->node, 2);
    if (!text && q->subject->credential) {
        text = fc_doc_answer(q, q->subject->credential, 0);
        q->r->from_credential |= text ? 1u << field : 0;
    }
    char *iri = text && q->rule->iris ? fc_doc_expand_short(q->r, q->subject, text) : NULL;
    return iri ? iri : fc_doc_copy(q->r, text, bytes_max);
}
