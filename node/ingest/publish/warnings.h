/* Counts the warnings about published documents, so that each kind is printed once. */
#ifndef FC_NODE_INGEST_PUBLISH_WARNINGS_H
#define FC_NODE_INGEST_PUBLISH_WARNINGS_H

#include "node/control/cli/cli.h"
#include "store/model/description/description.h"

enum { FC_WARNING_KINDS = 20, FC_WARNING_BYTES = 400 };

struct fc_warnings { /* all zero is empty */
    struct {
        char text[FC_WARNING_BYTES], place[FC_WARNING_BYTES]; /* of the first occurrence */
        uint64_t documents, last_document;
    } kinds[FC_WARNING_KINDS];
    size_t kind_count;
    uint64_t documents, others; /* others: warnings of further kinds */
};

/* Adds those of one document. Warnings that are equal up to a quotation mark are of one kind. */
void fc_warnings_add(struct fc_warnings *warnings, const char *place, struct fc_desc_strings texts);
/* Prints them as notes and forgets them. */
void fc_publish_warnings_print(struct fc_warnings *warnings, const struct fc_cli *cli);

#endif
