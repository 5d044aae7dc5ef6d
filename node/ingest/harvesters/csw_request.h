/* Requests of a CSW 2.0.2 harvest (OGC 07-006r1), as URLs. The fragment of each, which is not sent,
 * holds the state of the harvest, so that a response and its URL determine the next request. */
#ifndef FC_NODE_INGEST_HARVESTERS_CSW_REQUEST_H
#define FC_NODE_INGEST_HARVESTERS_CSW_REQUEST_H

#include "node/os/fetch.h"

/* The formats in which records can be requested, best first. ISO 19139 is what most servers store,
 * and their own DCAT leaves much out. */
enum fc_csw_schema {
    FC_CSW_ISO19139,
    FC_CSW_ISO19115_3,
    FC_CSW_DCAT,
    FC_CSW_DUBLIN_CORE,
    FC_CSW_SCHEMAS
};

const char *fc_csw_schema_iri(unsigned schema);
unsigned fc_csw_schema_of(const char *iri); /* FC_CSW_SCHEMAS: none of them */

/* What a request asks for, in the order in which a harvest takes the steps. */
enum fc_csw_step {
    FC_CSW_SOURCE,       /* the source's own URL */
    FC_CSW_CAPABILITIES, /* which schemas are offered */
    FC_CSW_SIZE,         /* the count of all records, in a harvest of changes */
    FC_CSW_TRIAL,        /* a count that shows whether schema, order and filter are accepted */
    FC_CSW_PAGE,         /* a page of records */
    FC_CSW_FALLBACK,     /* the same page in Dublin Core, for the records that it lacked */
    FC_CSW_STEPS,
};

/* FC_CSW_PAGE_RECORDS is the normal page size. FC_CSW_UNSORTED is explained at `sort` below. */
enum { FC_CSW_PAGE_RECORDS = 50, FC_CSW_UNSORTED = 2 };

#define FC_CSW_RECORD_MARK "#csw-record" /* ends the URLs from fc_csw_record_url */

struct fc_csw_request {
    unsigned step, schema; /* an fc_csw_step and an fc_csw_schema */
    /* Records are sorted by identifier, for which servers have two names. 0 and 1 select one of
     * those names, and FC_CSW_UNSORTED requests no order. */
    unsigned sort;
    unsigned since_day;   /* only changes from this day, counted from 1970; 0: all records */
    unsigned start, size; /* startPosition and maxRecords */
    unsigned total;       /* as last announced; 0: unknown */
    unsigned received;    /* FC_CSW_FALLBACK: records of the page that did arrive */
    unsigned failures;    /* consecutive records that could not be read in any schema */
};

/* Parses the state in a URL's fragment. Without a valid one, the step is FC_CSW_SOURCE. */
struct fc_csw_request fc_csw_request_of(const char *url);

/* Builds the URL of a request. It keeps the query parameters of `url` that a harvest does not set
 * itself, such as a constraint. Returns false if the result is too long. */
bool fc_csw_request_url(const char *url, const struct fc_csw_request *request,
                        char out[FC_FETCH_URL_BYTES]);

/* Builds a GetRecordById URL in the same way, but without a constraint. `ids` is
 * percent-encoded. */
bool fc_csw_record_url(const char *url, const char *ids, char out[FC_FETCH_URL_BYTES]);

/* Writes the decoded value of a query parameter, or "" if it is absent or does not fit; returns
 * whether it is present. Names are not case-sensitive. */
bool fc_csw_parameter(const char *url, const char *name, char *out, size_t size);

#endif
