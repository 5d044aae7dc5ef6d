#include "node/ingest/protocols/oai_response.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/base/list.h"

struct declaration { /* a namespace declared by an enclosing element */
    unsigned depth;
    char *text; /* xmlns:dc="..." with a leading space */
    size_t name_len;
};
struct reading {
    struct fc_oai_response *answer;
    unsigned depth;
    struct declaration *declared;
    size_t declared_count, declared_cap;
    struct fc_buf text; /* of the current element */
    /* The current record. */
    bool header, metadata, deleted;
    char id[1024];
    struct fc_buf document;
    unsigned document_depth;      /* depth of its root while that is open, else 0 */
    const uint8_t *document_rest; /* just after the root's start tag */
};

static const char *local(const char *name)
{
    const char *colon = strchr(name, ':');
    return colon ? colon + 1 : name;
}

static const char *attribute(const char **attributes, const char *name)
{
    for (; attributes[0] && attributes[1]; attributes += 2)
        if (strcmp(attributes[0], name) == 0)
            return attributes[1];
    return NULL;
}

static void copy(char *out, size_t size, struct fc_span text)
{
    while (text.len > 0 && memchr(" \t\r\n", text.data[0], 4))
        text = fc_span(text.data + 1, text.len - 1);
    while (text.len > 0 && memchr(" \t\r\n", text.data[text.len - 1], 4))
        text.len--;
    size_t len = text.len < size ? text.len : 0;
    memcpy(out, text.len > 0 ? text.data : (const uint8_t *)"", len);
    out[len] = 0;
}

/* -- a record's metadata as a document --------------------------------------------------------- */

static enum fc_err declare(struct reading *r, const char **attributes)
{
    for (; attributes[0] && attributes[1]; attributes += 2) {
        struct declaration one = {r->depth, NULL, strlen(attributes[0])};
        if (strncmp(attributes[0], "xmlns", 5) != 0 || strpbrk(attributes[1], "\"<&"))
            continue;
        if (!fc_list_room(r->declared, r->declared_count, r->declared_cap) ||
            asprintf(&one.text, " %s=\"%s\"", attributes[0], attributes[1]) < 0)
            return FC_E_NOMEM;
        r->declared[r->declared_count++] = one;
    }
    return FC_OK;
}

static void leave(struct reading *r)
{
    while (r->declared_count > 0 && r->declared[r->declared_count - 1].depth == r->depth)
        free(r->declared[--r->declared_count].text);
}

/* Whether an inner declaration shadows this one. */
static bool is_hidden(const struct reading *r, size_t index, const char **attributes)
{
    const struct declaration *one = &r->declared[index];
    for (; attributes[0] && attributes[1]; attributes += 2)
        if (strlen(attributes[0]) == one->name_len &&
            memcmp(attributes[0], one->text + 1, one->name_len) == 0)
            return true;
    for (size_t i = index + 1; i < r->declared_count; i++)
        if (r->declared[i].name_len == one->name_len &&
            memcmp(r->declared[i].text, one->text, one->name_len + 1) == 0)
            return true;
    return false;
}

/* Writes the root element with the namespace declarations that it inherits. */
static enum fc_err begin_document(struct reading *r, const char **attributes, struct fc_span tag)
{
    size_t end = tag.len > 0 ? tag.len - 1 : 0;
    end -= end > 0 && tag.data[end - 1] == '/';
    fc_buf_clear(&r->document);
    fc_buf_append(&r->document, tag.data, end);
    for (size_t i = 0; i < r->declared_count; i++)
        if (!is_hidden(r, i, attributes))
            fc_buf_append(&r->document, r->declared[i].text, strlen(r->declared[i].text));
    fc_buf_append(&r->document, tag.data + end, tag.len - end);
    r->document_depth = r->depth;
    r->document_rest = tag.data + tag.len;
    return fc_buf_check(&r->document);
}

static enum fc_err end_document(struct reading *r, struct fc_span tag)
{
    const uint8_t *end = tag.data + tag.len;
    if (tag.len > 0)
        fc_buf_append(&r->document, r->document_rest, (size_t)(end - r->document_rest));
    r->document_depth = 0;
    return fc_buf_check(&r->document);
}

/* -- elements ---------------------------------------------------------------------------------- */

static enum fc_err start(void *ctx, const char *name, const char **attributes, struct fc_span tag)
{
    struct reading *r = ctx;
    const char *word = local(name);
    r->depth++;
    if (r->document_depth > 0)
        return FC_OK;
    if (r->metadata)
        return begin_document(r, attributes, tag);
    r->text.len = 0;
    if (strcmp(word, "record") == 0) {
        r->id[0] = 0;
        r->deleted = false;
        fc_buf_clear(&r->document);
    } else if (strcmp(word, "header") == 0) {
        const char *status = attribute(attributes, "status");
        r->header = true;
        r->deleted = status && strcmp(status, "deleted") == 0;
    } else if (strcmp(word, "error") == 0) {
        const char *code = attribute(attributes, "code");
        copy(r->answer->error, sizeof r->answer->error, fc_span_str(code ? code : "unknown"));
    }
    r->metadata = strcmp(word, "metadata") == 0;
    return declare(r, attributes);
}

static unsigned rank(const char *format)
{
    return strcasestr(format, "dcat")      ? 3
           : strcmp(format, "rdf") == 0    ? 2
           : strcmp(format, "oai_dc") == 0 ? 1
                                           : 0;
}

/* Stores the text of a leaf element. */
static void take_text(struct reading *r, const char *word)
{
    struct fc_oai_response *answer = r->answer;
    char format[FC_OAI_TEXT_BYTES] = "";
    const struct {
        const char *word;
        char *out;
        size_t size;
    } texts[] = {{"responseDate", answer->date, sizeof answer->date},
                 {"error", answer->reason, sizeof answer->reason},
                 {"deletedRecord", answer->deleted, sizeof answer->deleted},
                 {"resumptionToken", answer->token, sizeof answer->token},
                 {"metadataPrefix", format, sizeof format}};
    if (r->header && strcmp(word, "identifier") == 0)
        copy(r->id, sizeof r->id, fc_buf_span(&r->text));
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        if (strcmp(word, texts[i].word) == 0)
            copy(texts[i].out, texts[i].size, fc_buf_span(&r->text));
    if (strcmp(word, "metadataPrefix") == 0 && rank(format) > rank(answer->format))
        snprintf(answer->format, sizeof answer->format, "%s", format);
}

static enum fc_err end(void *ctx, const char *name, struct fc_span tag)
{
    struct reading *r = ctx;
    struct fc_oai_response *answer = r->answer;
    const char *word = local(name);
    enum fc_err err = FC_OK;
    if (r->document_depth > 0) {
        err = r->depth == r->document_depth ? end_document(r, tag) : FC_OK;
    } else {
        take_text(r, word);
        leave(r);
        r->header = r->header && strcmp(word, "header") != 0;
        r->metadata = r->metadata && strcmp(word, "metadata") != 0;
        r->text.len = 0;
        if (strcmp(word, "record") == 0) {
            answer->records++;
            if (answer->record && r->id[0])
                err = answer->record(answer->ctx, r->id,
                                     r->deleted ? fc_span("", 0) : fc_buf_span(&r->document));
        }
    }
    r->depth--;
    return err;
}

static enum fc_err text(void *ctx, struct fc_span piece)
{
    struct reading *r = ctx;
    if (r->document_depth > 0 || r->text.len + piece.len > FC_OAI_TOKEN_BYTES)
        return FC_OK;
    fc_buf_append(&r->text, piece.data, piece.len);
    return fc_buf_check(&r->text);
}

bool fc_oai_is_answer(struct fc_span bytes)
{
    static const char space[] = "openarchives.org/OAI/2.0/";
    struct fc_span head = fc_span(bytes.data, bytes.len < 4096 ? bytes.len : 4096);
    return memmem(head.data, head.len, "OAI-PMH", 7) &&
           memmem(head.data, head.len, space, sizeof space - 1);
}

enum fc_err fc_oai_response_read(struct fc_span bytes, struct fc_oai_response *answer,
                                 struct fc_rdf_diagnostics *odds, struct fc_rdf_fault *fault)
{
    struct reading r = {.answer = answer};
    const struct fc_xml_events events = {&r, start, end, text};
    enum fc_err err = fc_xml_events_read(bytes, &events, odds, fault);
    while (r.declared_count > 0)
        free(r.declared[--r.declared_count].text);
    free(r.declared);
    fc_buf_finish(&r.text);
    fc_buf_finish(&r.document);
    return err;
}
