#include "node/control/i18n/violation.h"

#include <string.h>

#include "node/control/i18n/term_label.h"
#include "store/util/append.h"

/* Selects two messages for each violation code. "violation.<problem>" says what is wrong; a NULL
 * `problem` selects a generic text. "remedy.<fix>" says what to do, and `comparison` goes before
 * the limit in that message.
 *
 * For example, "min_count" with the limit 2 gives "There are too few values." and "Number of values
 * required: ≥ 2." */
static const struct remedy {
    const char *code, *problem, *fix, *comparison;
} remedies[] = {
    {"min_count", "too_few", "count", "≥"},
    {"max_count", "too_many", "count", "≤"},
    {"class", nullptr, "class", nullptr},
    {"datatype", nullptr, "datatype", nullptr},
    {"min_exclusive", nullptr, "range", ">"},
    {"min_inclusive", nullptr, "range", "≥"},
    {"max_exclusive", nullptr, "range", "<"},
    {"max_inclusive", nullptr, "range", "≤"},
    {"min_length", nullptr, "length", "≥"},
    {"max_length", nullptr, "length", "≤"},
    {"pattern", nullptr, "pattern", nullptr},
    {"language_in", nullptr, "language", nullptr},
    {"unique_lang", "too_many", "unique_lang", nullptr},
    {"equals", nullptr, "range", "="},
    {"disjoint", nullptr, "range", "≠"},
    {"less_than", nullptr, "range", "<"},
    {"less_than_or_equals", nullptr, "range", "≤"},
    {"closed", nullptr, "closed", nullptr},
    {"has_value", "missing", "in", nullptr},
    {"in", nullptr, "in", nullptr},
};

static const char *get_nonempty_text(const struct fc_json_value *violation, const char *member)
{
    const char *text = fc_json_get_text(violation, member);
    return text && text[0] ? text : nullptr;
}

/* Chooses the messages for a violation. `parameter` is the text from put_parameter. The fix "see"
 * is the fallback, which refers the reader to the requirement's English text. */
static struct remedy remedy_of(const struct fc_json_value *violation, const char *parameter)
{
    const char *code = get_nonempty_text(violation, "code");
    if (code && strcmp(code, "min_count") == 0 && strcmp(parameter, "1") == 0)
        return (struct remedy){.problem = "missing", .fix = "add"};
    /* For sh:nodeKind, the parameter names the allowed kinds. Suggest a link if it allows IRIs but
     * no literals, and text in the opposite case. */
    if (code && strcmp(code, "node_kind") == 0 && !strcasestr(parameter, "literal"))
        return (struct remedy){.fix = strstr(parameter, "IRI") ? "link" : "see"};
    if (code && strcmp(code, "node_kind") == 0 && !strstr(parameter, "IRI"))
        return (struct remedy){.fix = "text"};
    for (size_t i = 0; code && i < sizeof remedies / sizeof remedies[0]; i++)
        if (strcmp(code, remedies[i].code) == 0)
            return remedies[i];
    return (struct remedy){.fix = "see"};
}

/* Appends the constraint's limit, or else its allowed values, and a terminating NUL. */
static void put_parameter(const struct fc_json_value *violation, struct fc_buf *out)
{
    const struct fc_json_value *allowed = fc_json_get(violation, "allowed");
    const char *limit = get_nonempty_text(violation, "limit");
    for (size_t i = 0; !limit && i < fc_json_count(allowed); i++) {
        const char *value = fc_json_as_text(fc_json_at(allowed, i));
        fc_buf_text(out, i > 0 ? ", " : "");
        fc_buf_text(out, value ? value : "");
    }
    if (limit)
        fc_buf_text(out, limit);
    else if (fc_json_as_int(fc_json_get(violation, "allowed_more")) > 0)
        fc_buf_text(out, ", …");
    fc_buf_append(out, "", 1);
}

/* Appends the message "<prefix>.<name>". A message has at most one placeholder, which is replaced
 * by `comparison` and `value`; both may be NULL. */
static void put_message(const struct fc_words *words, const char *prefix, const char *name,
                        const char *comparison, const char *value, struct fc_buf *out)
{
    char key[64];
    snprintf(key, sizeof key, "%s.%s", prefix, name);
    const char *text = fc_word(words, key);
    const char *open = text ? strchr(text, '{') : nullptr,
               *close = open ? strchr(open, '}') : nullptr;
    if (!close) {
        fc_buf_text(out, text ? text : key);
        return;
    }
    fc_buf_append(out, text, (size_t)(open - text));
    if (comparison) {
        fc_buf_text(out, comparison);
        fc_buf_text(out, " ");
    }
    if (value)
        fc_buf_text(out, value);
    fc_buf_text(out, close + 1);
}

static void put_subject(const struct fc_json_value *violation, struct fc_buf *out)
{
    const char *focus = get_nonempty_text(violation, "focus_class"),
               *label = get_nonempty_text(violation, "label");
    const char *property = label ? label : get_nonempty_text(violation, "property");
    fc_buf_text(out, focus ? focus : "");
    fc_buf_text(out, focus && property ? " › " : "");
    fc_buf_text(out, property ? property : "");
}

void fc_violation_words(const struct fc_words *words, const struct fc_json_value *violation,
                        struct fc_violation_words *out)
{
    const char *value = get_nonempty_text(violation, "value");
    struct fc_buf parameter_buf = {};
    *out = (struct fc_violation_words){};
    put_parameter(violation, &parameter_buf);
    const char *parameter = parameter_buf.failed ? "" : (const char *)parameter_buf.data;
    struct remedy remedy = remedy_of(violation, parameter);
    if (!remedy.problem)
        remedy.problem = value ? "value" : "unmet";

    put_subject(violation, &out->subject);
    put_message(words, "violation", remedy.problem, nullptr, value, &out->problem);
    put_message(words, "remedy", remedy.fix, remedy.comparison, parameter, &out->fix);
    out->detail =
        strcmp(remedy.fix, "see") == 0 ? get_nonempty_text(violation, "expected") : nullptr;
    fc_buf_finish(&parameter_buf);
}

void fc_violation_words_labelled(const struct fc_words *words,
                                 const struct fc_json_value *violation,
                                 struct fc_violation_words *out)
{
    const char *focus = get_nonempty_text(violation, "focus_class");
    const char *path = get_nonempty_text(violation, "path");
    const char *label = get_nonempty_text(violation, "label");
    const char *property = label ? label : get_nonempty_text(violation, "property");
    fc_violation_words(words, violation, out);
    out->subject.len = 0;
    if (focus)
        fc_term_label_class(words, focus, &out->subject);
    if (focus && (property || path))
        fc_buf_text(&out->subject, " › ");
    /* A path of several steps is no IRI. */
    if (path && strchr(path, ':') && !strpbrk(path, " <>|^"))
        fc_term_label_property(words, path, label, &out->subject);
    else if (property)
        fc_buf_text(&out->subject, property);
}

void fc_violation_words_finish(struct fc_violation_words *text)
{
    fc_buf_finish(&text->subject);
    fc_buf_finish(&text->problem);
    fc_buf_finish(&text->fix);
}
