/* Imports spreadsheets into a feed. */
#ifndef FC_NODE_INGEST_IMPORT_SHEET_IMPORT_H
#define FC_NODE_INGEST_IMPORT_SHEET_IMPORT_H

#include "node/formats/sheet/sheet.h"
#include "node/ingest/import/import.h"

struct fc_sheet_file {
    const char *path;
    struct fc_span bytes;
};

struct fc_sheet_import {
    const struct fc_harvest *plan; /* for its publisher, prefix, dry run and deletion limit */
    struct fc_sheet_options options;
    bool strict; /* any problem refuses all files */
    const struct fc_sheet_file *files;
    size_t count;
    void *ctx;
    /* Receives each problem in a file. `number` counts the errors, the warnings and the notes
     * separately, from 1. */
    void (*problem)(void *ctx, const char *path, const struct fc_sheet_problem *problem,
                    uint64_t number);
    /* The node did not accept an offer, which counts as an error. */
    void (*rejected)(void *ctx, const char *key, const char *text, uint64_t number);
    /* In a dry run: an offer would be "added", "changed", "skipped", "deleted" or "kept". */
    void (*preview)(void *ctx, const char *change, const struct fc_sheet_offer *offer);
};

/* How an import ended. An offer's audience is either the public or one group. */
enum fc_sheet_end {
    FC_SHEET_READ,       /* all files were read */
    FC_SHEET_UNREADABLE, /* a file cannot be read; its problems say why */
    /* Nothing was changed, because the files have a restricted offer and no audience was given. */
    FC_SHEET_NEEDS_AUDIENCE,
    FC_SHEET_TOO_MANY_DELETIONS, /* nothing was changed, because of the deletion limit */
};

struct fc_sheet_result {
    enum fc_sheet_end end;
    bool invalid; /* the files were refused, and read only for their problems */
    bool dry;     /* nothing was signed, because of `invalid` or a dry run */
    struct fc_harvest_counts counts;
    bool has_updates; /* a sheet has no titles, so it can only edit offers */
    uint64_t skipped;
    uint64_t moved;             /* offers that had another audience */
    uint64_t problem_counts[3]; /* errors, warnings, notes */
    /* The keys of entries that a sheet created and these files lack. The first `counts.deleted` of
     * them were deleted. The caller finishes the list. */
    struct fc_harvest_names gone;
    /* For FC_SHEET_NEEDS_AUDIENCE, the key of the restricted offer. */
    char restricted[FC_KEY_BYTES_MAX + 1];
};

/* Entries that a sheet created and these files lack are deleted only if a limit is given and no
 * offer failed. An error is the node's, unless `result->end` gives another reason. */
enum fc_err fc_sheet_import(const struct fc_sheet_import *import, struct fc_sheet_result *result);

/* Calls `each` with every document that the import would publish, and changes nothing. Returns the
 * first error of `each`. A problem in the files only ends the visit: the import will report it. */
enum fc_err fc_sheet_import_each_document(const struct fc_sheet_import *import, void *ctx,
                                          enum fc_err (*each)(void *ctx, const char *key,
                                                              struct fc_span document));

#endif
