/* Counts the warnings about published documents, so that each kind is reported once. */
#ifndef FC_NODE_INGEST_PUBLISH_DOCUMENT_WARNINGS_H
#define FC_NODE_INGEST_PUBLISH_DOCUMENT_WARNINGS_H

#include "node/ingest/publish/publisher.h"
#include "store/model/description/document.h"
#include "store/util/hash_map.h"

enum { FC_WARNING_KINDS = 20, FC_WARNING_BYTES = 400 };

struct fc_document_warnings { /* all zero is empty */
    /* One item for each kind of warning. The two extra ones are reserved for the warnings about a
     * missing title and a missing type, which are always reported. */
    struct {
        char text[FC_WARNING_BYTES], place[FC_WARNING_BYTES]; /* of the first occurrence */
        uint64_t documents, last_document; /* how many have it, and the number of the last one */
    } kinds[FC_WARNING_KINDS + 2];
    size_t kind_count;
    /* How many documents were added, and how many warnings found no free item in `kinds`. */
    uint64_t documents, others;
    /* An entry that an offer links to needs no title or type of its own. So these warnings wait
     * until the end, and count only if no offer has linked their entries. */
    struct fc_deferred_warning *deferred;
    size_t deferred_count, deferred_cap;
    struct fc_hash_map links; /* digests of the IRIs that offers link */
};

/* Counts the warnings of a parsed document. `place` says where it was read, such as a file name. */
void fc_document_warnings_add(struct fc_document_warnings *warnings, const char *place,
                              const struct fc_document *document);

/* Looks for links in the feed too, since an offer may have been published before the entries that
 * it links. */
void fc_document_warnings_read_feed(struct fc_document_warnings *warnings,
                                    const struct fc_publisher *publisher);

/* Reports the warnings as notes, and forgets them. */
void fc_document_warnings_report(struct fc_document_warnings *warnings,
                                 const struct fc_reporter *reporter);
void fc_document_warnings_finish(struct fc_document_warnings *warnings);

#endif
