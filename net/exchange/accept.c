#include "net/exchange/accept.h"

#include <stdlib.h>

#include "net/exchange/arrivals.h"
#include "net/exchange/findings.h"
#include "net/exchange/forks.h"
#include "net/exchange/delta_intake.h"
#include "net/exchange/want.h"
#include "net/session/backlog.h"
#include "net/session/declined.h"

struct judged_head {
    uint64_t index; /* see fc_accept_record */
    struct fc_record record;
    struct fc_head head;
    enum fc_err verdict; /* see fc_replica_judge */
    struct fc_key key;   /* under which its signature must verify */
    bool is_verified;    /* its signature has been found to be its signer's before */
};

/* What the record and those it names show by themselves. An honest peer refuses it as well, so
 * whoever sends it is none. */
static bool is_invalid(enum fc_err err)
{
    return err == FC_E_FORMAT || err == FC_E_BOUND || err == FC_E_SIGNATURE || err == FC_E_QUORUM ||
           err == FC_E_FEDERATION || err == FC_E_ARG;
}

/* A tree of the spread's may have a link too many; what was asked for says nothing of that. */
static void tell_duplicate(struct fc_core *core, const struct fc_pending_source *from,
                           const struct fc_arrival *arrival)
{
    if (from->pushed && core->spread_ops->on_duplicate)
        core->spread_ops->on_duplicate(core->spread, arrival, &from->session->key, from->tag,
                                       core->now_us);
}

/* -- heads ------------------------------------------------------------------------------------ */

static void judge(struct fc_core *core, struct judged_head *line)
{
    line->key = (struct fc_key){{0}};
    line->verdict = fc_replica_judge(core->config.replica, &line->record, &line->head,
                                     core->wall_ms, &line->key);
}

static bool needs_signature(const struct judged_head *line)
{
    return line->verdict == FC_OK || line->verdict == FC_E_GAP || line->verdict == FC_E_FUTURE ||
           (line->verdict == FC_E_CONTESTED && !fc_key_is_zero(&line->key));
}

/* False when one does not verify. */
static bool check_signatures(struct fc_core *core, struct judged_head *list, uint32_t count)
{
    struct fc_verify_job *jobs = calloc(count ? count : 1, sizeof *jobs);
    uint32_t job_count = 0;
    bool valid = true;
    if (!jobs) {
        core->err = FC_E_NOMEM;
        return true;
    }
    for (uint32_t i = 0; i < count; i++) {
        struct fc_signature signature;
        if (!needs_signature(&list[i]))
            continue;
        if (list[i].record.signature_count != 1) {
            valid = false;
            break;
        }
        fc_record_signature(&list[i].record, 0, &signature);
        valid = valid && fc_key_eq(&signature.signer, &list[i].key);
        if (!list[i].is_verified)
            jobs[job_count++] =
                (struct fc_verify_job){list[i].key, list[i].record.hash, signature.sig, false};
    }
    if (valid && job_count != 0)
        core->config.verifier.verify(core->config.verifier.ctx, jobs, job_count);
    for (uint32_t i = 0; valid && i < job_count; i++)
        valid = jobs[i].valid;
    free(jobs);
    return valid;
}

static void contest(struct fc_core *core, const struct judged_head *line)
{
    uint64_t before = fc_replica_arrival_mark(core->config.replica).index;
    enum fc_err err = fc_replica_contest(core->config.replica, &line->record);
    if (fc_core_store_failed(core, err))
        return;
    if (err == FC_OK && fc_replica_arrival_mark(core->config.replica).index != before) {
        fc_effects_log(core->effects, FC_LOG_WARNING, "feed %s is contested: it signed twice",
                       fc_short_hash(&line->head.participant).text);
        fc_arrivals_tell(core, NULL, NULL);
    }
    core->deltas_refused++;
}

static void settle(struct fc_core *core, const struct fc_pending_source *from,
                   const struct judged_head *line)
{
    enum fc_err verdict = line->verdict;
    if (fc_core_store_failed(core, verdict))
        return;
    if (verdict == FC_E_DENIED)
        fc_forks_note(core, &line->record, &line->head, &line->key);
    if (verdict == FC_OK || verdict == FC_E_GAP)
        fc_findings_note(core, from->session, line->index, &line->head.participant);
    if (verdict == FC_OK || verdict == FC_E_GAP)
        fc_pending_add(core, from, FC_WAIT_LOAD, line->index, &line->record, &line->head);
    else if (verdict == FC_E_FUTURE)
        fc_pending_add(core, from, FC_WAIT_TIME, line->index, &line->record, &line->head);
    else if (verdict == FC_E_UNKNOWN)
        fc_pending_add(core, from, FC_WAIT_RECORD, line->index, &line->record, &line->head);
    else if (verdict == FC_E_CONTESTED && !fc_key_is_zero(&line->key))
        contest(core, line);
    else if (verdict == FC_E_KNOWN || verdict == FC_E_STALE)
        tell_duplicate(core, from,
                       &(struct fc_arrival){.type = FC_RECORD_HEAD,
                                            .subject = line->head.participant,
                                            .hash = line->record.hash,
                                            .version = line->head.version});
    else
        core->deltas_refused++;
}

/* Heads that were judged, by what came out. */
static bool settle_all(struct fc_core *core, const struct fc_pending_source *from,
                       struct judged_head *list, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (is_invalid(list[i].verdict)) {
            fc_session_punish(core, from->session, fc_err_text(list[i].verdict));
            return false;
        }
    }
    if (!check_signatures(core, list, count)) {
        fc_session_punish(core, from->session, fc_err_text(FC_E_SIGNATURE));
        return false;
    }
    for (uint32_t i = 0; i < count && core->err == FC_OK; i++)
        settle(core, from, &list[i]);
    return from->session->state != FC_SESSION_CLOSED;
}

static enum fc_err parse_head(struct fc_span bytes, struct judged_head *line)
{
    enum fc_err err = fc_record_parse(bytes, &line->record);
    return err == FC_OK ? fc_head_parse(&line->record, &line->head) : err;
}

static bool accept_head(struct fc_core *core, const struct fc_pending_source *from, uint64_t index,
                        struct fc_span bytes)
{
    struct judged_head line = {.index = index};
    enum fc_err err = parse_head(bytes, &line);
    if (err != FC_OK) {
        fc_session_punish(core, from->session, fc_err_text(err));
        return false;
    }
    judge(core, &line);
    return settle_all(core, from, &line, 1);
}

enum fc_err fc_accept_judge(struct fc_core *core, struct fc_span bytes, struct fc_span verified,
                            struct fc_record *record, struct fc_head *head)
{
    struct judged_head line = {.is_verified = fc_span_eq(bytes, verified)};
    enum fc_err err = parse_head(bytes, &line);
    if (err != FC_OK)
        return err;
    judge(core, &line);
    *record = line.record;
    *head = line.head;
    if (!check_signatures(core, &line, 1))
        return FC_E_SIGNATURE;
    return line.verdict;
}

/* -- records and deltas ----------------------------------------------------------------------- */

/* The peer will go on holding it. Padded evidence is stored here under another hash. */
static bool is_declined(const struct fc_core *core, const struct fc_record *record, enum fc_err err)
{
    if (record->type == FC_RECORD_EVIDENCE && err != FC_E_UNKNOWN)
        return !fc_ledger_find(fc_replica_ledger(core->config.replica), &record->hash);
    return err == FC_E_EXCLUDED || err == FC_E_DISPUTED || err == FC_E_AGAIN;
}

bool fc_accept_record(struct fc_core *core, const struct fc_pending_source *from, uint64_t index,
                      struct fc_span bytes)
{
    struct fc_record record;
    enum fc_err err = fc_record_parse(bytes, &record);
    if (err == FC_OK && record.type == FC_RECORD_HEAD)
        return accept_head(core, from, index, bytes);
    if (err == FC_OK && record.type == FC_RECORD_APPLICATION)
        err = FC_E_FORMAT;
    if (err == FC_OK)
        err = fc_replica_add_record(core->config.replica, bytes);
    if (fc_core_store_failed(core, err))
        return true;
    if (is_invalid(err)) {
        fc_session_punish(core, from->session, fc_err_text(err));
        return false;
    }
    if (is_declined(core, &record, err))
        fc_declined_add(from->session, &record.hash);
    if (err == FC_OK)
        fc_findings_note(core, from->session, index, NULL);
    if (err == FC_OK)
        fc_arrivals_tell(core, from, &record.hash);
    else if (err == FC_E_UNKNOWN)
        fc_pending_add(core, from, FC_WAIT_RECORD, index, &record, NULL);
    else if (err == FC_E_KNOWN)
        tell_duplicate(
            core, from,
            &(struct fc_arrival){.type = record.type, .subject = record.hash, .hash = record.hash});
    return from->session->state != FC_SESSION_CLOSED;
}

/* Rises by one with each record that is new, whether it is stored or has to wait. */
static uint64_t count_known(const struct fc_core *core, const struct fc_session *session)
{
    return fc_replica_arrival_mark(core->config.replica).index + session->pending_count;
}

bool fc_accept_records(struct fc_core *core, struct fc_session *session, const uint64_t *indexes,
                       const struct fc_span *records, uint32_t count)
{
    const struct fc_pending_source from = {.session = session};
    struct judged_head *heads = calloc(count ? count : 1, sizeof *heads);
    uint32_t head_count = 0;
    bool open = true;
    if (!heads) {
        core->err = FC_E_NOMEM;
        return false;
    }
    const uint64_t known_before = count_known(core, session);
    uint64_t bytes = 0;
    session->no_room = false;
    for (uint32_t i = 0; i < count && open && core->err == FC_OK; i++) {
        struct judged_head *line = &heads[head_count];
        bytes += records[i].len;
        line->index = indexes[i];
        if (fc_record_parse(records[i], &line->record) == FC_OK &&
            line->record.type == FC_RECORD_HEAD &&
            fc_head_parse(&line->record, &line->head) == FC_OK)
            head_count++;
        else
            open = fc_accept_record(core, &from, indexes[i], records[i]);
    }
    if (open && core->err == FC_OK) {
        for (uint32_t i = 0; i < head_count; i++)
            judge(core, &heads[i]);
        open = settle_all(core, &from, heads, head_count);
    }
    const uint64_t known = count_known(core, session);
    if (open && count != 0 && known > known_before)
        fc_backlog_note_records(core, session,
                                bytes * fc_earlier(known - known_before, count) / count);
    session->sync.again = session->sync.again || session->no_room;
    free(heads);
    return open && core->err == FC_OK;
}

static enum fc_err apply(struct fc_delta_intake *intake, const struct fc_delta *delta,
                         const struct fc_wire_list *list)
{
    struct fc_content *contents = calloc(list->count ? list->count : 1, sizeof *contents);
    struct fc_unpack at;
    if (!contents)
        return FC_E_NOMEM;
    fc_wire_items(&at, list);
    for (uint32_t i = 0; i < list->count; i++)
        fc_wire_get_content(&at, NULL, &contents[i]);
    enum fc_err err = fc_delta_intake_apply(intake, delta, contents, list->count);
    free(contents);
    return err;
}

static void applied(struct fc_core *core, const struct fc_pending_source *from,
                    const struct fc_delta *delta, uint32_t bad)
{
    struct fc_feed feed;
    fc_pending_drop_feed(core, &delta->head.participant, delta->head.version);
    fc_arrivals_tell(core, from, &delta->record.hash);
    enum fc_err err = fc_replica_feed(core->config.replica, &delta->head.participant, &feed);
    if (!fc_core_store_failed(core, err) && err == FC_OK && feed.missing != 0)
        fc_want_soon(core, from->session);
    if (bad != 0)
        fc_session_punish(core, from->session, "documents that do not match the signed delta");
}

bool fc_accept_delta(struct fc_core *core, const struct fc_pending_source *from, uint64_t index,
                     const struct fc_delta *delta, const struct fc_wire_list *contents)
{
    struct judged_head line = {.index = index, .record = delta->record, .head = delta->head};
    judge(core, &line);
    if (line.verdict == FC_E_KNOWN || line.verdict == FC_E_STALE)
        core->deltas_duplicate++;
    if (line.verdict != FC_OK)
        return settle_all(core, from, &line, 1);
    struct fc_delta_intake intake = {core->config.replica, core, core->wall_ms, line.key};
    enum fc_err err = apply(&intake, delta, contents);
    if (err == FC_E_SIGNATURE) {
        fc_session_punish(core, from->session, fc_err_text(err));
        return false;
    }
    if (fc_core_store_failed(core, err))
        return false;
    if (err == FC_OK)
        applied(core, from, delta, intake.bad_count);
    else /* it waits for disk space, or its entries may lead to the root that its operations miss */
        fc_pending_add(core, from, FC_WAIT_LOAD, line.index, &line.record, &line.head);
    return from->session->state != FC_SESSION_CLOSED;
}
