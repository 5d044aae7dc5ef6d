/* A harvest reads the repository's complete list of records, and then its lists of changes, so a
 * record can appear several times. Each appearance is a "version". Until all pages are read, the
 * catalogue's RDF graph serves only as storage for these versions (crawl/newest.h). That graph is
 * called the history. */
#include "node/ingest/harvesters/oai/history.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/convert/oai_dc.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/harvesters/oai/record.h"
#include "node/ingest/harvesters/oai/request.h"
#include "store/util/text.h"

/* A version is stored as text that consists of a status letter, a list letter, the record's URL, a
 * newline and the content. The status letter determines the content. For LIVE it is the metadata,
 * for DELETED it is empty, and for UNUSABLE it describes the problem.
 *
 * LIVE_IN_PIECES is for metadata that exceeds the size limit of an RDF term. The pieces are stored
 * as separate terms, and the content lists their ids, each after a space. */
enum { LIVE = 'l', LIVE_IN_PIECES = 'p', DELETED = 'd', UNUSABLE = 'u' };
/* The list letter says which kind of list the version came from. */
enum { COMPLETE_LIST = 'c', LIST_OF_CHANGES = 'n' };

static enum fc_err put_pieces(struct fc_rdf *rdf, struct fc_span content, struct fc_buf *version)
{
    while (content.len > 0) {
        size_t len = fc_utf8_fit(content, FC_RDF_TERM_BYTES_MAX);
        const struct fc_rdf_term piece = {.kind = FC_RDF_LITERAL,
                                          .text = fc_span(content.data, len)};
        fc_rdf_id id;
        enum fc_err err = len > 0 ? fc_rdf_intern(rdf, &piece, &id) : FC_E_FORMAT;
        if (err != FC_OK)
            return err;
        fc_buf_format(version, " %u", id);
        content = fc_span(content.data + len, content.len - len);
    }
    return FC_OK;
}

static enum fc_err put_version(struct fc_rdf *rdf, const struct fc_oai_request *request,
                               const char *key, const struct fc_oai_record *record)
{
    char url[FC_FETCH_URL_BYTES] = "";
    uint8_t tags[] = {record->deleted ? DELETED : LIVE,
                      request->from[0] ? LIST_OF_CHANGES : COMPLETE_LIST};
    struct fc_span content = record->metadata;
    struct fc_buf version = {};
    if (record->problem) {
        tags[0] = UNUSABLE;
        content = fc_span_str(record->problem);
    } else if (request->format[0]) {
        (void)fc_oai_record_url(request->url, request->format, record->id, url);
    }

    bool large = sizeof tags + strlen(url) + 1 + content.len > FC_RDF_TERM_BYTES_MAX;
    large = large && tags[0] == LIVE;
    tags[0] = large ? LIVE_IN_PIECES : tags[0];

    fc_buf_append(&version, tags, sizeof tags);
    fc_buf_append(&version, url, strlen(url));
    fc_buf_append(&version, "\n", 1);
    enum fc_err err = large ? put_pieces(rdf, content, &version) : FC_OK;
    if (!large && content.len > 0 && tags[0] != DELETED)
        fc_buf_append(&version, content.data, content.len);
    if (err == FC_OK)
        err = fc_buf_check(&version);
    if (err == FC_OK)
        err = fc_newest_put(rdf, key, fc_buf_span(&version));
    fc_buf_finish(&version);
    return err;
}

enum fc_err fc_oai_history_add(struct fc_catalogue *catalogue, const struct fc_oai_request *request,
                               const struct fc_oai_record *record, uint64_t number)
{
    struct fc_buf key = {};
    char fallback_id[FC_OAI_TEXT_BYTES];
    struct fc_span token = fc_oai_parameter(request->url, "resumptionToken");
    /* A record without an identifier is named after its position. */
    fc_rdf_snprintf(fallback_id, sizeof fallback_id, "record-%" PRIu64 "-of-page-%.*s", number,
                    (int)token.len, (const char *)token.data);
    fc_oai_key(&key, request->url, record->id[0] ? record->id : fallback_id);
    enum fc_err err = fc_buf_check(&key);
    if (err == FC_OK)
        err = put_version(catalogue->rdf, request, (const char *)key.data, record);
    /* FC_E_FORMAT means that the graph refused the content or the key. Try again without the
     * content; if that fails too, it was the key. */
    if (err == FC_E_FORMAT) {
        const struct fc_oai_record unusable = {.problem = "it is not text"};
        err = put_version(catalogue->rdf, request, (const char *)key.data, &unusable);
    }
    if (err == FC_E_FORMAT) {
        fc_oai_record_skip(catalogue, fallback_id, "its identifier cannot be a key");
        err = FC_OK;
    }
    fc_buf_finish(&key);
    return err;
}

struct conversion {
    struct fc_catalogue *catalogue;
    const struct fc_rdf *history;
};

/* Joins the pieces whose term ids are listed in `ids`, and converts the resulting metadata. */
static enum fc_err add_pieces(const struct conversion *conversion, const char *key, const char *url,
                              const char *ids)
{
    struct fc_buf metadata = {};
    for (char *end; *ids; ids = end) {
        fc_rdf_id id = (fc_rdf_id)strtoul(ids, &end, 10);
        struct fc_span piece = fc_rdf_term(conversion->history, id).text;
        fc_buf_append(&metadata, piece.data, piece.len);
    }
    enum fc_err err = fc_buf_check(&metadata);
    if (err == FC_OK)
        err = fc_oai_record_add(conversion->catalogue, key, url, fc_buf_span(&metadata));
    fc_buf_finish(&metadata);
    return err;
}

static enum fc_err add_newest(void *ctx, const char *key, struct fc_span version)
{
    const struct conversion *conversion = ctx;
    struct fc_catalogue *catalogue = conversion->catalogue;
    char url[FC_FETCH_URL_BYTES];
    const char *text = (const char *)version.data;
    size_t len = strcspn(text, "\n");
    /* The URL lies between the two letters and the newline. */
    fc_rdf_snprintf(url, sizeof url, "%.*s", (int)len - 2, text + 2);

    if (text[0] == LIVE) {
        return fc_oai_record_add(catalogue, key, url,
                                 fc_span(text + len + 1, version.len - len - 1));
    }
    if (text[0] == LIVE_IN_PIECES)
        return add_pieces(conversion, key, url, text + len + 1);
    if (text[0] == DELETED) {
        fc_inventory_report_deletion(&catalogue->inventory, key);
    } else {
        /* The version is UNUSABLE. `odds.file` is the place that the diagnostic will name. */
        catalogue->odds.file = "ListRecords";
        fc_oai_record_skip(catalogue, key, text + len + 1);
    }
    return FC_OK;
}

/* Checks whether the history has all the records that the repository announced. `total_min` and
 * `total_max` are the lowest and highest total that any page of the complete list gave.
 *
 * A repeated record or a changing total shows that the list shifted while it was read. If the list
 * also had fewer records than announced, some were skipped, and no list of changes will bring them.
 * `complete_only` is then set, which makes the harvest download everything again. Without a total,
 * the flag is set if an error interrupted the list.
 *
 * Records that first appeared in a list of changes are added to both totals, so that the totals
 * describe the whole history. */
static void check_total(struct fc_inventory *inventory, const struct fc_rdf *history)
{
    size_t count;
    uint64_t listed = 0, added_later = 0, repeated = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(history, &count);
    /* Each triple is a version; a record's versions are adjacent, oldest first. */
    for (size_t i = 0; i < count; i++) {
        bool first = i == 0 || triples[i].s != triples[i - 1].s;
        bool in_complete_list = fc_rdf_term(history, triples[i].o).text.data[1] == COMPLETE_LIST;
        if (first && in_complete_list)
            listed++;
        else if (first)
            added_later++;
        else if (in_complete_list)
            repeated++;
    }
    if (inventory->has_total) {
        inventory->complete_only = listed < inventory->total_max &&
                                   (repeated > 0 || inventory->total_min < inventory->total_max);
        inventory->total_min += added_later;
        inventory->total_max += added_later;
    } else {
        inventory->complete_only = inventory->interrupted;
    }
}

enum fc_err fc_oai_history_convert(struct fc_catalogue *catalogue)
{
    struct fc_rdf *history = catalogue->rdf;
    enum fc_err err = FC_OK;
    catalogue->rdf = nullptr;
    if (history) {
        fc_rdf_sort(history);
        check_total(&catalogue->inventory, history);
        struct conversion conversion = {catalogue, history};
        err = fc_newest_each(history, &conversion, add_newest);
    }
    fc_rdf_destroy(history);
    return err;
}
