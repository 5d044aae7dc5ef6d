/* Decides the next request from one response and the state in its URL (request.h).
 *
 * Formats are tried best first. While `fallback_formats` is not empty, the current format is on
 * trial: the page's records are converted as a sample, and if they give no dataset, the list
 * restarts in the next format.
 *
 * A history is a chain of lists. If the complete list begins on 10 May, `next_from` becomes 9 May,
 * and its last page leads to the list of changes from 9 May. While that list is read on 10 May, it
 * leads only to itself, so every harvest requests it again. Read on 12 May, it leads on to the
 * changes from 11 May. Its pages are then final: they are kept, and never requested again. */
#include "node/ingest/harvesters/oai/paging.h"

#include <string.h>

#include "node/formats/dcat_import/split.h"
#include "node/ingest/harvesters/oai/record.h"
#include "store/util/date.h"
#include "store/util/url.h"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

/* The URL of a ListSets request must remember whether the selected set had any records. The field
 * `fallback_formats` is otherwise unused in such a request, and holds this marker if the set had
 * none. */
static const char empty_set_marker[] = "empty";

struct planner {
    struct fc_oai_plan *step;   /* the parsed request and response, and the plan being filled in */
    struct fc_oai_request next; /* the state for the next request */
    struct fc_catalogue sample; /* the page's converted records, while the format is on trial */
    uint64_t live_records;      /* how many of those records are not deleted */
    struct fc_error *error;
};

static bool has_error(const struct fc_oai_plan *step, const char *code)
{
    return strcmp(step->response.error, code) == 0;
}

static enum fc_err refuse(struct planner *planner, const char *why)
{
    return fc_error_set(planner->error, FC_E_FORMAT, "%s", why);
}

static enum fc_err report_error(struct planner *planner)
{
    const struct fc_oai_response *response = &planner->step->response;
    const struct fc_oai_request *request = &planner->step->request;
    bool stale = has_error(planner->step, "badResumptionToken");
    bool set = !stale && planner->step->set[0] && fc_oai_request_has_verb(request, "ListRecords");
    return fc_error_set(planner->error, stale ? FC_E_STALE : FC_E_FORMAT,
                        "the repository reports %s%s%s%s%s%s", response->error,
                        set ? " for the set " : "", set ? planner->step->set : "",
                        response->reason[0] ? ": " : "", response->reason,
                        stale ? "; the next harvest restarts from the beginning" : "");
}

/* Writes the plan's `next_url`, with the state in `planner->next`. `token` is a resumption token,
 * or "" for none. Nothing is sent here. */
static enum fc_err request_next(struct planner *planner, const char *verb, const char *token)
{
    if (!fc_oai_request_url(&planner->next, verb, token, planner->step->next_url))
        return refuse(planner, "the URL of its next page is too long");
    return FC_OK;
}

/* -- formats ----------------------------------------------------------------------------------- */

/* Moves the first fallback format into `format`, and restarts the list with it. */
static enum fc_err try_next_format(struct planner *planner)
{
    char *fallbacks = planner->next.fallback_formats;
    size_t len = strcspn(fallbacks, ";");
    fc_rdf_snprintf(planner->next.format, sizeof planner->next.format, "%.*s", (int)len, fallbacks);
    if (fallbacks[len] == ';')
        len++;
    memmove(fallbacks, fallbacks + len, strlen(fallbacks + len) + 1);
    planner->next.next_from[0] = 0;
    return request_next(planner, "ListRecords", "");
}

/* Lists the offered formats, best first, and tries the first. Dublin Core is mandatory, so it is
 * tried even if it is not listed. */
static enum fc_err choose_format(struct planner *planner)
{
    for (size_t i = 0; i <= FC_OAI_DUBLIN_CORE; i++) {
        const char *prefix = i < FC_OAI_DUBLIN_CORE ? planner->step->response.formats[i] : "oai_dc";
        size_t len = strlen(planner->next.fallback_formats);
        /* A prefix is added only if there is also space for the ";" before it and for the final
         * ";oai_dc". */
        if (prefix[0] &&
            len + strlen(prefix) + sizeof ";;oai_dc" <= sizeof planner->next.fallback_formats) {
            fc_rdf_snprintf(planner->next.fallback_formats + len,
                            sizeof planner->next.fallback_formats - len, "%s%s", len > 0 ? ";" : "",
                            prefix);
        }
    }
    return try_next_format(planner);
}

static enum fc_err add_to_sample(void *ctx, const struct fc_oai_record *record)
{
    struct planner *planner = ctx;
    if (!record->deleted)
        planner->live_records++;
    if (record->metadata.len == 0)
        return FC_OK;
    return fc_oai_record_add(&planner->sample, "urn:fedcat:sample", "", record->metadata);
}

/* Evaluates the format that is on trial. If the sample has a dataset, the format is accepted, and
 * the fallback formats are dropped. `*should_fall_back` is set in two cases:
 *
 * The page has live records, but they describe no dataset. That happens with EPrints' RDF.
 *
 * The server refuses the first page, and the format is not RDF. RDF records name their own
 * datasets, so leaving such a format after a temporary error would change all keys. */
static enum fc_err assess_format(struct planner *planner, bool *should_fall_back)
{
    const struct fc_oai_plan *step = planner->step;
    /* The RDF formats come first in enum fc_oai_format. */
    bool rdf = fc_oai_format_of(step->request.format, "") <= FC_OAI_RDF;
    if (planner->live_records == 0) {
        *should_fall_back =
            !rdf && step->response.records == 0 &&
            fc_oai_parameter(step->request.url, "resumptionToken").len == 0 &&
            (has_error(step, "cannotDisseminateFormat") || has_error(step, "noRecordsMatch"));
        return FC_OK;
    }
    enum fc_err err = fc_catalogue_close(&planner->sample);
    *should_fall_back = err == FC_OK && fc_dcat_count(planner->sample.rdf) == 0;
    if (!*should_fall_back)
        planner->next.fallback_formats[0] = 0;
    return err;
}

/* -- sets -------------------------------------------------------------------------------------- */

/* Requests the list of sets unless a record has confirmed the selected one, because servers answer
 * an unknown set like an empty one, or ignore it. */
static void request_sets_if_unconfirmed(struct planner *planner)
{
    struct fc_oai_plan *step = planner->step;
    struct fc_oai_request request = {.url = step->request.url};
    memcpy(request.selection, step->request.selection, sizeof request.selection);
    if (step->response.records == 0)
        memcpy(request.fallback_formats, empty_set_marker, sizeof empty_set_marker);
    if (step->set[0] && !step->response.has_set)
        (void)fc_oai_request_url(&request, "ListSets", "", step->sets_url);
}

/* Reads on through ListSets until the selected set appears. If it never does, that is an error if
 * the set had no records, and otherwise a warning. */
static enum fc_err follow_sets(struct planner *planner)
{
    struct fc_oai_plan *step = planner->step;
    /* The search ends if the set was found, or if an error leaves the question open. The error
     * noSetHierarchy is a definite answer: the repository has no sets. */
    if (step->response.has_set || (step->response.error[0] && !has_error(step, "noSetHierarchy")))
        return FC_OK;
    if (step->response.token[0])
        return request_next(planner, "ListSets", step->response.token);
    if (strcmp(step->request.fallback_formats, empty_set_marker) != 0) {
        step->set_unlisted = true;
        return FC_OK;
    }
    return fc_error_set(planner->error, FC_E_FORMAT,
                        "the repository has no set \"%s\": fedcat source check lists its sets",
                        step->set);
}

/* -- records ----------------------------------------------------------------------------------- */

/* Repeats a request that was refused with badArgument. Some servers want all the other arguments
 * beside a resumption token, and some want a time of day in `from`. Each workaround is tried
 * once. */
static enum fc_err retry_with_workaround(struct planner *planner, struct fc_span token)
{
    struct fc_buf decoded = {};
    if (token.len > 0 && !planner->next.repeats_arguments)
        planner->next.repeats_arguments = true;
    else if (token.len == 0 && !planner->next.needs_time && planner->next.from[0])
        planner->next.needs_time = true;
    else
        return report_error(planner);

    enum fc_err err = fc_percent_decode(token, false, &decoded);
    fc_buf_append(&decoded, "", 1);
    if (err == FC_OK)
        err = fc_buf_check(&decoded);
    if (err == FC_OK)
        err = request_next(planner, "ListRecords", (const char *)decoded.data);
    fc_buf_finish(&decoded);
    return err;
}

/* The day before a response's date; empty if it has no date. */
static void day_before(const char *date, char out[FC_OAI_DAY_BYTES])
{
    uint64_t ms;
    char text[FC_DATE_TEXT_BYTES];
    if (fc_time_read(date, &ms) && ms > DAY_MS)
        fc_rdf_snprintf(out, FC_OAI_DAY_BYTES, "%.10s", fc_date_text(ms - DAY_MS, text));
}

/* Whether a list of changes with a later start day follows this request's list. The later list will
 * bring all further changes, so the pages of this list are final (`is_immutable`). */
static bool has_later_list(const struct fc_oai_request *request)
{
    return request->history && request->next_from[0] &&
           strcmp(request->next_from, request->from) != 0;
}

/* Asks for the next page of the list, and at its end for the changes since it began. `continued`
 * says that this page was requested with a resumption token. */
static enum fc_err follow_list(struct planner *planner, bool continued)
{
    struct fc_oai_plan *step = planner->step;
    const struct fc_oai_response *response = &step->response;
    /* Some servers end a list with the token "0", like CSW's nextRecord. It could also be a real
     * token, so it ends the list only for a server that needs its arguments repeated, or if this
     * page has all the records. */
    bool zero_means_end = planner->next.repeats_arguments ||
                          (response->total > 0 && response->records >= response->total);
    bool ended = !response->token[0] || (zero_means_end && strcmp(response->token, "0") == 0);

    /* The first page of a list fixes the start day of the next list. */
    if (!planner->next.next_from[0])
        day_before(response->date, planner->next.next_from);
    step->use_records = true;
    /* An empty first page is never final. The chain of lists ends there, so the next harvest must
     * request that page again to see new changes. */
    step->is_immutable = has_later_list(&planner->next) && (continued || response->records > 0);
    if (!ended) {
        enum fc_err err = request_next(planner, "ListRecords", response->token);
        if (err == FC_OK && strcmp(step->next_url, step->request.url) == 0)
            return refuse(planner,
                          "the repository repeats its resumption token, so its list has no end");
        return err;
    }

    /* This list has ended. A list of changes follows only if a history is kept, its start day is
     * known, and this list was not empty. */
    if (!planner->next.history || !planner->next.next_from[0] ||
        (!continued && response->records == 0))
        return FC_OK;
    memcpy(planner->next.from, planner->next.next_from, sizeof planner->next.from);
    planner->next.next_from[0] = planner->next.fallback_formats[0] = 0;
    return request_next(planner, "ListRecords", "");
}

/* Handles a response to ListRecords. */
static enum fc_err follow_records(struct planner *planner)
{
    struct fc_oai_plan *step = planner->step;
    struct fc_span token = fc_oai_parameter(step->request.url, "resumptionToken");
    bool should_fall_back = false;
    enum fc_err err =
        step->request.fallback_formats[0] ? assess_format(planner, &should_fall_back) : FC_OK;
    if (err != FC_OK || should_fall_back) {
        /* If the page's records showed the format to be useless, a history keeps the page, so that
         * later harvests make the same choice. A mere refusal may be temporary, and is requested
         * again. */
        step->is_immutable = step->request.history && planner->live_records > 0;
        if (err != FC_OK)
            return err;
        return try_next_format(planner);
    }

    if (has_error(step, "badArgument")) {
        /* A refused token is a link in the middle of a list, so this page is final if the list's
         * other pages are. */
        step->is_immutable = token.len > 0 && has_later_list(&step->request);
        return retry_with_workaround(planner, token);
    }
    if (step->response.error[0] && !has_error(step, "noRecordsMatch"))
        return report_error(planner);
    if (!step->response.error[0] && strcmp(step->response.verb, "ListRecords") != 0)
        return refuse(planner, "the response has neither a list of records nor an error");
    /* The set is checked once, at the first page of the complete list. */
    if (token.len == 0 && !step->request.from[0])
        request_sets_if_unconfirmed(planner);
    return follow_list(planner, token.len > 0);
}

/* -- any response ------------------------------------------------------------------------------ */

/* Chooses the next request by the verb of the last one. The usual order is the operator's URL,
 * Identify, ListMetadataFormats and ListRecords. ListMetadataFormats is skipped if the operator has
 * named a format. */
static enum fc_err plan_next_request(struct planner *planner)
{
    struct fc_oai_plan *step = planner->step;
    const struct fc_oai_request *request = &step->request;
    /* The operator's URL has no verb, yet it returned records. So it points to a response that was
     * saved as a file. */
    if (request->is_source_url && step->response.records > 0 &&
        fc_oai_parameter(request->url, "verb").len == 0) {
        return follow_list(planner, false);
    }
    if (request->is_source_url && strcmp(step->response.verb, "Identify") != 0)
        return request_next(planner, "Identify", "");
    if (fc_oai_request_has_verb(request, "ListRecords") && !request->is_source_url)
        return follow_records(planner);
    if (fc_oai_request_has_verb(request, "ListSets"))
        return follow_sets(planner);
    if (step->response.error[0])
        return report_error(planner);
    if (fc_oai_request_has_verb(request, "ListMetadataFormats"))
        return choose_format(planner);

    /* This is the response to Identify. A selection by date rules out a history, because changes
     * move records out of the range without notice. */
    planner->next.history = strcmp(step->response.deletion_support, "persistent") == 0 &&
                            fc_oai_parameter(request->selection, "from").len == 0 &&
                            fc_oai_parameter(request->selection, "until").len == 0;
    return request_next(planner, request->format[0] ? "ListRecords" : "ListMetadataFormats", "");
}

static void decode_set(struct fc_oai_plan *step)
{
    struct fc_buf decoded = {};
    struct fc_span set = fc_oai_parameter(step->request.selection, "set");
    if (set.len > 0 && fc_percent_decode(set, true, &decoded) == FC_OK)
        set = fc_buf_span(&decoded);
    fc_rdf_snprintf(step->set, sizeof step->set, "%.*s", (int)set.len, (const char *)set.data);
    fc_buf_finish(&decoded);
}

enum fc_err fc_oai_plan(const struct fc_source_page *page, struct fc_oai_plan *step,
                        struct fc_error *error)
{
    struct planner planner = {.step = step, .error = error};
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error parse_error = {};
    memset(step, 0, sizeof *step);
    if (!fc_oai_is_response(page->body)) {
        return fc_error_set(
            error, FC_E_FORMAT,
            "the server sent %s instead of an OAI-PMH response: is it under maintenance?",
            strstr(page->media_type, "html") ? "a web page" : "something else");
    }

    fc_oai_request_read(page->url, &step->request);
    decode_set(step);
    planner.next = step->request;
    step->response.wanted_set = step->set;
    step->response.ctx = &planner;
    step->response.record = step->request.fallback_formats[0] ? add_to_sample : nullptr;
    enum fc_err err = fc_oai_response_read(page->body, &step->response, &diagnostics, &parse_error);
    if (err == FC_E_FORMAT) {
        (void)fc_error_set(error, err, "not a valid OAI-PMH response: line %u: %s",
                           parse_error.line, parse_error.text);
    }
    if (err == FC_OK)
        err = plan_next_request(&planner);
    step->response.ctx = nullptr;
    fc_rdf_diagnostics_finish(&diagnostics);
    fc_catalogue_finish(&planner.sample);
    return err;
}
