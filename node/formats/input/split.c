#include "node/formats/input/split.h"

#include "node/formats/input/elements.h"
#include "node/formats/input/graph.h"
#include "store/model/document/text.h"

/* -- positions --------------------------------------------------------------------------------- */

struct splitting {
    const struct fc_split *split;
    struct fc_span text;
    const uint8_t *at; /* the position of line and column */
    unsigned line, column;
};

/* Advances line and column; columns count characters, not bytes. */
static void count_to(struct splitting *s, const uint8_t *to)
{
    if (to < s->at) {
        s->at = s->text.data;
        s->line = s->column = 1;
    }
    for (; s->at < to; s->at++) {
        if (*s->at == '\n') {
            s->line++;
            s->column = 1;
        } else {
            s->column += (*s->at & 0xc0) != 0x80;
        }
    }
}

static void tell(struct splitting *s, const uint8_t *at, const char *text)
{
    count_to(s, at);
    s->split->fault(s->split->ctx, s->line, s->column, text);
}

/* -- documents --------------------------------------------------------------------------------- */

/* Services return a JWT as a JSON string: strip the quotes. */
static struct fc_span unquoted(struct fc_span document)
{
    struct fc_jwt jwt;
    if (document.len == 0)
        return document;
    size_t start = fc_elements_skip_blanks(document, 0);
    struct fc_span text = fc_elements_trim(fc_span(document.data + start, document.len - start));
    if (text.len < 2 || text.data[0] != '"' || text.data[text.len - 1] != '"')
        return document;
    struct fc_span inside = fc_span(text.data + 1, text.len - 2);
    return fc_jwt_split(inside, &jwt) ? inside : document;
}

static enum fc_err give(void *ctx, const uint8_t *begins, struct fc_span document)
{
    struct splitting *s = ctx;
    if (document.data == s->text.data && document.len == s->text.len)
        return s->split->each(s->split->ctx, 0, 0, unquoted(document));
    count_to(s, begins);
    return s->split->each(s->split->ctx, s->line, s->column, unquoted(document));
}

static enum fc_err split_array(struct splitting *s, struct fc_span array)
{
    struct fc_elements elements = fc_elements_of(array);
    struct fc_span element;
    bool graph = false;
    enum fc_err err = fc_split_graph(array, s, give, &graph);
    if (err == FC_E_BOUND && graph) {
        tell(s, array.data,
             "its nodes refer to one another too often (the limit is 1,048,576 references "
             "followed): see fedcat import");
        return FC_OK;
    }
    if (err != FC_OK || graph)
        return err;
    while (err == FC_OK && fc_elements_next(&elements, &element))
        if (element.len > 0)
            err = give(s, element.data, element);
        else
            tell(s, element.data, "extra comma or missing document");
    size_t behind = fc_elements_skip_blanks(array, elements.pos + 1);
    if (err == FC_OK && !elements.ended)
        tell(s, array.data + array.len, "the array is not closed: the file may be truncated");
    else if (err == FC_OK && behind < array.len)
        tell(s, array.data + behind, "unexpected data after the end of the array");
    return err;
}

static bool opens(struct fc_span text, size_t pos)
{
    return pos < text.len && (text.data[pos] == '{' || text.data[pos] == '[');
}

enum fc_err fc_split_text(const struct fc_split *split, struct fc_span text)
{
    struct splitting s = {.split = split, .text = text, .at = text.data, .line = 1, .column = 1};
    size_t pos = fc_elements_skip_blanks(text, 0);
    size_t next = opens(text, pos) ? fc_elements_skip_blanks(text, fc_elements_value_end(text, pos))
                                   : text.len;
    enum fc_err err = FC_OK;
    if (next == text.len || !opens(text, next)) { /* a single value: keep the whole text */
        return pos < text.len && text.data[pos] == '[' ? split_array(&s, text)
                                                       : give(&s, text.data, text);
    }
    while (err == FC_OK && pos < text.len) {
        size_t end = opens(text, pos) ? fc_elements_value_end(text, pos) : text.len;
        struct fc_span value = fc_span(text.data + pos, end - pos);
        err = value.data[0] == '[' ? split_array(&s, value) : give(&s, value.data, value);
        pos = fc_elements_skip_blanks(text, end);
    }
    return err;
}
