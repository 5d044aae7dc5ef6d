/* Builds the RDF of a Linked Data Event Stream (LDES), through which clients follow the changes to
 * this node's catalogue. As DCAT-AP Feeds prescribes, each "member" of the stream is an activity
 * (Create, Update or Delete) with an IRI. The changed entry is in the named graph with that IRI.
 *
 * The stream's pages form a tree of time ranges, with two levels below the root: "volumes", which
 * link to "parts", which contain the members. A range is identified by its level and its start,
 * `from_ms`. Each parameter `page` is the URL of the page being built.
 *
 * https://semiceu.github.io/LDES-DCAT-AP-feeds/ and https://w3id.org/ldes/specification */
#ifndef FC_NODE_HTTP_INTEROP_LDES_STREAM_H
#define FC_NODE_HTTP_INTEROP_LDES_STREAM_H

#include "node/formats/dcat_export/export.h"
#include "store/derived/changelog/activity_log.h"

enum { FC_LDES_URL_BYTES = 512 };

/* One page of the stream while it is being built. The caller owns everything that it points to. */
struct fc_ldes_stream {
    struct fc_rdf *rdf;                 /* the graph that the functions below add to */
    const char *base;                   /* base URL, without a trailing slash */
    const char *extension;              /* page extension: "trig", "jsonld" */
    const struct fc_contexts *contexts; /* resolves the JSON-LD contexts that documents refer to */
    struct fc_hash federation;          /* the federation's id; if zero, it is not mentioned */
    uint32_t member_count;              /* members so far */
};

/* Describes the stream itself. `title` may be empty. Like the functions below, it returns
 * FC_E_FORMAT if the base is not an IRI, or FC_E_NOMEM. */
enum fc_err fc_ldes_describe_stream(struct fc_ldes_stream *stream, struct fc_span title);

/* Describes the retention policy: only the last activity of each entry is kept, and deletions for
 * `seconds`. */
enum fc_err fc_ldes_describe_retention(struct fc_ldes_stream *stream, uint64_t seconds);

/* Describes the link from `page` to the page of a range. */
enum fc_err fc_ldes_link_range(struct fc_ldes_stream *stream, const char *page,
                               enum fc_activity_level level, const struct fc_activity_range *range);

/* Describes the link from `page` to the rest of its part: the members after `after_us`. */
enum fc_err fc_ldes_link_next_page(struct fc_ldes_stream *stream, const char *page,
                                   uint64_t from_ms, uint64_t after_us);

/* Describes a member. `entry` is its content, and is ignored for a deletion. An entry whose class
 * such feeds do not support is omitted. */
enum fc_err fc_ldes_add_member(struct fc_ldes_stream *stream, const struct fc_activity *activity,
                               const struct fc_dcat_entry *entry);

/* The URLs of the root and of a range; `after_us` is 0 for its first page. Both return `out`. */
char *fc_ldes_root_url(const struct fc_ldes_stream *stream, char out[FC_LDES_URL_BYTES]);
char *fc_ldes_range_url(const struct fc_ldes_stream *stream, enum fc_activity_level level,
                        uint64_t from_ms, uint64_t after_us, char out[FC_LDES_URL_BYTES]);

#endif
