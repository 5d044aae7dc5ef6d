/* The result of validating one unit of input. A "finding" is a constraint that the data breaks; a
 * "notice" says that something could not be read or checked. A worker thread collects them for the
 * report; on the report's own thread, findings can be printed at once. */
#ifndef FC_NODE_CMD_VALIDATE_OUTCOME_H
#define FC_NODE_CMD_VALIDATE_OUTCOME_H

#include "store/rdf/parse/source_locations.h"
#include "store/rdf/shacl/report/violation.h"

/* How the report names the entry that a finding is in. Each member may be NULL. */
struct fc_validate_entry {
    const char *iri, *title, *class_name;
};

struct fc_validate_finding {
    struct fc_violation violation;
    struct fc_validate_entry entry;
    struct fc_rdf_location location;
    bool first; /* the first finding of its entry */
    /* The node at fault (SHACL's focus node) is inside the entry, such as one of its
     * distributions. */
    bool nested;
    const char *turtle; /* its properties in a SHACL report, if that is wanted; may be NULL */
};

/* Columns: the name in the JSON report; what the summary calls several of them. */
#define FC_VALIDATE_NOTICE_TABLE(X)                                                                \
    X(UNREADABLE, "unreadable", "inputs that cannot be read")                                      \
    X(INCOMPLETE, "incomplete", "inputs that were not checked completely")                         \
    X(NO_TARGET, "no_target", "inputs to which no shape applies")                                  \
    X(INPUT, "input", "values in the input that were repaired or skipped")                         \
    X(MISSING_IMPORT, "missing_import", "missing imports")                                         \
    X(MALFORMED_SHAPE, "malformed_shape", "malformed shapes")                                      \
    X(UNCHECKED, "unchecked", "constraints that were not checked")

enum fc_validate_notice_kind {
#define FC_VALIDATE_NOTICE_ENUM(name, ...) FC_VALIDATE_##name,
    FC_VALIDATE_NOTICE_TABLE(FC_VALIDATE_NOTICE_ENUM)
#undef FC_VALIDATE_NOTICE_ENUM
        FC_VALIDATE_NOTICE_KINDS
};

struct fc_validate_notice {
    enum fc_validate_notice_kind kind;
    char *text; /* owned */
};

struct fc_validate_outcome { /* all zero is empty */
    /* If this is set, each finding is passed to it at once and is not added to `findings`. */
    void (*direct)(void *ctx, const struct fc_validate_finding *finding);
    void *ctx;
    /* The serial number of the unit. A Turtle report puts it into the labels of blank nodes, to
     * keep those of different units apart. */
    uint64_t number;
    struct fc_arena arena; /* for the strings of the next finding, and of those in the list */
    struct fc_validate_finding *findings;
    size_t finding_count;
    struct fc_validate_notice *notices;
    size_t notice_count;
    /* How many focus nodes were checked or, under the federation's rules, how many entries. */
    uint64_t checked;
    enum fc_err err; /* the first failure that is not the input's fault */
};

/* Copies `text` into the arena; NULL stays NULL. Like the functions below, it records a failure in
 * the outcome's `err`. */
const char *fc_validate_copy_text(struct fc_validate_outcome *outcome, const char *text);

/* Adds a finding. Its entry and file are copied; its other strings must be constant or in the
 * arena. */
void fc_validate_add_finding(struct fc_validate_outcome *outcome,
                             const struct fc_validate_finding *finding);
void fc_validate_notice(struct fc_validate_outcome *outcome, enum fc_validate_notice_kind kind,
                        const char *format, ...) __attribute__((format(printf, 3, 4)));

/* Records `err` unless there is an earlier error. Passing FC_OK does nothing. */
void fc_validate_record_error(struct fc_validate_outcome *outcome, enum fc_err err);
struct fc_rdf_diagnostics;

/* Adds a notice for each of a parser's diagnostics. */
void fc_validate_diagnostics(struct fc_validate_outcome *outcome,
                             const struct fc_rdf_diagnostics *diagnostics);
void fc_validate_outcome_finish(struct fc_validate_outcome *outcome);

#endif
