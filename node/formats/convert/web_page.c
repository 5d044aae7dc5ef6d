/* Converter for web pages: extracts the JSON-LD scripts that describe schema.org datasets. */
#include "node/formats/convert/json_map/json_map.h"
#include "node/formats/convert/schema_org.h"
#include "node/formats/convert/schema_org_documents.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

/* The text from the first occurrence of a word, in any case; empty if there is none. */
static struct fc_span skip_to(struct fc_span text, const char *word)
{
    /* Comparing the first bytes, with bit 0x20 set to ignore case, is a quick pre-check. */
    while (text.len > 0 &&
           ((text.data[0] | 0x20) != (word[0] | 0x20) || !fc_ascii_begins(text, word))) {
        text = fc_span(text.data + 1, text.len - 1);
    }
    return text;
}

static struct fc_span text_before(struct fc_span text, const char *word)
{
    return fc_span(text.data, text.len - skip_to(text, word).len);
}

/* Finds the next JSON-LD script outside comments, and moves `rest` past it. `*script` starts at the
 * ">" of the opening tag, which extract_json skips. */
static bool next_script(struct fc_span *rest, struct fc_span *script)
{
    for (*rest = skip_to(*rest, "<"); rest->len > 0; *rest = skip_to(*rest, "<")) {
        if (fc_ascii_begins(*rest, "<!--")) {
            *rest = skip_to(*rest, "-->");
        } else if (!fc_ascii_begins(*rest, "<script")) {
            *rest = fc_span(rest->data + 1, rest->len - 1);
        } else {
            const struct fc_span tag = text_before(*rest, ">");
            *rest = fc_span(rest->data + tag.len, rest->len - tag.len);
            *script = text_before(*rest, "</script");
            *rest = fc_span(rest->data + script->len, rest->len - script->len);
            /* not "ld+json": the "+" may be written as "&#43;" */
            if (skip_to(tag, "application/ld").len > 0)
                return true;
        }
    }
    return false;
}

static bool has_datasets(struct fc_span script)
{
    return fc_span_contains(script, "Dataset\"") ||
           (fc_span_contains(script, "DataCatalog\"") && fc_span_contains(script, "\"dataset\""));
}

static bool is_html(struct fc_span head)
{
    if (fc_ascii_begins(head, "<!--") || fc_ascii_begins(head, "<?xml"))
        return skip_to(head, "<html").len > 0 && !fc_span_contains(head, ":RDF");
    return fc_ascii_begins(head, "<!doctype html") || fc_ascii_begins(head, "<html") ||
           fc_ascii_begins(head, "<head>") || fc_ascii_begins(head, "<script");
}

static bool detect(struct fc_span text)
{
    enum { HEAD_BYTES = 4096 };
    struct fc_span head = fc_ascii_strip(fc_span_head(text, HEAD_BYTES)), script;
    if (!is_html(head))
        return false;
    while (next_script(&text, &script))
        if (has_datasets(script))
            return true;
    return false;
}

/* Copies a script's JSON to the empty buffer `out`, without any comment or CDATA section around it.
 * Page templates often leave raw line breaks and tabs in strings. That is invalid JSON, but search
 * engines accept it, so line breaks are escaped and tabs become spaces. */
static void extract_json(struct fc_span script, struct fc_buf *out)
{
    struct fc_span cdata = skip_to(text_before(script, "{"), "<![CDATA[");
    size_t at = cdata.len > 0 ? (size_t)(cdata.data - script.data) + strlen("<![CDATA[") : 0;
    size_t depth = 0;
    bool in_string = false;
    while (at < script.len && script.data[at] != '{' && script.data[at] != '[')
        at++;

    /* Copy up to the bracket that closes the first one. */
    for (; at < script.len && (depth > 0 || out->len == 0) && !out->failed; at++) {
        uint8_t c = script.data[at];
        size_t len = in_string && c == '\\' && at + 1 < script.len ? 2 : 1;
        if (in_string && c < ' ') {
            if (c == '\n')
                fc_buf_text(out, "\\n");
            else if (c != '\r')
                fc_buf_text(out, " ");
            continue;
        }
        fc_buf_append(out, script.data + at, len);
        at += len - 1;
        if (c == '"')
            in_string = !in_string;
        else if (!in_string && (c == '{' || c == '['))
            depth++;
        else if (!in_string && (c == '}' || c == ']'))
            depth--;
    }
}

/* An invalid script must not leave statements behind, so it is tried on its own first. */
static enum fc_err add_script(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                              struct fc_span script, struct fc_error *error)
{
    struct fc_catalogue trial = {.contexts = catalogue->contexts,
                                 .allows_lost_keys = catalogue->allows_lost_keys};
    struct fc_buf json = {};
    extract_json(script, &json);
    enum fc_err err = fc_buf_check(&json);
    if (err == FC_OK && json.len > 0) {
        err = fc_catalogue_add(&trial, file->name, FC_RDF_JSON_LD, fc_buf_span(&json), file->base,
                               error);
    }
    if (err == FC_OK && json.len > 0) {
        err = fc_catalogue_add(catalogue, file->name, FC_RDF_JSON_LD, fc_buf_span(&json),
                               file->base, error);
    }
    fc_catalogue_finish(&trial);
    fc_buf_finish(&json);
    return err;
}

/* Links the datasets among the statements from `first` on to the page. */
static enum fc_err link_to_page(struct fc_catalogue *catalogue, size_t first, const char *url)
{
    struct fc_json_map map = {.catalogue = catalogue};
    size_t count, current_count;
    (void)fc_rdf_all(catalogue->rdf, &count);
    for (size_t i = first; i < count && url; i++) {
        /* Fetch the array each time, since adding a statement may move it. */
        const struct fc_rdf_triple triple = fc_rdf_all(catalogue->rdf, &current_count)[i];
        if (fc_schema_org_is_dataset(catalogue->rdf, &triple)) {
            fc_json_map_add(&map, triple.s, FC_FOAF "isPrimaryTopicOf", FC_JSON_AS_IRI,
                            fc_json_map_sprintf(&map, "%.*s", (int)strcspn(url, "#"), url));
        }
    }
    return fc_json_map_finish(&map);
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *error)
{
    struct fc_span rest = file->bytes, script;
    struct fc_error script_error;
    size_t first, valid_scripts = 0;
    char place[48];
    (void)fc_rdf_all(catalogue->rdf, &first);
    for (unsigned number = 1; next_script(&rest, &script); number++) {
        /* Scripts without datasets are read too, since they may describe a dataset's publisher.
         * Errors in those are ignored. */
        bool is_dataset_script = has_datasets(script);
        if (!is_dataset_script && !fc_span_contains(script, "schema.org"))
            continue;
        enum fc_err err = add_script(catalogue, file, script, &script_error);
        if (err != FC_OK && err != FC_E_FORMAT)
            return err;
        if (is_dataset_script && err == FC_OK)
            valid_scripts++;
        if (is_dataset_script && err != FC_OK) {
            fc_rdf_snprintf(place, sizeof place, "JSON-LD script %u is skipped", number);
            fc_rdf_say(error, 0, 0, "JSON-LD script %u is invalid: %s", number, script_error.text);
            (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                         fc_span_str(place), fc_span_str(script_error.text));
        }
    }
    if (valid_scripts == 0) {
        /* This sets the message only if no invalid script has set one above. */
        fc_rdf_say(error, 0, 0, "the web page has no JSON-LD script with a schema.org Dataset");
        return FC_E_FORMAT;
    }
    return link_to_page(catalogue, first, file->base);
}

const struct fc_converter fc_web_page_converter = {"html", detect, convert};
