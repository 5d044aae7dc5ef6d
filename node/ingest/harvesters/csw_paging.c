/* The next request starts as a copy of the last one, which each after_* function modifies.
 *
 * A harvest first negotiates. The capabilities give the best schema, and a trial request, which
 * only counts, shows whether the server accepts that schema, the sort order and the filter. The
 * trial is repeated with fewer demands until it succeeds.
 *
 * Then the pages follow. A server may fail on a record that it cannot express in ISO, or silently
 * leave it out. A failed page is halved until the record is alone. That record, or a page that came
 * short, is requested again in Dublin Core: the fallback. A record that fails even then is
 * skipped. */
#include "node/ingest/harvesters/csw_paging.h"

#include "node/ingest/harvesters/csw_request.h"
#include "node/ingest/harvesters/csw_response.h"

/* If more records than this fail in a row, the server is at fault, and the harvest gives up. */
enum { CONSECUTIVE_FAILURES_MAX = 5 };

static bool has_failed(const struct fc_csw_response *response)
{
    return response->kind != FC_CSW_IS_RECORDS || response->problem[0];
}

/* `offered` has a bit for each schema, and the lowest is the best. A server that lists none may
 * still serve ISO, which the trial will show. */
static unsigned best_schema(unsigned offered)
{
    unsigned schema = 0;
    while (schema < FC_CSW_SCHEMAS && !(offered & (1U << schema)))
        schema++;
    return schema < FC_CSW_SCHEMAS ? schema : FC_CSW_ISO19139;
}

/* Follows the request for the source's own URL. If that URL names a known schema, the trial comes
 * next. Otherwise the capabilities are requested first. */
static void after_source(const char *url, struct fc_csw_request *next)
{
    char asked[100];
    (void)fc_csw_parameter(url, "outputSchema", asked, sizeof asked);
    unsigned schema = fc_csw_schema_of(asked);
    next->step = schema < FC_CSW_SCHEMAS ? FC_CSW_TRIAL : FC_CSW_CAPABILITIES;
    next->schema = schema < FC_CSW_SCHEMAS ? schema : 0;
}

/* Starts paging if the trial succeeded. Otherwise tries the next sort order, then no filter for
 * changes, then Dublin Core. */
static void after_trial(const struct fc_csw_response *response,
                        struct fc_csw_transition *transition)
{
    struct fc_csw_request *next = &transition->next;
    if (!has_failed(response)) {
        next->step = FC_CSW_PAGE;
        next->start = 1;
        next->size = FC_CSW_PAGE_RECORDS;
        next->total = response->total;
    } else if (next->sort < FC_CSW_UNSORTED) {
        next->sort++;
    } else if (next->since_day > 0) {
        next->sort = next->since_day = 0;
    } else if (next->schema != FC_CSW_DUBLIN_CORE) {
        next->sort = 0;
        next->schema = FC_CSW_DUBLIN_CORE;
    } else {
        transition->outcome = FC_CSW_GIVE_UP;
    }
}

/* Only a page in one of the ISO schemas, which precede FC_CSW_DCAT, can fall back. A DCAT record
 * would get another key if it were read as Dublin Core. */
static bool can_fall_back(const struct fc_csw_request *request)
{
    return request->step == FC_CSW_PAGE && request->schema < FC_CSW_DCAT;
}

/* Moves past `records` records, and doubles a page size that failures have reduced. */
static void advance(struct fc_csw_transition *transition, unsigned records)
{
    struct fc_csw_request *next = &transition->next;
    next->step = FC_CSW_PAGE;
    next->start += records;
    next->size = next->size < FC_CSW_PAGE_RECORDS / 2 ? 2 * next->size : FC_CSW_PAGE_RECORDS;
    next->received = 0;
    if (next->total > 0 && next->start > next->total)
        transition->outcome = FC_CSW_DONE;
}

/* One record can fail a whole page, so the page is halved until that record is alone. */
static void after_failure(struct fc_csw_transition *transition)
{
    struct fc_csw_request *next = &transition->next;
    if (next->received > 0) { /* a fallback failed: go on with the records that did arrive */
        advance(transition, next->received);
    } else if (next->size > 1) {
        next->step = FC_CSW_PAGE;
        next->size /= 2;
    } else if (can_fall_back(next)) {
        next->step = FC_CSW_FALLBACK;
    } else {
        next->failures++;
        if (next->failures > CONSECUTIVE_FAILURES_MAX) {
            transition->outcome = FC_CSW_GIVE_UP;
            return;
        }
        transition->skips = true;
        advance(transition, 1);
    }
}

/* Follows a page that arrived. The position moves by the number of records that it really had,
 * because servers cap maxRecords. The announced nextRecord (`response->next`) is unreliable: some
 * servers compute it from the request, and some always say 0. So it only serves as a hint that
 * records were left out, or, without a total, that more follow. */
static void after_page(const struct fc_csw_response *response, struct fc_csw_transition *transition)
{
    struct fc_csw_request *next = &transition->next;
    unsigned count = response->count;
    if (next->schema == FC_CSW_DCAT && count > 0 && response->returned > 0)
        count = response->returned; /* one rdf:RDF may hold them all */
    next->total = response->total;

    /* `end` is the position of the first record after this page. Positions count from 1. */
    unsigned end = next->start + count;
    bool more = response->has_total ? end <= next->total : response->next > next->start;
    /* A short page whose nextRecord agrees with it was only capped by the server. */
    bool left_out = more && (count == 0 || (count < next->size && response->next != end));
    if (!more) {
        transition->outcome = FC_CSW_DONE;
    } else if (left_out && can_fall_back(next)) {
        next->step = FC_CSW_FALLBACK;
        next->received = count;
    } else if (count == 0) {
        after_failure(transition);
    } else {
        next->failures = 0;
        advance(transition, count);
    }
}

struct fc_csw_transition fc_csw_paging_next(const char *url, const struct fc_csw_response *response)
{
    struct fc_csw_transition transition = {.outcome = FC_CSW_CONTINUE,
                                           .next = fc_csw_request_of(url)};
    struct fc_csw_request *next = &transition.next;
    if (next->step == FC_CSW_SOURCE) {
        after_source(url, next);
    } else if (next->step == FC_CSW_CAPABILITIES) {
        next->schema = best_schema(response->offered);
        /* A harvest of changes (`since_day` is set) first asks for the number of all records. */
        next->step = next->since_day > 0 ? FC_CSW_SIZE : FC_CSW_TRIAL;
    } else if (next->step == FC_CSW_SIZE) {
        next->step = FC_CSW_TRIAL;
    } else if (next->step == FC_CSW_TRIAL) {
        after_trial(response, &transition);
    } else if (has_failed(response)) {
        after_failure(&transition);
    } else {
        after_page(response, &transition);
    }
    return transition;
}
