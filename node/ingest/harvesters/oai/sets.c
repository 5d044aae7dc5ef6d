#include "node/ingest/harvesters/oai/sets.h"

#include <stdlib.h>
#include <string.h>

#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvesters/oai/harvester.h"
#include "node/ingest/harvesters/oai/request.h"
#include "store/util/list.h"

enum { PAGES = 20, TIMEOUT_MS = 60 * 1000, PAGE_BYTES = 16 * 1024 * 1024 };

/* Copies text with its control characters, including C1 (U+0080 to U+009F), replaced by spaces. */
static char *copy_line(const char *text)
{
    char *copy = strdup(text);
    for (unsigned char *c = (unsigned char *)copy; c && *c; c++)
        if (c[0] == 0xc2 && c[1] >= 0x80 && c[1] < 0xa0)
            c[0] = c[1] = ' ';
        else if (*c < ' ' || *c == 0x7f)
            *c = ' ';
    return copy;
}

static enum fc_err add_set(void *ctx, const char *spec, const char *name)
{
    struct fc_oai_sets *sets = ctx;
    const struct fc_oai_set set = {copy_line(spec), copy_line(name)};
    if (!set.spec || !set.name || !fc_list_room(sets->list, sets->count, sets->cap)) {
        free(set.spec);
        free(set.name);
        return FC_E_NOMEM;
    }
    sets->list[sets->count++] = set;
    return FC_OK;
}

/* Fetches the next page of sets, and returns whether that succeeded. On entry, `response` has the
 * previous page's resumption token. It is then overwritten with the new page. */
static bool fetch_page(const struct fc_crawl_setup *source, struct fc_fetch *fetch,
                       struct fc_oai_sets *sets, struct fc_oai_response *response)
{
    char url[FC_FETCH_URL_BYTES];
    const struct fc_oai_request base = {.url = source->url};
    const struct fc_fetch_request request = {.url = url};
    struct fc_fetch_head head;
    struct fc_buf body = {};
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error = {};
    unsigned status = 0;
    bool ok = fc_oai_request_url(&base, "ListSets", response->token, url) &&
              fc_credential_fetch(source->credential, source->url, fetch, &request, &body, &head,
                                  &status, nullptr) == FC_OK;
    *response = (struct fc_oai_response){.ctx = sets, .set = add_set};
    ok = ok && status == 200 &&
         fc_oai_response_read(fc_buf_span(&body), response, &diagnostics, &error) == FC_OK;
    fc_rdf_diagnostics_finish(&diagnostics);
    fc_buf_finish(&body);
    return ok && strcmp(response->verb, "ListSets") == 0;
}

void fc_oai_sets_fetch(const struct fc_crawl_setup *source, struct fc_oai_sets *sets)
{
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .bytes_max = PAGE_BYTES,
                                         .accept = fc_crawl_accept_header,
                                         .public_only = !source->any_address};
    struct fc_oai_response response = {.records = 0};
    struct fc_fetch *fetch = nullptr;
    if (source->harvester != &fc_oai_harvester || fc_fetch_create(&setup, &fetch) != FC_OK)
        return;
    for (unsigned page = 0; page == 0 || (sets->more && page < PAGES); page++) {
        if (!fetch_page(source, fetch, sets, &response))
            break;
        sets->more = response.token[0] != 0;
    }
    fc_fetch_destroy(fetch);
}

void fc_oai_sets_finish(struct fc_oai_sets *sets)
{
    for (size_t i = 0; i < sets->count; i++) {
        free(sets->list[i].spec);
        free(sets->list[i].name);
    }
    free(sets->list);
    *sets = (struct fc_oai_sets){.count = 0};
}
