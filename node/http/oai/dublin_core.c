#include "node/http/oai/dublin_core.h"

#include <stdlib.h>

#include "node/http/page/markup.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/strict.h"
#include "store/util/hash_map.h"
#include "store/util/pack.h"

struct writer {
    struct fc_replica *replica;
    const struct fc_dcat_entry *entry;
    struct fc_buf *out;
    struct fc_hash_map seen; /* hashes of the elements written and the parts read */
};

/* Adds a text to `writer->seen`. Returns false if it was already there. */
static bool add_if_unseen(struct writer *writer, struct fc_span text)
{
    struct fc_hash hash = fc_hash("fedcat.oai.dc.1", text);
    struct fc_span key = fc_span(hash.b, sizeof hash.b);
    if (fc_hash_map_get(&writer->seen, key))
        return false;
    if (fc_hash_map_add(&writer->seen, key, "", 0) != FC_OK)
        writer->out->failed = true;
    return true;
}

/* Appends <dc:element>, unless the text is empty or invalid, or the same element was written
 * before. */
static void put_element(struct writer *writer, const char *element, const char *text,
                        const char *language)
{
    struct fc_buf *out = writer->out;
    size_t start = out->len;
    if (!text || !text[0] || !fc_utf8_valid(fc_span_str(text)))
        return;
    fc_markup(out, nullptr, "<dc:%s", element);
    const size_t tag_len = language ? fc_language_strict(fc_span_str(language)).len : 0;
    if (tag_len > 0)
        fc_markup(out, nullptr, " xml:lang=\"%.*s\"", (int)tag_len, language);
    fc_markup(out, nullptr, ">%s</dc:%s>\n", text, element);
    /* If an identical element was written before, remove this one again. */
    if (!out->failed && !add_if_unseen(writer, fc_span(out->data + start, out->len - start)))
        out->len = start;
}

static void put_texts(struct writer *writer, const char *element, struct fc_desc_texts texts)
{
    for (uint32_t i = 0; i < texts.count; i++)
        put_element(writer, element, texts.items[i].text, texts.items[i].language);
}

static void put_strings(struct writer *writer, const char *element, struct fc_desc_strings strings)
{
    for (uint32_t i = 0; i < strings.count; i++)
        put_element(writer, element, strings.items[i], nullptr);
}

/* How to write a value. One that lacks the preferred form is written by name. */
enum form { NAME, IRI, CODE };

static void put_values(struct writer *writer, const char *element, struct fc_desc_values values,
                       enum form form)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        const char *text = nullptr;
        if (form == IRI)
            text = value->code && value->code->iri ? value->code->iri : value->iri;
        else if (form == CODE && value->code)
            text = value->code->code;
        put_element(writer, element, text ? text : fc_desc_value_name(value, nullptr, nullptr),
                    nullptr);
    }
}

static void put_agent(struct writer *writer, const char *element, const struct fc_desc_agent *agent,
                      const char *language)
{
    const struct fc_desc_text *name = fc_desc_text_for(agent->names, nullptr, language);
    put_element(writer, element, name ? name->text : agent->iri, nullptr);
}

/* Writes the elements that may have any number of values. A large dataset is split into a main
 * entry and further entries, its "parts", each of which may add values. */
static void put_lists(struct writer *writer, const struct fc_description *about)
{
    put_texts(writer, "title", about->titles);
    put_texts(writer, "title", about->alternative_titles);
    for (uint32_t i = 0; i < about->creators.count; i++)
        put_agent(writer, "creator", &about->creators.items[i], about->language);
    put_texts(writer, "subject", about->keywords);
    put_values(writer, "subject", about->themes, NAME);
    put_texts(writer, "description", about->descriptions);
    put_values(writer, "format", about->formats, NAME);
    put_strings(writer, "identifier", about->homepages);
    put_strings(writer, "identifier", about->identifiers);
    put_strings(writer, "source", about->sources);
    put_values(writer, "language", about->languages, CODE);
    for (uint32_t i = 0; i < about->distribution_count; i++)
        put_element(writer, "relation", fc_desc_distribution_url(&about->distributions[i]),
                    nullptr);
    put_strings(writer, "relation", about->endpoints);
    put_strings(writer, "relation", about->documentation);
    put_values(writer, "coverage", about->places, NAME);
    for (uint32_t i = 0; i < about->period_count; i++) {
        const struct fc_desc_period *period = &about->periods[i];
        char *text = nullptr;
        if (asprintf(&text, "%s/%s", period->start ? period->start : "..",
                     period->end ? period->end : "..") < 0) {
            writer->out->failed = true;
            return;
        }
        put_element(writer, "coverage", text, nullptr);
        free(text);
    }
    put_values(writer, "rights", about->licenses, IRI);
    put_values(writer, "rights", about->access_rights, IRI);
    put_values(writer, "rights", about->rights, NAME);
    put_strings(writer, "rights", about->terms);
}

/* Returns the term of the DCMI Type Vocabulary for a kind, or else the kind itself. */
static const char *type_of(const char *kind)
{
    if (kind && strcmp(kind, "dataset") == 0)
        return "Dataset";
    return kind && strstr(kind, "service") ? "Service" : kind;
}

/* Writes the elements for one document, or nothing if it cannot be parsed. The publisher, dates and
 * type are taken only from the main entry, and not from its parts. */
static enum fc_err put_document(struct writer *writer, struct fc_span content, bool is_part)
{
    struct fc_document document = {};
    const struct fc_description *about = &document.about;
    enum fc_err err = fc_document_read(content, &document, nullptr);
    if (err == FC_OK)
        put_lists(writer, about);
    if (err == FC_OK && !is_part) {
        bool has_publisher = about->publisher.iri || about->publisher.names.count > 0;
        put_agent(writer, "publisher", has_publisher ? &about->publisher : &about->provider,
                  about->language);
        put_element(writer, "date", about->issued, nullptr);
        put_element(writer, "date", about->modified, nullptr);
        put_element(writer, "type", type_of(about->kind), nullptr);
    }
    fc_document_finish(&document);
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Adds the values from one part of a large dataset. Skips a part that was read before or whose
 * content is unavailable. */
static enum fc_err put_part(void *ctx, struct fc_span key)
{
    struct writer *writer = ctx;
    struct fc_hash key_hash = fc_key_hash(key);
    struct fc_buf content = {};
    if (!add_if_unseen(writer, key))
        return FC_OK;
    enum fc_err err =
        fc_replica_content(writer->replica, &writer->entry->participant, &key_hash, &content);
    if (err == FC_OK)
        err = put_document(writer, fc_buf_span(&content), true);
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT ? FC_OK : err;
}

enum fc_err fc_pmh_write_dublin_core(struct fc_replica *replica, const struct fc_dcat_entry *entry,
                                     struct fc_buf *out)
{
    struct writer writer = {.replica = replica, .entry = entry, .out = out};
    char *key = (char *)fc_span_dup(entry->key);
    if (!key)
        return FC_E_NOMEM;
    fc_markup(out, nullptr,
              "<oai_dc:dc xmlns:oai_dc=\"" FC_PMH_DC_NAMESPACE "\" "
              "xmlns:dc=\"http://purl.org/dc/elements/1.1/\" " FC_PMH_XSI
              " xsi:schemaLocation=\"" FC_PMH_DC_NAMESPACE " " FC_PMH_DC_SCHEMA "\">\n");
    put_element(&writer, "identifier", key, nullptr);
    enum fc_err err = put_document(&writer, entry->content, false);
    if (err == FC_OK)
        err = fc_part_each_reference(entry->key, entry->content, put_part, &writer);
    fc_markup(out, nullptr, "</oai_dc:dc>\n");
    fc_hash_map_finish(&writer.seen);
    free(key);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}
