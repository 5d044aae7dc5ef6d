/* What is odd in a text that is read all the same: single values that are not what they should be.
 * Equal ones are counted and of each kind the first few are kept, so that a thousand of them are
 * told in a few lines. */
#ifndef FC_STORE_RDF_GRAPH_DIAGNOSTICS_H
#define FC_STORE_RDF_GRAPH_DIAGNOSTICS_H

#include "store/json/json.h"

/* What it is called in JSON; whether a value did not go in as it stands; what is said before the
 * text, behind it, and behind what there is instead of it. */
#define FC_RDF_DIAGNOSTIC_TABLE(X)                                                                 \
    X(IRI, "iri", true, "<", "> is not a valid IRI: read as <", ">")                               \
    X(RELATIVE, "relative", true, "<", "> is relative: use --base to specify the URL of the file", \
      "")                                                                                          \
    X(NO_PREFIX, "prefix", true, "the prefix \"",                                                  \
      "\" is not declared: names that use it are skipped", "")                                     \
    X(KNOWN_PREFIX, "known_prefix", false, "the prefix \"", "\" is not declared: read as <", ">")  \
    X(NAME, "name", false, "<", "> is not a complete IRI: read as <", ">")                         \
    X(WORD, "word", false, "<", "> is a word, not an IRI: kept as a literal", "")                  \
    X(LANGUAGE, "language", true, "\"", "\" is not a valid language tag: ", "")                    \
    X(DATATYPE, "datatype", true, "\"",                                                            \
      "\" is not a valid datatype: the literal is kept without it", "")                            \
    X(DATE, "date", false, "\"",                                                                   \
      "\" is not a valid date, so date searches will not find it: write dates like ", "")          \
    X(TEXT, "text", true, "\"", "\" ", "")                                                         \
    X(CONTEXT, "context", true, "the context ",                                                    \
      " is unknown, and contexts are never fetched: terms that only it defines are skipped. Save " \
      "it "                                                                                        \
      "in the contexts folder, or expand the file",                                                \
      "")                                                                                          \
    X(KEY, "key", false, "\"", "\" is neither a term of the context nor an IRI: ignored", "")      \
    X(PLACE, "place", true, "\"", "\": ", "")

enum fc_rdf_diagnostic_kind {
#define FC_RDF_DIAGNOSTIC_ENUM(name, ...) FC_RDF_DIAGNOSTIC_##name,
    FC_RDF_DIAGNOSTIC_TABLE(FC_RDF_DIAGNOSTIC_ENUM)
#undef FC_RDF_DIAGNOSTIC_ENUM
        FC_RDF_DIAGNOSTIC_KINDS
};
enum { FC_RDF_DIAGNOSTIC_KEPT = 8 }; /* different ones, of each kind */

struct fc_rdf_diagnostic {
    const char *file; /* borrowed; NULL */
    unsigned line;    /* of the first; 0: not known */
    char *text;       /* as it is written; cut when it is long */
    char *instead;    /* what is read in its place, or what is wrong with it; "" */
    uint64_t count;
};
struct fc_rdf_diagnostics { /* all zero is empty */
    const char *file;       /* where what comes next is from; borrowed to the end */
    struct fc_rdf_diagnostic kept[FC_RDF_DIAGNOSTIC_KINDS][FC_RDF_DIAGNOSTIC_KEPT];
    uint64_t more[FC_RDF_DIAGNOSTIC_KINDS]; /* that are not kept */
    unsigned lines_before;                  /* in pieces of the file that came before */
    bool lines_alone; /* N-Triples and N-Quads: one that cannot be read costs that line */
};
void fc_rdf_diagnostics_finish(struct fc_rdf_diagnostics *odds);
/* Counts one. When it is kept it is returned, for its line to be filled in; else NULL. */
struct fc_rdf_diagnostic *fc_rdf_diagnostics_add(struct fc_rdf_diagnostics *odds,
                                                 enum fc_rdf_diagnostic_kind kind,
                                                 struct fc_span text, struct fc_span instead);
/* How many values did not go in as they stand. */
uint64_t fc_rdf_diagnostics_values(const struct fc_rdf_diagnostics *odds);
/* Whether there is anything to tell, be it a note. */
bool fc_rdf_diagnostics_any(const struct fc_rdf_diagnostics *odds);
/* What is wrong and what was done about it. */
void fc_rdf_diagnostic_say(enum fc_rdf_diagnostic_kind kind, struct fc_span text,
                           struct fc_span instead, char *out, size_t size);
/* A line each on standard error. `notes`: also what went in as it stands. */
void fc_rdf_diagnostics_print(const struct fc_rdf_diagnostics *odds, bool notes);
/* "values": a list of objects. */
void fc_rdf_diagnostics_json(struct fc_json *json, const struct fc_rdf_diagnostics *odds);

#endif
