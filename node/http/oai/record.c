#include "node/http/oai/record.h"

#include "node/formats/dcat_import/origins.h"
#include "node/http/interop/dcat_lookup.h"
#include "node/http/oai/dublin_core.h"
#include "node/http/page/markup.h"
#include "node/http/server/http.h"
#include "store/rdf/write/write.h"
#include "store/util/date.h"

void fc_pmh_records_finish(struct fc_pmh_records *records)
{
    if (records->others.replica)
        fc_dcat_http_others_finish(&records->others);
    fc_buf_finish(&records->entry_buf);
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
    fc_buf_clear(&records->entry_buf);
    enum fc_err err = fc_replica_entry(records->replica, &activity->participant,
                                       &activity->key_hash, &records->entry_buf, &entry);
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
    fc_markup(out, nullptr, deleted ? "<header status=\"deleted\">" : "<header>");
    fc_markup(out, nullptr, "<identifier>");
    fc_pmh_identifier_write(activity->key, out);
    fc_markup(out, nullptr,
              "</identifier><datestamp>%s</datestamp><setSpec>%s</setSpec></header>\n", time,
              fc_hex_of(&activity->participant));
}

enum fc_err fc_pmh_write_header(struct fc_pmh_records *records, const struct fc_activity *activity,
                                struct fc_buf *out)
{
    fc_version version;
    enum fc_err err = find_shown_version(records, activity, &version);
    if (err == FC_OK)
        put_header(activity, version == 0, out);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

/* The DCAT export looks up related entries through callbacks. This struct wraps the standard
 * callbacks, `others`, so that find_holder can treat the key of `entry` specially. */
struct lookup {
    struct fc_dcat_others others;
    const struct fc_dcat_entry *entry;
};

/* Chooses among the participants that publish `key`. For the record's own key, the changelog has
 * already chosen, and the export must not choose another. */
static enum fc_err find_holder(void *ctx, const char *key, struct fc_hash *participant)
{
    const struct lookup *lookup = ctx;
    if (!fc_span_eq(fc_span_str(key), lookup->entry->key))
        return lookup->others.holder(lookup->others.ctx, key, participant);
    *participant = lookup->entry->participant;
    return FC_OK;
}

static enum fc_err find_by_subject(void *ctx, const char *iri, fc_dcat_entry_visitor *each,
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

    struct fc_dcat_piece piece = {};
    enum fc_err err = fc_dcat_export_alone(FC_DCAT_RDF_XML, &catalog, entry, &piece);
    if (err == FC_OK)
        err = fc_rdf_xml_open(out);
    fc_buf_append(out, piece.text.data, piece.text.len);
    fc_buf_append(out, FC_RDF_XML_CLOSE, strlen(FC_RDF_XML_CLOSE));
    fc_dcat_piece_finish(&piece);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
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
    if (err == FC_OK && !fc_hash_eq(&records->times_participant, &entry->participant)) {
        records->times_participant = entry->participant;
        records->times.count = 0;
        err = fc_feed_times_read(&records->times, records->replica, &entry->participant);
    }
    if (err != FC_OK)
        return err;

    /* If the time of signing is unknown, the entry keeps the time of its activity. */
    uint64_t signed_ms = fc_feed_times_of(&records->times, entry->version);
    if (signed_ms)
        entry->signed_ms = signed_ms;
    if (fc_ledger_participant(fc_replica_ledger(records->replica), &entry->participant,
                              &participant) == FC_OK) {
        entry->participant_name = participant.certificate->certificate.name;
        entry->participant_url = participant.certificate->certificate.url;
    }
    return export_rdf_xml(&records->others, records->base, records->contexts, entry, out);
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

    fc_markup(out, nullptr, "<record>");
    put_header(activity, entry.version == 0, out);
    if (entry.version) {
        fc_markup(out, nullptr, "<metadata>");
        if (format == FC_PMH_DCAT_AP)
            err = put_dcat(records, &entry, out);
        else
            err = fc_pmh_write_dublin_core(records->replica, &entry, out);
        fc_markup(out, nullptr, "</metadata>");
    }
    fc_markup(out, nullptr, "</record>\n");
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}
