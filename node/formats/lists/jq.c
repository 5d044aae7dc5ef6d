#include "node/formats/lists/jq.h"

#include "node/os/run_program.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/text.h"

static const uint8_t prelude[] = {
#embed "prelude.jq"
};

#define END_MARKER "[\"end\"]"

/* The prelude is put on the mapping's first line, so that jq's line numbers are the mapping's. */
static void write_program(const struct fc_jq_run *run, struct fc_buf *out)
{
    for (struct fc_span rest = fc_span(prelude, sizeof prelude); rest.len > 0;) {
        const struct fc_span line = fc_ascii_strip(fc_span_take(&rest, '\n'));
        if (line.len > 0 && line.data[0] != '#')
            fc_buf_format(out, "%.*s ", (int)line.len, (const char *)line.data);
    }
    fc_buf_format(out, "%s\n\n(%s), " END_MARKER, run->mapping, run->driver);
    fc_buf_append(out, "", 1);
}

/* Returns jq's first message, without its prefix and its advice about shells. */
static struct fc_span first_complaint(struct fc_span messages, struct fc_buf *storage)
{
    static const char advice[] = " (Unix shell quoting issues?)";
    struct fc_span line = {};
    while (messages.len > 0 && !fc_span_begins(line, fc_span_str("jq: ")))
        line = fc_span_take(&messages, '\n');
    const uint8_t *start = line.len > 0 ? memmem(line.data, line.len, "): ", 3) : nullptr;
    if (fc_span_begins(line, fc_span_str("jq: error: ")))
        line = fc_span_from(line, strlen("jq: error: "));
    else if (start && fc_span_begins(line, fc_span_str("jq: error (at")))
        line = fc_span_from(line, (size_t)(start - line.data) + 3);
    for (size_t at = 0; at < line.len; at++)
        if (fc_span_has_at(line, at, advice))
            at += strlen(advice) - 1;
        else if (fc_span_has_at(line, at, " at <top-level>"))
            at += strlen(" at <top-level>") - 1;
        else if (line.data[at] >= ' ' && !(at + 1 == line.len && line.data[at] == ':'))
            fc_buf_append(storage, line.data + at, 1);
    return fc_span_head(fc_buf_span(storage), fc_utf8_fit(fc_buf_span(storage), 150));
}

static enum fc_err explain(enum fc_err err, const struct fc_error *fault, struct fc_span messages,
                           struct fc_error *error)
{
    struct fc_buf storage = {};
    const struct fc_span complaint = first_complaint(messages, &storage);
    if (err == FC_E_MISSING)
        (void)fc_error_set(error, err, "jq %s. Price lists need it: install the package jq",
                           fault->text);
    else if (fc_span_contains(messages, "allocate memory"))
        (void)fc_error_set(error, err, "the mapping needs more than the limit of %d MiB of memory",
                           FC_JQ_MEMORY_BYTES >> 20);
    else if (fc_span_contains(complaint, "unexpected include") ||
             fc_span_contains(complaint, "unexpected import"))
        (void)fc_error_set(error, err,
                           "a mapping cannot use include or import: put it all in one file");
    else if (err == FC_E_IO && complaint.len > 0)
        (void)fc_error_set(error, err, "the mapping failed: %.*s", (int)complaint.len,
                           (const char *)complaint.data);
    else
        (void)fc_error_set(error, err, "the mapping %s%s", fault->text,
                           err == FC_E_IO ? "" : ", which is the limit: look for an endless loop");
    fc_buf_finish(&storage);
    return err == FC_E_MISSING || err == FC_E_NOMEM ? err : FC_E_FORMAT;
}

static enum fc_err deliver(const struct fc_jq_run *run, struct fc_span output,
                           struct fc_error *error)
{
    enum fc_err err = FC_OK;
    if (!fc_span_ends(output, END_MARKER "\n"))
        return fc_error_set(error, FC_E_FORMAT,
                            "the mapping stopped before its end: it must not call halt");
    output.len -= strlen(END_MARKER "\n");
    while (output.len > 0 && err == FC_OK) {
        struct fc_json_value *result = nullptr;
        err = fc_json_parse(fc_span_take(&output, '\n'), &result, nullptr);
        const char *tag = err == FC_OK ? fc_json_as_text(fc_json_at(result, 0)) : nullptr;
        if (tag)
            err = run->each(run->ctx, tag, result);
        else if (err != FC_E_NOMEM)
            err = fc_error_set(error, FC_E_FORMAT,
                               "the mapping printed something unreadable: it may have only "
                               "definitions, and no infinite numbers");
        fc_json_free(result);
    }
    return err;
}

enum fc_err fc_jq_run(const struct fc_jq_run *run, struct fc_error *error)
{
    struct fc_buf program = {}, output = {}, messages = {};
    struct fc_error fault = {};
    write_program(run, &program);
    const char *const words[] = {"jq",        "-c",    (const char *)program.data,
                                 "--arg",     "url",   run->url ? run->url : "",
                                 "--argjson", "saved", run->is_saved ? "true" : "false",
                                 nullptr};
    const struct fc_confined_program confined = {words, run->input, FC_JQ_TIMEOUT_MS,
                                                 FC_JQ_OUTPUT_BYTES_MAX, FC_JQ_MEMORY_BYTES};
    enum fc_err err = fc_buf_check(&program);
    if (err == FC_OK) {
        err = fc_program_run_confined(&confined, &output, &messages, &fault);
        if (err == FC_OK)
            err = deliver(run, fc_buf_span(&output), error);
        else
            err = explain(err, &fault, fc_buf_span(&messages), error);
    }
    fc_buf_finish(&program);
    fc_buf_finish(&output);
    fc_buf_finish(&messages);
    return err;
}
