/* JSON-LD into statements, against the W3C's own tests of it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/jsonld/jsonld.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"
#include "store/util/json/json.h"
#include "store/util/os/file.h"
#include "tests/support/data.h"
#include "tests/support/rdf.h"

enum { TEXT_MAX = 1024 * 1024, SAID_BYTES = 8192 };

struct suite {
    const char *base;
};

static bool read_file(const char *name, struct fc_buf *text)
{
    char path[1024];
    (void)snprintf(path, sizeof path, "%s/%s", data_path("w3c/json-ld"), name);
    return fc_file_read(path, TEXT_MAX, text) == FC_OK;
}

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    const struct suite *suite = ctx;
    char name[512];
    size_t len = strlen(suite->base);
    if (!fc_span_begins(address, fc_span_str(suite->base)))
        return FC_E_MISSING;
    (void)snprintf(name, sizeof name, "%.*s", (int)(address.len - len), address.data + len);
    return read_file(name, text) ? FC_OK : FC_E_MISSING;
}

/* -- statements as N-Quads, and N-Quads as a graph --------------------------------------------- */

struct writing {
    FILE *out;
    bool generalized;
};

static void write_term(FILE *out, const struct fc_rdf_term *term)
{
    if (term->kind == FC_RDF_IRI)
        (void)fprintf(out, "<%.*s> ", (int)term->text.len, (const char *)term->text.data);
    if (term->kind == FC_RDF_BLANK) { /* ours begin with a digit, the document's with a colon */
        bool own = term->text.data[0] != ':';
        (void)fprintf(out, "_:%s%.*s ", own ? "own" : "d", (int)(term->text.len - !own),
                      (const char *)term->text.data + !own);
    }
    if (term->kind != FC_RDF_LITERAL)
        return;
    (void)fputc('"', out);
    for (size_t i = 0; i < term->text.len; i++) {
        uint8_t c = term->text.data[i];
        if (c == '"' || c == '\\' || c < ' ')
            (void)fprintf(out, "\\u%04X", c ? c : 0xe000); /* no text of ours has a zero */
        else
            (void)fputc(c, out);
    }
    (void)fputc('"', out);
    if (term->language.len > 0)
        (void)fprintf(out, "@%.*s", (int)term->language.len, (const char *)term->language.data);
    else if (term->datatype.len > 0)
        (void)fprintf(out, "^^<%.*s>", (int)term->datatype.len, (const char *)term->datatype.data);
    (void)fputc(' ', out);
}

static enum fc_err write_statement(void *ctx, const struct fc_ld_statement *statement)
{
    struct writing *w = ctx;
    if (!fc_ld_well_formed(statement, w->generalized))
        return FC_OK;
    for (size_t i = 0; i < FC_LD_TERMS; i++)
        if (i != FC_LD_GRAPH || statement->parts[i]->term.text.len > 0)
            write_term(w->out, &statement->parts[i]->term);
    (void)fputs(".\n", w->out);
    return FC_OK;
}

/* Past the term that a line of N-Quads goes on with. */
static const char *skip_term(const char *at)
{
    if (*at == '"')
        for (at++; *at != '"'; at++)
            at += *at == '\\';
    while (*at != ' ' && *at != '\n')
        at++;
    return at;
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Each line once. */
static char *set_of(const char *quads)
{
    char *lines[4096], *copy = strdup(quads), *all = nullptr, *rest;
    size_t count = 0, len;
    FILE *out = open_memstream(&all, &len);
    for (char *line = strtok_r(copy, "\n", &rest); line; line = strtok_r(nullptr, "\n", &rest)) {
        assert_true(count < sizeof lines / sizeof lines[0]);
        lines[count++] = line;
    }
    qsort(lines, count, sizeof lines[0], by_text);
    for (size_t i = 0; i < count; i++)
        if (i == 0 || strcmp(lines[i], lines[i - 1]) != 0)
            (void)fprintf(out, "%s\n", lines[i]);
    (void)fclose(out);
    free(copy);
    return all;
}

/* A quad is a node with four properties, so that two sets of quads are compared as graphs are. */
static char *canonical(const char *given)
{
    char *turtle = nullptr, *text = nullptr, *quads = set_of(given);
    size_t len = 0;
    struct fc_rdf *rdf;
    struct fc_error fault;
    FILE *out = open_memstream(&turtle, &len);
    for (const char *line = quads; *line; line = strchr(line, '\n') + 1) {
        const char *at = line;
        (void)fputs("[]", out);
        for (int part = 0; *(at += strspn(at, " ")) != '.'; part++) {
            const char *end = skip_term(at);
            (void)fprintf(out, "%s <u:%d> %.*s", part ? ";" : "", part, (int)(end - at), at);
            at = end;
        }
        (void)fputs(" .\n", out);
    }
    (void)fclose(out);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span(turtle, len), nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%s\n%u: %s", turtle, fault.line, fault.text);
    fc_rdf_sort(rdf);
    out = open_memstream(&text, &len);
    struct fc_json *json = fc_json_create();
    fc_json_array(json, nullptr);
    assert_int_equal(fc_rdf_json_nodes(json, rdf, FC_RDF_NONE, "b", nullptr), FC_OK);
    fc_json_end(json);
    assert_int_equal(fc_json_print(json, out, false), FC_OK);
    fc_json_destroy(json);
    (void)fclose(out);
    fc_rdf_destroy(rdf);
    free(turtle);
    free(quads);
    return text;
}

/* -- tests ------------------------------------------------------------------------------------- */

static const char *text_of(const struct fc_json_value *test, const char *key, const char *otherwise)
{
    const char *text = fc_json_get_text(test, key);
    return text ? text : otherwise;
}

static bool has_type(const struct fc_json_value *test, const char *type)
{
    const struct fc_json_value *types = fc_json_get(test, "@type");
    for (size_t i = 0; i < fc_json_count(types); i++)
        if (strcmp(fc_json_as_text(fc_json_at(types, i)), type) == 0)
            return true;
    return false;
}

static enum fc_ld_direction_mode direction_of(const char *name)
{
    if (strcmp(name, "i18n-datatype") == 0)
        return FC_LD_I18N_DATATYPE;
    if (strcmp(name, "compound-literal") == 0)
        return FC_LD_COMPOUND_LITERAL;
    return FC_LD_DROPPED;
}

/* What is wrong with a test; NULL: nothing. */
static const char *judge(const struct fc_json_value *test, enum fc_err err,
                         const struct fc_ld_fault *fault, const char *quads, char said[SAID_BYTES])
{
    const char *code = fc_json_get_text(test, "expectErrorCode");
    struct fc_buf wanted = {};
    (void)snprintf(said, SAID_BYTES, "%u:%u %s: %s", fault->line, fault->column,
                   fc_ld_code_text(fault->code), fault->text);
    if (has_type(test, "jld:NegativeEvaluationTest")) {
        if (err == FC_OK)
            return "is no fault";
        return code && strcmp(fc_ld_code_text(fault->code), code) != 0 ? code : nullptr;
    }
    if (err != FC_OK)
        return "is a fault";
    if (has_type(test, "jld:PositiveSyntaxTest"))
        return nullptr;
    assert_true(read_file(fc_json_get_text(test, "expect"), &wanted));
    fc_buf_append(&wanted, "\n", 2);
    char *is = canonical(quads), *should = canonical((const char *)wanted.data);
    bool same = strcmp(is, should) == 0;
    (void)snprintf(said, SAID_BYTES, "\nis\n%s", quads);
    free(is);
    free(should);
    fc_buf_finish(&wanted);
    return same ? nullptr : "says something else";
}

static enum fc_err say_all(struct fc_ld *ld, struct fc_span text, bool in_parts,
                           struct writing *writing)
{
    const struct fc_ld_items *items;
    bool more = true;
    enum fc_err err = FC_OK;
    if (!in_parts) {
        err = fc_ld_expand(ld, text, nullptr, &items);
        return err == FC_OK ? fc_ld_to_rdf(ld, items, write_statement, writing) : err;
    }
    for (fc_ld_open(ld, text, nullptr); err == FC_OK && more;)
        err = fc_ld_next(ld, write_statement, writing, &more);
    return err;
}

static bool passes(struct suite *suite, const struct fc_json_value *test, bool in_parts)
{
    const struct fc_json_value *option = fc_json_get(test, "option");
    const char *input = fc_json_get_text(test, "input"), *context;
    const char *mode = text_of(option, "processingMode", text_of(option, "specVersion", ""));
    char base[512], said[SAID_BYTES], *quads = nullptr;
    struct fc_buf text = {}, given = {};
    size_t len = 0;
    struct fc_ld *ld;
    struct writing writing = {open_memstream(&quads, &len),
                              fc_json_as_bool(fc_json_get(option, "produceGeneralizedRdf"))};
    (void)snprintf(base, sizeof base, "%s%s", suite->base, input);
    if ((context = fc_json_get_text(option, "expandContext")))
        assert_true(read_file(context, &given));
    const struct fc_ld_options options = {
        .base = fc_span_str(text_of(option, "base", base)),
        .context = fc_buf_span(&given),
        .mode_1_0 = strcmp(mode, "json-ld-1.0") == 0,
        .direction = direction_of(text_of(option, "rdfDirection", "")),
        .ctx = suite,
        .load = load,
    };
    assert_true(read_file(input, &text));
    assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
    enum fc_err err = say_all(ld, fc_buf_span(&text), in_parts, &writing);
    (void)fclose(writing.out);
    const char *wrong = judge(test, err, fc_ld_fault(ld), quads, said);
    if (wrong)
        print_error("%s %s: %s (%s)\n", fc_json_get_text(test, "@id"),
                    fc_json_get_text(test, "name"), wrong, said);
    fc_ld_destroy(ld);
    free(quads);
    fc_buf_finish(&text);
    fc_buf_finish(&given);
    return !wrong;
}

static bool passes_expanded(struct suite *suite, const struct fc_json_value *test)
{
    return passes(suite, test, false);
}

static bool passes_in_parts(struct suite *suite, const struct fc_json_value *test)
{
    return passes(suite, test, true);
}

/* All statements of a graph as N-Quads. */
static void write_graph(FILE *out, const struct fc_rdf *rdf)
{
    size_t count, named_count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &named_count);
    for (size_t i = 0; i < count + named_count; i++) {
        const struct fc_rdf_triple *t = i < count ? &all[i] : &named[i - count].triple;
        const fc_rdf_id ids[] = {t->s, t->p, t->o, i < count ? t->s : named[i - count].graph};
        for (size_t k = 0; k < (i < count ? 3 : 4); k++) {
            struct fc_rdf_term term = fc_rdf_term(rdf, ids[k]);
            write_term(out, &term);
        }
        (void)fputs(".\n", out);
    }
}

/* The reader that all other syntaxes share says the same, where it needs no context from elsewhere
 * and nothing special is asked. */
static bool comes_in(struct suite *suite, const struct fc_json_value *test)
{
    const struct fc_json_value *option = fc_json_get(test, "option");
    const char *mode = text_of(option, "processingMode", text_of(option, "specVersion", ""));
    char base[512], said[SAID_BYTES], *quads = nullptr;
    struct fc_buf text = {};
    struct fc_error fault = {};
    struct fc_rdf *rdf;
    size_t len;
    if (strcmp(mode, "json-ld-1.0") == 0 || fc_json_get(option, "expandContext") ||
        fc_json_get(option, "rdfDirection"))
        return true;
    (void)snprintf(base, sizeof base, "%s%s", suite->base, fc_json_get_text(test, "input"));
    assert_true(read_file(fc_json_get_text(test, "input"), &text));
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    enum fc_err err = fc_rdf_read(rdf, FC_RDF_JSON_LD, fc_buf_span(&text),
                                  text_of(option, "base", base), nullptr, &fault);
    FILE *out = open_memstream(&quads, &len);
    write_graph(out, rdf);
    (void)fclose(out);
    const struct fc_ld_fault as = {.line = fault.line, .column = fault.column};
    const char *wrong = nullptr;
    if (!strstr(fault.text, "are never fetched") && !strstr(fault.text, "zero byte") &&
        (err == FC_OK || !has_type(test, "jld:NegativeEvaluationTest")))
        wrong = judge(test, err, &as, quads, said);
    if (wrong)
        print_error("%s %s: %s (%s %s)\n", fc_json_get_text(test, "@id"),
                    fc_json_get_text(test, "name"), wrong, fault.text, said);
    free(quads);
    fc_rdf_destroy(rdf);
    fc_buf_finish(&text);
    return !wrong;
}

/* The context that a document begins with, as JSON; else one that changes nothing. */
static void own_context(struct fc_span text, struct fc_buf *context)
{
    struct fc_arena arena = {};
    const struct fc_json_view *document, *own;
    struct fc_error fault;
    assert_int_equal(fc_json_view_read(&arena, text, nullptr, &document, &fault), FC_OK);
    own = fc_json_view_get(document, "@context");
    fc_buf_append(context, "{\"@context\":", 12);
    if (own)
        fc_json_view_write(own, context);
    else
        fc_buf_append(context, "{}", 2);
    fc_buf_append(context, "}", 1);
    fc_arena_finish(&arena);
}

/* A document under a context says what it said before. */
static bool comes_back(struct suite *suite, const struct fc_json_value *test)
{
    static const char plain[] =
        "{\"@context\":{\"@vocab\":\"http://example.com/\",\"ex\":\"http://example.org/\","
        "\"id\":\"@id\",\"type\":\"@type\",\"@language\":\"en\"}}";
    const struct fc_json_value *option = fc_json_get(test, "option");
    const char *mode = text_of(option, "processingMode", text_of(option, "specVersion", ""));
    char base[512];
    struct fc_buf text = {}, contexts[2] = {{0}};
    bool same = true;
    if (has_type(test, "jld:NegativeEvaluationTest") || strcmp(mode, "json-ld-1.0") == 0 ||
        fc_json_get(option, "expandContext"))
        return true;
    (void)snprintf(base, sizeof base, "%s%s", suite->base, fc_json_get_text(test, "input"));
    const struct fc_ld_options options = {
        .base = fc_span_str(text_of(option, "base", base)), .ctx = suite, .load = load};
    assert_true(read_file(fc_json_get_text(test, "input"), &text));
    if (memmem(text.data, text.len, "\"@base\": null",
               13)) { /* nothing else is relative for good */
        fc_buf_finish(&text);
        return true;
    }
    own_context(fc_buf_span(&text), &contexts[0]);
    fc_buf_append(&contexts[1], plain, sizeof plain - 1);
    for (size_t i = 0; i < 2; i++) {
        struct fc_ld *ld;
        const struct fc_ld_items *items;
        struct fc_buf compacted = {};
        char *quads[2] = {};
        size_t len;
        struct writing before = {open_memstream(&quads[0], &len), false};
        struct writing after = {open_memstream(&quads[1], &len), false};
        assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
        assert_int_equal(fc_ld_expand(ld, fc_buf_span(&text), nullptr, &items), FC_OK);
        assert_int_equal(fc_ld_to_rdf(ld, items, write_statement, &before), FC_OK);
        enum fc_err err = fc_ld_compact(ld, items, fc_buf_span(&contexts[i]), &compacted);
        if (err == FC_OK)
            err = fc_ld_expand(ld, fc_buf_span(&compacted), nullptr, &items);
        if (err == FC_OK)
            err = fc_ld_to_rdf(ld, items, write_statement, &after);
        (void)fclose(before.out);
        (void)fclose(after.out);
        char *is = canonical(quads[1]), *should = canonical(quads[0]);
        bool confused = fc_ld_fault(ld)->code == FC_LD_IRI_CONFUSED;
        if (!confused && (err != FC_OK || strcmp(is, should) != 0)) {
            print_error("%s %s: %s: %.*s\nis\n%sshould\n%s", fc_json_get_text(test, "@id"),
                        fc_json_get_text(test, "name"), fc_ld_fault(ld)->text, (int)compacted.len,
                        (const char *)compacted.data, quads[1], quads[0]);
            same = false;
        }
        free(is);
        free(should);
        free(quads[0]);
        free(quads[1]);
        fc_buf_finish(&compacted);
        fc_buf_finish(&contexts[i]);
        fc_ld_destroy(ld);
    }
    fc_buf_finish(&text);
    return same;
}

static void run_all(bool (*good)(struct suite *suite, const struct fc_json_value *test))
{
    struct fc_buf text = {};
    struct fc_json_value *manifest;
    size_t failed = 0;
    assert_true(read_file("toRdf-manifest.jsonld", &text));
    assert_int_equal(fc_json_parse(fc_buf_span(&text), &manifest, nullptr), FC_OK);
    const struct fc_json_value *tests = fc_json_get(manifest, "sequence");
    struct suite suite = {.base = fc_json_get_text(manifest, "baseIri")};
    for (size_t i = 0; i < fc_json_count(tests); i++)
        failed += !good(&suite, fc_json_at(tests, i));
    print_message("%zu tests, %zu failed\n", fc_json_count(tests), failed);
    assert_true(fc_json_count(tests) > 300);
    fc_json_free(manifest);
    fc_buf_finish(&text);
    assert_int_equal(failed, 0);
}

static void to_rdf(void **state)
{
    (void)state;
    run_all(passes_expanded);
}

static void to_rdf_in_parts(void **state)
{
    (void)state;
    run_all(passes_in_parts);
}

static void all_syntaxes_are_read_alike(void **state)
{
    (void)state;
    run_all(comes_in);
}

static void compacted_they_say_the_same(void **state)
{
    (void)state;
    run_all(comes_back);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(to_rdf),
        cmocka_unit_test(to_rdf_in_parts),
        cmocka_unit_test(all_syntaxes_are_read_alike),
        cmocka_unit_test(compacted_they_say_the_same),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
