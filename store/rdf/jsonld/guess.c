/* What lossless mode makes of members that no context defines. */
#include "store/rdf/jsonld/object.h"
#include "store/util/ascii.h"

static bool is_text_or_texts(const struct fc_json_view *value)
{
    if (value->kind != FC_JSON_ARRAY)
        return value->kind == FC_JSON_TEXT;
    const struct fc_json_view *item = value->first;
    while (item && item->kind == FC_JSON_TEXT)
        item = item->next;
    return item == NULL;
}

/* Whether another member is this keyword: the keyword itself, or else an alias of it. */
static bool is_given(const struct fc_ld_object *o, const struct fc_json_view *member,
                     enum fc_ld_keyword keyword, bool aliases)
{
    const struct fc_span text = fc_ld_keyword_text(keyword);
    for (const struct fc_json_view *m = o->element->first; m; m = m->next) {
        if (fc_span_eq(m->name, text))
            return true;
        if (aliases && m != member && m->name.len <= o->context->aliases) {
            const struct fc_ld_term *term = fc_ld_term_find(o->ld, o->context, m->name, m->hash);
            if (term && term->iri.keyword == keyword)
                return true;
        }
    }
    return false;
}

enum fc_ld_keyword fc_ld_guess_keyword(const struct fc_ld_object *o,
                                       const struct fc_json_view *member,
                                       const struct fc_ld_word *word)
{
    const enum fc_ld_keyword keyword = word->iri.keyword ? word->iri.keyword : word->likely;
    if (keyword != FC_LD_AT_ID && keyword != FC_LD_AT_TYPE)
        return keyword;
    if (keyword == FC_LD_AT_ID ? member->kind != FC_JSON_TEXT : !is_text_or_texts(member))
        return FC_LD_NO_KEYWORD;
    if (member->name.data[0] == '@' || (word->term && keyword == FC_LD_AT_TYPE))
        return keyword;
    o->ld->steps -= o->element->count < o->ld->steps ? o->element->count : o->ld->steps;
    return is_given(o, member, keyword, !word->term) ? FC_LD_NO_KEYWORD : keyword;
}

/* Any short word has the form of a language tag, so only common languages count. Indonesian, "id",
 * is left out. */
static bool is_language(struct fc_span tag)
{
    static const char codes[] =
        " af ar be bg bn br bs ca cs cy da de el en eo es et eu fa fi fo fr fy ga gd gl he hi hr hu"
        " hy is it ja ka kk kl ko la lb lt lv mk ms mt nb nl nn no oc pl pt rm ro ru se sk sl sq sr"
        " sv sw th tr uk ur vi zh bul ces cze dan deu dut ell eng est fin fra fre ger gle gre hrv"
        " hun isl ita lav lit mlt nld nor pol por ron rum rus slk slo slv spa swe ukr ";
    char code[5] = " ";
    size_t len = 0;
    for (; len < tag.len && len < 3 && fc_ascii_letter(tag.data[len]); len++)
        code[len + 1] = (char)(tag.data[len] | 0x20);
    code[len + 1] = ' ';
    return len >= 2 && (len == tag.len || (tag.data[len] == '-' && tag.len <= 16)) &&
           memcmp(code, " id ", 4) != 0 && memmem(codes, sizeof codes - 1, code, len + 2) != NULL;
}

static bool has_only_texts(const struct fc_json_view *member)
{
    return member->kind == FC_JSON_NULL || is_text_or_texts(member);
}

bool fc_ld_guess_language_map(struct fc_ld *ld, const struct fc_ld_context *context,
                              const struct fc_json_view *object, bool declared)
{
    bool languages = declared;
    for (const struct fc_json_view *m = object->first; m; m = m->next) {
        if (fc_span_eq(m->name, fc_span_str("@none")) && has_only_texts(m))
            continue;
        if (m->name.data[0] == '@' || !(declared || is_language(m->name)) || !has_only_texts(m) ||
            (!declared && fc_ld_term_find(ld, context, m->name, m->hash))) {
            return false;
        }
        languages = true;
    }
    return languages;
}
