#include "store/rdf/shacl/shapes.h"

#include <stdlib.h>

#include "store/rdf/graph/names.h"
#include "store/rdf/graph/nquads.h"
#include "store/rdf/shacl/compiled.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/sorted.h"
#include "store/util/text.h"

enum { QUOTED_BYTES = 200 }; /* a longer literal is truncated in messages */

const char *fc_shacl_component_iri(enum fc_shacl_component component)
{
#define ROW(name, label, parameter) FC_SHACL_NS label "ConstraintComponent",
    static const char *const iris[] = {FC_SHACL_COMPONENT_TABLE(ROW)};
#undef ROW
    return iris[component];
}

/* Returns the part of a language tag before its first hyphen: "de" for "de-AT". */
static struct fc_span primary_subtag(struct fc_span tag)
{
    return fc_span_take(&tag, '-');
}

/* How well a text's language suits the reader, from worst to best. */
enum { OTHER_LANGUAGE = 1, NO_LANGUAGE, ENGLISH, SAME_PRIMARY_SUBTAG, SAME_TAG };

static unsigned rank_language(struct fc_span tag, const char *language)
{
    struct fc_span primary = primary_subtag(tag);
    if (tag.len == 0)
        return NO_LANGUAGE;
    if (language && fc_ascii_eq(tag, language))
        return SAME_TAG;
    if (language && primary_subtag(fc_span_str(language)).len == primary.len &&
        strncasecmp(language, (const char *)primary.data, primary.len) == 0) {
        return SAME_PRIMARY_SUBTAG;
    }
    return fc_ascii_eq(primary, "en") ? ENGLISH : OTHER_LANGUAGE;
}

const char *fc_shacl_text(struct fc_shacl_texts texts, const char *language)
{
    const char *text = nullptr;
    unsigned best = 0;
    for (size_t i = 0; i < texts.count; i++) {
        unsigned rank = rank_language(texts.items[i].language, language);
        if (rank > best) {
            best = rank;
            text = (const char *)texts.items[i].text.data;
        }
    }
    return text;
}

void fc_shacl_shapes_destroy(struct fc_shacl_shapes *shapes)
{
    if (!shapes)
        return;
    for (size_t i = 0; i < shapes->regex_count; i++)
        fc_regex_destroy(shapes->regexes[i]);
    free(shapes->regexes);
    free(shapes->notices);
    free(shapes->targets);
    fc_shacl_graph_finish(&shapes->background);
    fc_arena_finish(&shapes->arena);
    free(shapes);
}

const struct fc_shacl_notice *fc_shacl_notices(const struct fc_shacl_shapes *shapes, size_t *count)
{
    *count = shapes->notice_count;
    return shapes->notices;
}

size_t fc_shacl_shape_count(const struct fc_shacl_shapes *shapes)
{
    return shapes->count;
}

const struct fc_shacl_shape *fc_shacl_shape_at(const struct fc_shacl_shapes *shapes, size_t index)
{
    return &shapes->list[index];
}

size_t fc_shacl_targeted_count(const struct fc_shacl_shapes *shapes)
{
    return shapes->targeted_count;
}

const struct fc_shacl_target *fc_shacl_targets_of(const struct fc_shacl_shapes *shapes,
                                                  enum fc_shacl_target_kind kind, fc_rdf_id term,
                                                  size_t *count)
{
    /* The targets are sorted by kind and then by term. */
    const struct fc_shacl_target *all = shapes->targets;
    size_t first = fc_lower_bound(i, shapes->target_count,
                                  all[i].kind != kind ? all[i].kind < kind : all[i].term < term);
    size_t end = first;
    while (end < shapes->target_count && all[end].kind == kind && all[end].term == term)
        end++;
    *count = end - first;
    return end > first ? all + first : nullptr;
}

void fc_shacl_term_put(struct fc_buf *out, const struct fc_rdf_term *term)
{
    size_t local_start;
    const struct fc_rdf_prefix *prefix =
        term->kind == FC_RDF_IRI ? fc_rdf_prefix_of(term->text, &local_start) : nullptr;
    struct fc_rdf_term shown = *term;
    if (prefix) {
        fc_buf_text(out, prefix->prefix);
        fc_buf_text(out, ":");
        fc_buf_append(out, term->text.data + local_start, term->text.len - local_start);
        return;
    }
    if (term->kind == FC_RDF_LITERAL)
        shown.text.len = fc_utf8_fit(term->text, QUOTED_BYTES);
    fc_nquads_put_verbatim(out, &shown);
    fc_buf_text(out, shown.text.len < term->text.len ? "..." : "");
}

void fc_shacl_path_put(struct fc_buf *out, const struct fc_shacl_path *path)
{
    static const struct {
        const char *before, *between, *after;
        int precedence;
    } syntax[] = {
        [FC_SHACL_PATH_PREDICATE] = {"", "", "", 4},
        [FC_SHACL_PATH_SEQUENCE] = {"", "/", "", 1},
        [FC_SHACL_PATH_ALTERNATIVE] = {"", "|", "", 0},
        [FC_SHACL_PATH_INVERSE] = {"^", "", "", 2},
        [FC_SHACL_PATH_ZERO_OR_MORE] = {"", "", "*", 3},
        [FC_SHACL_PATH_ONE_OR_MORE] = {"", "", "+", 3},
        [FC_SHACL_PATH_ZERO_OR_ONE] = {"", "", "?", 3},
    };
    if (path->kind == FC_SHACL_PATH_PREDICATE) {
        fc_shacl_term_put(out, &path->predicate);
        return;
    }
    fc_buf_text(out, syntax[path->kind].before);
    for (size_t i = 0; i < path->part_count; i++) {
        bool needs_parentheses =
            syntax[path->parts[i].kind].precedence <= syntax[path->kind].precedence;
        fc_buf_text(out, i > 0 ? syntax[path->kind].between : "");
        fc_buf_text(out, needs_parentheses ? "(" : "");
        fc_shacl_path_put(out, &path->parts[i]);
        fc_buf_text(out, needs_parentheses ? ")" : "");
    }
    fc_buf_text(out, syntax[path->kind].after);
}
