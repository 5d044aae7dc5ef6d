#include "node/http/oai/record.h"

#include <stdlib.h>

#include "node/formats/dcat_import/origins.h"
#include "node/http/i18n/markup.h"
#include "node/http/interop/dcat_lookup.h"
#include "node/http/server/http.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/write/write.h"
#include "store/util/date.h"
#include "store/util/hash_map.h"
#include "store/util/pack.h"

void fc_pmh_records_finish(struct fc_pmh_records *records)
{
    if (records->others.replica)
        fc_dcat_http_others_finish(&records->others);
    fc_buf_finish(&records->hold);
    fc_buf_finish(&records->content);
}

/* Sets `*version` to that of the current entry, or to 0 if the record counts as deleted. Returns
 * FC_E_MISSING if the entry lacks only its content. */
static enum fc_err find_shown_version(struct fc_pmh_records *records,
                                      const struct fc_activity *activity, fc_version *version)
{
    struct fc_entry entry;
    *version = 0;
    if (activity->kind == FC_ACTIVITY_DELETE)
        return FC_OK;
    fc_buf_clear(&records->hold);
    enum fc_err err = fc_replica_entry(records->replica, &activity->participant,
                                       &activity->key_hash, &records->hold, &entry);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;

    bool content_pending = entry.state == FC_CONTENT_MISSING;
    if (content_pending)
        entry.state = FC_CONTENT_PRESENT; /* to test whether it will be shown once it has arrived */
    if (!fc_dcat_http_shows(records->replica, &activity->participant, &entry))
        return FC_OK;
    *version = entry.version;
    return content_pending ? FC_E_MISSING : FC_OK;
}

static void put_header(const struct fc_activity *activity, bool deleted, struct fc_buf *out)
{
    char time[FC_DATE_TEXT_BYTES];
    fc_time_text((int64_t)(activity->time_us / 1000000), time);
    fc_markup(out, NULL, deleted ? "<header status=\"deleted\">" : "<header>");
    fc_markup(out, NULL, "<identifier>");
    fc_pmh_identifier_write(activity->key, out);
    fc_markup(out, NULL, "</identifier><datestamp>%s</datestamp><setSpec>%s</setSpec></header>\n",
              time, fc_hex_of(&activity->participant));
}

enum fc_err fc_pmh_write_header(struct fc_pmh_records *records, const struct fc_activity *activity,
                                struct fc_buf *out)
{
    fc_version version;
    enum fc_err err = find_shown_version(records, activity, &version);
    if (err == FC_OK)
        put_header(activity, version == 0, out);
    return err == FC_OK ? fc_buf_check(out) : err;
}

/* Wraps the export's look-ups of other entries while it describes `entry`. */
struct lookup {
    struct fc_dcat_others others;
    const struct fc_dcat_entry *entry;
};

/* The changelog has chosen whose entry represents this key; the export must not choose another. */
static enum fc_err find_holder(void *ctx, const char *key, struct fc_hash *participant)
{
    const struct lookup *lookup = ctx;
    if (!fc_span_eq(fc_span_str(key), lookup->entry->key))
        return lookup->others.holder(lookup->others.ctx, key, participant);
    *participant = lookup->entry->participant;
    return FC_OK;
}

static enum fc_err find_by_subject(void *ctx, const char *iri, fc_dcat_other_entry *each,
                                   void *each_ctx)
{
    const struct lookup *lookup = ctx;
    return lookup->others.about(lookup->others.ctx, iri, each, each_ctx);
}

/* Appends RDF/XML with the entry, its agents and its catalogue record, as /dcat has them. `base` is
 * the node's URL, and `contexts` the operator's folder. */
static enum fc_err export_rdf_xml(struct fc_dcat_http_others *others, const char *base,
                                  const char *contexts, const struct fc_dcat_entry *entry,
                                  struct fc_buf *out)
{
    char record_base[FC_HTTP_BASE_BYTES + 32], federation[FC_DCAT_ORIGIN_BYTES];
    struct fc_hash id = fc_replica_federation(others->replica);
    struct lookup lookup = {fc_dcat_http_others(others), entry};
    snprintf(record_base, sizeof record_base, "%s/v1/participants/", base);
    const struct fc_dcat_catalog catalog = {
        .record_base = record_base,
        .separator = "/entries/",
        .record_suffix = "/meta",
        .proof_suffix = "/proof",
        .federation = fc_dcat_origin(&id, federation),
        .contexts = {contexts, fc_dcat_http_context, others->replica, {{0}}},
        .others = {lookup.others.members, find_holder, &lookup, find_by_subject},
    };

    struct fc_dcat_piece piece = {0};
    enum fc_err err = fc_dcat_export_alone(FC_DCAT_RDF_XML, &catalog, entry, &piece);
    if (err == FC_OK)
        err = fc_rdf_xml_open(out);
    fc_buf_append(out, piece.text.data, piece.text.len);
    fc_buf_append(out, FC_RDF_XML_CLOSE, strlen(FC_RDF_XML_CLOSE));
    fc_dcat_piece_finish(&piece);
    return err == FC_OK ? fc_buf_check(out) : err;
}

/* Writes the dcat_ap format. Harvesters store records separately, so each is an export of its
 * own. */
static enum fc_err put_dcat(struct fc_pmh_records *records, struct fc_dcat_entry *entry,
                            struct fc_buf *out)
{
    struct fc_participant participant;
    enum fc_err err = FC_OK;
    if (!records->others.replica)
        err = fc_dcat_http_others_init(&records->others, records->replica);
    if (err == FC_OK && !fc_hash_eq(&records->timed, &entry->participant)) {
        records->timed = entry->participant;
        records->times.count = 0;
        err = fc_feed_times_read(&records->times, records->replica, &entry->participant);
    }
    if (err != FC_OK)
        return err;

    uint64_t signed_ms = fc_feed_times_of(&records->times, entry->version);
    entry->signed_ms = signed_ms ? signed_ms : entry->signed_ms;
    if (fc_ledger_participant(fc_replica_ledger(records->replica), &entry->participant,
                              &participant) == FC_OK) {
        entry->participant_name = participant.certificate->certificate.name;
        entry->participant_url = participant.certificate->certificate.url;
    }
    return export_rdf_xml(&records->others, records->base, records->contexts, entry, out);
}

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
    fc_markup(out, NULL, "<dc:%s", element);
    const size_t tag_len = language ? fc_language_strict(fc_span_str(language)).len : 0;
    if (tag_len > 0)
        fc_markup(out, NULL, " xml:lang=\"%.*s\"", (int)tag_len, language);
    fc_markup(out, NULL, ">%s</dc:%s>\n", text, element);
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
        put_element(writer, element, strings.items[i], NULL);
}

/* How to write a value. One that lacks the preferred form is written by name. */
enum form { NAME, IRI, CODE };

static void put_values(struct writer *writer, const char *element, struct fc_desc_values values,
                       enum form form)
{
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_desc_value *value = &values.items[i];
        const char *text = NULL;
        if (form == IRI)
            text = value->code && value->code->iri ? value->code->iri : value->iri;
        else if (form == CODE && value->code)
            text = value->code->code;
        put_element(writer, element, text ? text : fc_desc_value_name(value, NULL, NULL), NULL);
    }
}

static void put_agent(struct writer *writer, const char *element, const struct fc_desc_agent *agent,
                      const char *language)
{
    const struct fc_desc_text *name = fc_desc_text_for(agent->names, NULL, language);
    put_element(writer, element, name ? name->text : agent->iri, NULL);
}

/* The elements with any number of values, which may continue in the entry's parts. */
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
        put_element(writer, "relation", fc_desc_distribution_url(&about->distributions[i]), NULL);
    put_strings(writer, "relation", about->endpoints);
    put_strings(writer, "relation", about->documentation);
    put_values(writer, "coverage", about->places, NAME);
    for (uint32_t i = 0; i < about->period_count; i++) {
        const struct fc_desc_period *period = &about->periods[i];
        char *text = NULL;
        if (asprintf(&text, "%s/%s", period->start ? period->start : "..",
                     period->end ? period->end : "..") < 0) {
            writer->out->failed = true;
            return;
        }
        put_element(writer, "coverage", text, NULL);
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

/* A document that cannot be described adds nothing. */
static enum fc_err put_document(struct writer *writer, struct fc_span content, bool is_part)
{
    struct fc_document document = {0};
    const struct fc_description *about = &document.about;
    enum fc_err err = fc_document_read(content, &document, NULL);
    if (err == FC_OK)
        put_lists(writer, about);
    if (err == FC_OK && !is_part) {
        bool has_publisher = about->publisher.iri || about->publisher.names.count > 0;
        put_agent(writer, "publisher", has_publisher ? &about->publisher : &about->provider,
                  about->language);
        put_element(writer, "date", about->issued, NULL);
        put_element(writer, "date", about->modified, NULL);
        put_element(writer, "type", type_of(about->kind), NULL);
    }
    fc_document_finish(&document);
    return err == FC_E_NOMEM ? err : FC_OK;
}

static enum fc_err put_part(void *ctx, struct fc_span key)
{
    struct writer *writer = ctx;
    struct fc_hash key_hash = fc_key_hash(key);
    struct fc_buf content = {0};
    if (!add_if_unseen(writer, key))
        return FC_OK;
    enum fc_err err =
        fc_replica_content(writer->replica, &writer->entry->participant, &key_hash, &content);
    if (err == FC_OK)
        err = put_document(writer, fc_buf_span(&content), true);
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT ? FC_OK : err;
}

/* Appends an <oai_dc:dc> element for the entry, including the parts of a large dataset. Returns
 * FC_E_NOMEM or the store's errors. */
static enum fc_err pmh_write_dublin_core(struct fc_replica *replica,
                                         const struct fc_dcat_entry *entry, struct fc_buf *out)
{
    struct writer writer = {.replica = replica, .entry = entry, .out = out};
    char *key = (char *)fc_span_dup(entry->key);
    if (!key)
        return FC_E_NOMEM;
    fc_markup(out, NULL,
              "<oai_dc:dc xmlns:oai_dc=\"" FC_PMH_DC_NAMESPACE "\" "
              "xmlns:dc=\"http://purl.org/dc/elements/1.1/\" " FC_PMH_XSI
              " xsi:schemaLocation=\"" FC_PMH_DC_NAMESPACE " " FC_PMH_DC_SCHEMA "\">\n");
    put_element(&writer, "identifier", key, NULL);
    enum fc_err err = put_document(&writer, entry->content, false);
    if (err == FC_OK)
        err = fc_part_named(entry->key, entry->content, put_part, &writer);
    fc_markup(out, NULL, "</oai_dc:dc>\n");
    fc_hash_map_finish(&writer.seen);
    free(key);
    return err == FC_OK ? fc_buf_check(out) : err;
}

enum fc_err fc_pmh_write_record(struct fc_pmh_records *records, const struct fc_activity *activity,
                                enum fc_pmh_format format, struct fc_buf *out)
{
    struct fc_dcat_entry entry = {.key = activity->key,
                                  .key_hash = activity->key_hash,
                                  .participant = activity->participant,
                                  .signed_ms = activity->time_us / 1000};
    enum fc_err err = find_shown_version(records, activity, &entry.version);
    fc_buf_clear(&records->content);
    if (err == FC_OK && entry.version)
        err = fc_replica_content(records->replica, &entry.participant, &entry.key_hash,
                                 &records->content);
    if (err != FC_OK)
        return err;
    entry.content = fc_buf_span(&records->content);

    fc_markup(out, NULL, "<record>");
    put_header(activity, entry.version == 0, out);
    if (entry.version) {
        fc_markup(out, NULL, "<metadata>");
        if (format == FC_PMH_DCAT_AP)
            err = put_dcat(records, &entry, out);
        else
            err = pmh_write_dublin_core(records->replica, &entry, out);
        fc_markup(out, NULL, "</metadata>");
    }
    fc_markup(out, NULL, "</record>\n");
    return err == FC_OK ? fc_buf_check(out) : err;
}
