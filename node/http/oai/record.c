#include "node/http/oai/record.h"

#include "node/http/i18n/markup.h"
#include "node/http/oai/metadata.h"
#include "store/util/date.h"

void fc_pmh_records_finish(struct fc_pmh_records *records)
{
    if (records->others.replica)
        fc_dcat_http_others_finish(&records->others);
    fc_buf_finish(&records->hold);
    fc_buf_finish(&records->content);
}

/* *version: of the current entry, or 0 if the record is deleted. */
static enum fc_err look_up(struct fc_pmh_records *records, const struct fc_activity *activity,
                           fc_version *version)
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
    bool awaited = entry.state == FC_CONTENT_MISSING;
    if (awaited)
        entry.state = FC_CONTENT_PRESENT; /* would it be shown once it has arrived? */
    if (!fc_dcat_http_shows(records->replica, &activity->participant, &entry))
        return FC_OK;
    *version = entry.version;
    return awaited ? FC_E_MISSING : FC_OK;
}

static void put_header(const struct fc_activity *activity, bool deleted, struct fc_buf *out)
{
    char time[FC_DATE_TEXT_BYTES], set[65];
    fc_time_text((int64_t)(activity->time_us / 1000000), time);
    fc_hex(activity->participant.b, sizeof activity->participant.b, set);
    fc_markup(out, NULL, deleted ? "<header status=\"deleted\">" : "<header>");
    fc_markup(out, NULL, "<identifier>");
    fc_pmh_identifier_write(activity->key, out);
    fc_markup(out, NULL, "</identifier><datestamp>%s</datestamp><setSpec>%s</setSpec></header>\n",
              time, set);
}

enum fc_err fc_pmh_write_header(struct fc_pmh_records *records, const struct fc_activity *activity,
                                struct fc_buf *out)
{
    fc_version version;
    enum fc_err err = look_up(records, activity, &version);
    if (err == FC_OK)
        put_header(activity, version == 0, out);
    return err == FC_OK ? fc_buf_check(out) : err;
}

static enum fc_err put_dcat(struct fc_pmh_records *records, struct fc_dcat_entry *entry,
                            struct fc_buf *out)
{
    struct fc_participant who;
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
    if (fc_ledger_participant(fc_replica_ledger(records->replica), &entry->participant, &who) ==
        FC_OK) {
        entry->participant_name = who.certificate->certificate.name;
        entry->participant_url = who.certificate->certificate.url;
    }
    return fc_pmh_write_dcat(&records->others, records->base, records->contexts, entry, out);
}

enum fc_err fc_pmh_write_record(struct fc_pmh_records *records, const struct fc_activity *activity,
                                enum fc_pmh_format format, struct fc_buf *out)
{
    struct fc_dcat_entry entry = {.key = activity->key,
                                  .key_hash = activity->key_hash,
                                  .participant = activity->participant,
                                  .signed_ms = activity->time_us / 1000};
    enum fc_err err = look_up(records, activity, &entry.version);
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
        err = format == FC_PMH_DCAT_AP ? put_dcat(records, &entry, out)
                                       : fc_pmh_write_dublin_core(records->replica, &entry, out);
        fc_markup(out, NULL, "</metadata>");
    }
    fc_markup(out, NULL, "</record>\n");
    return err == FC_OK ? fc_buf_check(out) : err;
}
