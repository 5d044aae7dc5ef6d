#include "node/control/i18n/term_label.h"

#include <string.h>

#include "node/control/i18n/files.h"
#include "store/util/append.h"

static const struct fc_json_value *terms(const char *member)
{
    static const uint8_t bytes[] = {
#embed "../../web/terms.json"
    };
    static struct fc_lazy_json file = {.bytes = {bytes, sizeof bytes}};
    return fc_json_get(fc_lazy_json_get(&file), member);
}

static const char *local_name(const char *iri)
{
    const char *name = iri;
    for (const char *at = iri; at[0] && at[1]; at++)
        if (strchr("/#:", *at))
            name = at + 1;
    return name;
}

static bool is_lower(char c)
{
    return c >= 'a' && c <= 'z';
}

static void put_capitalised(const char *text, struct fc_buf *out)
{
    if (is_lower(text[0]))
        fc_buf_format(out, "%c", *text++ - 'a' + 'A');
    fc_buf_text(out, text);
}

/* "Service offering" for gx:ServiceOffering. */
static void put_spelled_out(const char *iri, struct fc_buf *out)
{
    const char *name = local_name(iri);
    for (const char *at = name; *at; at++)
        if (at == name && is_lower(*at))
            fc_buf_format(out, "%c", *at - 'a' + 'A');
        else if (at > name && is_lower(at[-1]) && *at >= 'A' && *at <= 'Z' && is_lower(at[1]))
            fc_buf_format(out, " %c", *at - 'A' + 'a');
        else
            fc_buf_append(out, *at == '_' ? " " : at, 1);
}

static bool is_well_known(struct fc_span space)
{
    const struct fc_json_value *namespaces = terms("namespaces");
    for (size_t i = 0; i < fc_json_count(namespaces); i++)
        if (fc_span_eq(space, fc_span_str(fc_json_as_text(fc_json_at(namespaces, i)))))
            return true;
    return false;
}

void fc_term_label_property(const struct fc_words *words, const char *iri, const char *name,
                            struct fc_buf *out)
{
    const char *local = local_name(iri);
    const char *key = fc_json_get_text(terms("properties"), local);
    const char *text =
        key ? fc_word(words, key) : fc_word_of(words, "property", fc_span_str(local));
    /* The suffix tells adms:identifier from dct:identifier, which has the same message. */
    const char *suffix = strcmp(iri, "http://www.w3.org/ns/adms#identifier") == 0 ? " (ADMS)" : "";
    if (text && is_well_known(fc_span(iri, (size_t)(local - iri))))
        fc_buf_format(out, "%s%s", text, suffix);
    else if (name)
        put_capitalised(name, out);
    else
        put_spelled_out(iri, out);
}

void fc_term_label_class(const struct fc_words *words, const char *iri, struct fc_buf *out)
{
    const char *key = fc_json_get_text(terms("classes"), iri);
    if (key)
        fc_buf_text(out, fc_word(words, key));
    else
        put_spelled_out(iri, out);
}
