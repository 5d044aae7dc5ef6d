/* Heuristics of lossless mode (lossless.h), which reads what a publisher meant even if no context
 * defines it. The keys "id" and "type" may stand for @id and @type, and an object such as {"de":
 * "Haus", "en": "house"} may be a language map. */
#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"
#include "store/util/ascii.h"

static bool is_string_or_strings(const struct fc_json_view *value)
{
    if (value->kind != FC_JSON_ARRAY)
        return value->kind == FC_JSON_TEXT;
    const struct fc_json_view *item = value->first;
    while (item && item->kind == FC_JSON_TEXT)
        item = item->next;
    return item == nullptr;
}

/* Whether the object has a key that is the keyword itself. With `with_aliases`, a key that the
 * context defines as an alias of the keyword counts too, unless that key is `member`. */
static bool has_keyword(const struct fc_ld_object *object, const struct fc_json_view *member,
                        enum fc_ld_keyword keyword, bool with_aliases)
{
    const struct fc_span text = fc_ld_keyword_text(keyword);
    for (const struct fc_json_view *other = object->element->first; other; other = other->next) {
        if (fc_span_eq(other->name, text))
            return true;
        if (with_aliases && other != member && other->name.len <= object->context->alias_len_max) {
            const struct fc_ld_term *term =
                fc_ld_term_find(object->ld, object->context, other->name, other->hash);
            if (term && term->iri.keyword == keyword)
                return true;
        }
    }
    return false;
}

/* Returns the keyword that `member` stands for, or FC_LD_NO_KEYWORD if it is to be kept as a
 * property. `symbol` describes the member's key. Its `iri.keyword` is set for a keyword or a
 * defined alias, its `term` for a defined key, and its `guessed_keyword` for an undefined "id" or
 * "type". */
enum fc_ld_keyword fc_ld_guess_keyword(const struct fc_ld_object *object,
                                       const struct fc_json_view *member,
                                       const struct fc_ld_symbol *symbol)
{
    const enum fc_ld_keyword keyword =
        symbol->iri.keyword ? symbol->iri.keyword : symbol->guessed_keyword;
    if (keyword != FC_LD_AT_ID && keyword != FC_LD_AT_TYPE)
        return keyword;
    if (keyword == FC_LD_AT_ID && member->kind != FC_JSON_TEXT)
        return FC_LD_NO_KEYWORD;
    if (keyword == FC_LD_AT_TYPE && !is_string_or_strings(member))
        return FC_LD_NO_KEYWORD;
    /* A literal "@id" or "@type" always counts. So does a defined alias of @type, since an object
     * may have several keys for its types. */
    if (member->name.data[0] == '@' || (symbol->term && keyword == FC_LD_AT_TYPE))
        return keyword;

    /* Two cases remain, in which the key counts as the keyword only if the object has no better
     * key. A defined alias of @id stays a property if the object also has "@id". An undefined "id"
     * or "type" stays a property if the object has the keyword or a defined alias of it. The search
     * for such a key is charged to the work budget. */
    fc_ld_spend_unchecked(object->ld, object->element->count);
    return has_keyword(object, member, keyword, !symbol->term) ? FC_LD_NO_KEYWORD : keyword;
}

/* Whether a key is the tag of a common language. The syntax alone would not tell, since any short
 * word has the form of a language tag. Indonesian is left out, because its tag is "id". */
static bool is_language(struct fc_span tag)
{
    static const char common_languages[] =
        " af ar be bg bn br bs ca cs cy da de el en eo es et eu fa fi fo fr fy ga gd gl he hi hr hu"
        " hy is it ja ka kk kl ko la lb lt lv mk ms mt nb nl nn no oc pl pt rm ro ru se sk sl sq sr"
        " sv sw th tr uk ur vi zh bul ces cze dan deu dut ell eng est fin fra fre ger gle gre hrv"
        " hun isl ita lav lit mlt nld nor pol por ron rum rus slk slo slv spa swe ukr ";
    /* The primary subtag in lower case, between spaces as in `common_languages`. */
    char needle[5] = " ";
    size_t len = 0;
    for (; len < tag.len && len < 3 && fc_ascii_letter(tag.data[len]); len++)
        needle[len + 1] = (char)(tag.data[len] | 0x20);
    needle[len + 1] = ' ';

    enum { TAG_LEN_MAX = 16 };
    const bool has_subtags = len < tag.len && tag.data[len] == '-' && tag.len <= TAG_LEN_MAX;
    if (len < 2 || (len < tag.len && !has_subtags))
        return false;
    return memcmp(needle, " id ", 4) != 0 &&
           memmem(common_languages, sizeof common_languages - 1, needle, len + 2) != nullptr;
}

static bool is_null_or_strings(const struct fc_json_view *member)
{
    return member->kind == FC_JSON_NULL || is_string_or_strings(member);
}

/* Whether `object` is a language map. `declared` is true if its term has "@container":
 * "@language". */
bool fc_ld_guess_language_map(struct fc_ld *ld, const struct fc_ld_context *context,
                              const struct fc_json_view *object, bool declared)
{
    bool is_map = declared;
    /* Every value must be null or strings, and no key but "@none" may be a keyword. An undeclared
     * map also needs at least one other key, and each must be a common language that the context
     * does not define as a term. */
    for (const struct fc_json_view *member = object->first; member; member = member->next) {
        if (fc_span_eq(member->name, fc_span_str("@none")) && is_null_or_strings(member))
            continue;
        if (member->name.data[0] == '@')
            return false;
        if (!declared && !is_language(member->name))
            return false;
        if (!is_null_or_strings(member))
            return false;
        if (!declared && fc_ld_term_find(ld, context, member->name, member->hash))
            return false;
        is_map = true;
    }
    return is_map;
}
