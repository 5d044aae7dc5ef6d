/* This node's catalogue as a Linked Data Event Stream, in the form of DCAT-AP Feeds: members are
 * activities (Create, Update, Delete), each with an IRI, and the entry in a graph of that name.
 * https://semiceu.github.io/LDES-DCAT-AP-feeds/ and https://w3id.org/ldes/specification */
#ifndef FC_NODE_HTTP_LDES_STREAM_H
#define FC_NODE_HTTP_LDES_STREAM_H

#include "node/formats/dcat_export/export.h"
#include "store/changelog/log.h"

enum { FC_LDES_ADDRESS_BYTES = 512 };
struct fc_ldes_stream {
    struct fc_rdf *rdf; /* where it is described; the rest is borrowed */
    const char *base;   /* of all addresses, without a slash at its end */
    const char *ending; /* of pages: "trig", "jsonld" */
    const struct fc_contexts *contexts;
    struct fc_hash federation; /* whose catalogue it is; zero: not said */
    uint32_t graphs;           /* members so far */
};

/* What a reader must know of the stream. `title` may be empty. FC_E_FORMAT: the base is no IRI;
 * FC_E_NOMEM; as the next. */
FC_MUST_USE enum fc_err fc_ldes_say_stream(struct fc_ldes_stream *stream, struct fc_span title);
/* What its root does not have any more: all but the last activity of each entry, and deletions
 * after that time. */
FC_MUST_USE enum fc_err fc_ldes_say_retention(struct fc_ldes_stream *stream, uint64_t seconds);
/* That `page` leads on to the one of a range. */
FC_MUST_USE enum fc_err fc_ldes_say_relation(struct fc_ldes_stream *stream, const char *page,
                                             enum fc_activity_level level,
                                             const struct fc_activity_range *range);
/* A member; `entry` has what it is about, and is not looked at where that was deleted. An entry
 * that is none of the classes that such feeds have is left out. */
FC_MUST_USE enum fc_err fc_ldes_say_member(struct fc_ldes_stream *stream,
                                           const struct fc_activity *activity,
                                           const struct fc_dcat_entry *entry);

/* The root's address; that of a range. Return `out`. */
char *fc_ldes_root_address(const struct fc_ldes_stream *stream, char out[FC_LDES_ADDRESS_BYTES]);
char *fc_ldes_range_address(const struct fc_ldes_stream *stream, enum fc_activity_level level,
                            uint64_t from_ms, char out[FC_LDES_ADDRESS_BYTES]);

#endif
