/* The encoding of a rule set (docs/reference/protocol.md, section 11.11): the data of the section
 * "validation" of the federation's rules. It is a list of files, ordered by name. */
#ifndef FC_STORE_DERIVED_RULES_RULESET_ENCODING_H
#define FC_STORE_DERIVED_RULES_RULESET_ENCODING_H

#include "store/util/bytes.h"

#define FC_RULESET_SECTION "validation"

enum {
    FC_RULESET_FILES_MAX = 1024,
    FC_RULESET_NAME_BYTES_MAX = 128,
    FC_RULESET_URL_BYTES_MAX = 1024,
};

enum fc_ruleset_role {
    FC_RULESET_SHAPES = 1, /* SHACL shapes */
    FC_RULESET_VOCABULARY, /* statements that are added to every entry, such as code lists */
    FC_RULESET_CONTEXT,    /* a JSON-LD context */
};

const char *fc_ruleset_role_name(enum fc_ruleset_role role); /* "shapes", "vocabulary", "context" */

/* The kinds of entries (store/model/description/description.h), as bits of a set. */
enum { FC_RULESET_KINDS = 9, FC_RULESET_EVERY_KIND = (1 << FC_RULESET_KINDS) - 1 };
const char *fc_ruleset_kind_name(unsigned index);

/* Returns the index of a kind, or -1 if it is unknown. Accepts "data-service" for "data
 * service". */
int fc_ruleset_kind_index(struct fc_span name);

struct fc_ruleset_file { /* spans are borrowed */
    struct fc_span name; /* unique in the rule set; see fc_ruleset_name_ok */
    enum fc_ruleset_role role;
    struct fc_span media_type; /* text/turtle, application/ld+json, application/rdf+xml, ... */
    struct fc_span url;        /* a context's URL; otherwise the base IRI, which may be empty */
    unsigned kinds;            /* the kinds that it applies to; every kind for a context */
    struct fc_span content;
};

/* A valid file name consists of ASCII letters, digits, ".", "_" and "-", and does not start with
 * "." or "-". */
bool fc_ruleset_name_ok(struct fc_span name);

struct fc_ruleset_files {
    struct fc_ruleset_file *items;
    uint32_t count;
};

/* Decodes a rule set. The files borrow from `data`, and the caller finishes `out`. Returns
 * FC_E_VERSION if a later release wrote it, and otherwise fails with FC_E_FORMAT, FC_E_BOUND or
 * FC_E_NOMEM. */
enum fc_err fc_ruleset_decode(struct fc_span data, struct fc_ruleset_files *out);

/* Appends the encoding. Returns FC_E_FORMAT or FC_E_BOUND if the decoder would refuse it, or
 * FC_E_NOMEM. */
enum fc_err fc_ruleset_encode(const struct fc_ruleset_files *files, struct fc_buf *out);
void fc_ruleset_files_finish(struct fc_ruleset_files *files);

/* Returns the file with this name, or NULL. */
const struct fc_ruleset_file *fc_ruleset_files_find(const struct fc_ruleset_files *files,
                                                    struct fc_span name);

/* Inserts a file in order, or replaces the one with its name. Returns FC_E_BOUND if there are too
 * many, or FC_E_NOMEM. */
enum fc_err fc_ruleset_files_put(struct fc_ruleset_files *files,
                                 const struct fc_ruleset_file *file);

/* Returns false if there is no such file. */
bool fc_ruleset_files_remove(struct fc_ruleset_files *files, struct fc_span name);

#endif
