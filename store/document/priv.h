/* A document taken apart: what the sources of fc_document share. */
#ifndef FC_STORE_DOCUMENT_PRIV_H
#define FC_STORE_DOCUMENT_PRIV_H

#include "store/description/document.h"
#include "store/document/rules.h"
#include "store/document/text.h"
#include "store/document/tree.h"

enum {
    FC_DOC_TOKENS_MAX = 64, /* JWTs in one document */
    FC_DOC_WRAPS_MAX = 4,   /* a JWT in a presentation in a JWT ... */
    FC_DOC_VALUE_DEPTH_MAX = 6,
    FC_DOC_ITEMS_MAX = 256,          /* of a list that are looked at for one field */
    FC_DOC_SUBJECTS_READ_MAX = 1024, /* whose texts are found */
    FC_DOC_VIA_MAX = 16,             /* other nodes that are asked in the subject's place */
    FC_DOC_WORD_BYTES_MAX = 256,
    FC_DOC_FIELD_BYTES_MAX = 2048,
    FC_DOC_DESCRIPTION_BYTES_MAX = 16 * 1024,
};

struct fc_doc_subject {
    const struct fc_tree *node;
    const struct fc_tree *credential; /* that makes the statement; NULL for plain JSON-LD */
    const struct fc_document_kind *kind;
};
/* Everything found on the way; trees are borrowed from `owned`. */
struct fc_doc {
    struct fc_document *out;
    struct fc_document_fault *fault;
    struct fc_tree *owned[2 * FC_DOC_TOKENS_MAX + 1];
    size_t owned_count;
    const struct fc_tree *root;
    const struct fc_tree *presentation;
    const struct fc_tree *credentials[FC_DOCUMENT_SUBJECTS_MAX];
    size_t credential_count;
    bool statuses_left_out; /* a credential that did not fit in there has a credentialStatus */
    struct fc_doc_subject *subjects;
    size_t subject_count, subject_cap;
    const struct fc_doc_subject *main;
    uint32_t from_credential; /* 1 << field: of main, that its subject does not say */
    bool facts;               /* they are wanted */
    bool lenient;             /* what is held, whatever it is; see fc_document_index */
    bool bare_jwt, jwt, enveloped, selective;
    enum fc_err err;
    void (*each)(void *ctx, const struct fc_document_text *text); /* or NULL */
    void *ctx;
};

/* What is asked of a subject; `rule` says where the answer may stand. */
struct fc_doc_question {
    struct fc_doc *r;
    const struct fc_doc_subject *subject;
    const struct fc_document_rule *rule;
    const char *language; /* of the text that was taken */
};

/* The first failure stands: `err`, with a line for people. */
enum fc_err fc_doc_fail(struct fc_doc *r, enum fc_err err, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
const struct fc_document_kind *fc_doc_kind_of(const struct fc_tree *node);
/* What these and others below return lies with the document. */
/* An absolute IRI, a compact one written out; NULL when it is none. */
char *fc_doc_expand(struct fc_doc *r, const struct fc_doc_subject *subject, const char *text);
/* The same for a field: one that is too long says nothing. */
char *fc_doc_expand_short(struct fc_doc *r, const struct fc_doc_subject *subject, const char *text);
char *fc_doc_node_iri(struct fc_doc *r, const struct fc_doc_subject *subject,
                      const struct fc_tree *node);
bool fc_doc_is_did(const struct fc_tree *node);

/* The node that a reference means, or the value itself. */
const struct fc_tree *fc_doc_resolve(const struct fc_doc *r, const struct fc_tree *value);
/* One text of a value, in English if there are several. */
const char *fc_doc_value_text(struct fc_doc_question *q, const struct fc_tree *value,
                              unsigned depth);
/* The answer a node gives to a rule, itself or through what it points at. */
const char *fc_doc_answer(struct fc_doc_question *q, const struct fc_tree *node, unsigned hops);
/* A copy, cut between characters; NULL for nothing. */
char *fc_doc_copy(struct fc_doc *r, const char *text, size_t bytes_max);
/* By the rule of a field, of the subject or its credential; an IRI is written out. */
char *fc_doc_ask(struct fc_doc_question *q, enum fc_document_field field, size_t bytes_max);

/* Finds root, credentials and subjects; r->err says how it went. */
void fc_doc_take_apart(struct fc_doc *r, struct fc_span bytes);
void fc_doc_choose_main(struct fc_doc *r);
void fc_doc_choose_key(struct fc_doc *r);
void fc_doc_facts(struct fc_doc *r); /* of r->main, into r->out->facts */
/* One more, as it stands; those of a field follow one another. */
void fc_doc_keep_fact(struct fc_doc *r, enum fc_document_field field, const char *text);
void fc_doc_statuses(struct fc_doc *r); /* of all credentials, as facts FC_FIELD_STATUS */
/* What lists show beside: themes by the names that facets have, and the endpoint. */
void fc_doc_listed(struct fc_doc *r);
/* What the policies of an offer allow, forbid and ask for: "prohibition sell", "permission use
 * spatial isPartOf EU". */
void fc_doc_policies(const struct fc_tree *node, void (*each)(void *ctx, const char *text),
                     void *ctx);
/* Calls r->each for all text of all subjects. */
void fc_doc_texts(struct fc_doc *r);

#endif
