/* Parser diagnostics: non-fatal warnings about single malformed values. Identical warnings are
 * counted and only the first few of each kind are kept, so that a thousand fit in a few lines. */
#ifndef FC_STORE_RDF_GRAPH_DIAGNOSTICS_H
#define FC_STORE_RDF_GRAPH_DIAGNOSTICS_H

#include "store/util/json/json.h"

/* Each X(kind, name in JSON, lossy, before, between, after) defines one kind of diagnostic.
 *
 * `lossy` is true if a value was changed or dropped; the other kinds are called notes. The last
 * three strings are the fixed parts of the message, which is: before + value + between + detail +
 * after. For example, the first kind gives "<http://a b> is not a valid IRI: read as
 * <http://a%20b>". */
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
      "\" is not a valid date, so date searches may not find it: write dates like ", "")           \
    X(TEXT, "text", true, "\"", "\" ", "")                                                         \
    X(CONTEXT, "context", true, "the context ",                                                    \
      " is unknown: its terms are skipped. Save it in the contexts folder, since contexts are "    \
      "never fetched except by sources",                                                           \
      "")                                                                                          \
    X(KEY, "key", false, "\"", "\" is neither a term of the context nor an IRI: ignored", "")      \
    X(UNREAD, "unread_file", true, "\"",                                                           \
      "\" in the archive cannot be read, so nothing is deleted: ", "")                             \
    X(SKIPPED, "skipped_file", false, "\"", "\" in the archive is not a catalogue: skipped", "")   \
    X(LEFT_OUT, "left_out", false, "left out: ", "", "")                                           \
    X(PLACE, "place", true, "\"", "\": ", "")                                                      \
    X(STRICT, "strict", false, "\"", "\" would be refused by strict parsers: written as \"", "\"")

enum fc_rdf_diagnostic_kind {
#define FC_RDF_DIAGNOSTIC_ENUM(name, ...) FC_RDF_DIAGNOSTIC_##name,
    FC_RDF_DIAGNOSTIC_TABLE(FC_RDF_DIAGNOSTIC_ENUM)
#undef FC_RDF_DIAGNOSTIC_ENUM
        FC_RDF_DIAGNOSTIC_KINDS
};

enum { FC_RDF_DIAGNOSTIC_KEPT = 8 }; /* distinct diagnostics kept of each kind */

struct fc_rdf_diagnostic {
    const char *file; /* borrowed; may be NULL */
    unsigned line;    /* of the first occurrence, or 0 if unknown */
    char *text;       /* the value as written, truncated if long */
    char *instead;    /* the detail: the value's replacement, or what is wrong; may be "" */
    uint64_t count;   /* of occurrences; 0 marks an unused slot */
};

/* A collection of diagnostics. Zero it to start, and free it with fc_rdf_diagnostics_finish. */
struct fc_rdf_diagnostics {
    const char *file; /* the current file; borrowed until finish */
    struct fc_rdf_diagnostic kept[FC_RDF_DIAGNOSTIC_KINDS][FC_RDF_DIAGNOSTIC_KEPT];
    uint64_t omitted[FC_RDF_DIAGNOSTIC_KINDS]; /* how many did not fit in `kept` */
    /* If a file is parsed in chunks, this is the number of lines before the current chunk. */
    unsigned lines_before;
    /* An option for the N-Triples and N-Quads parser: skip a malformed line instead of failing. */
    bool skip_bad_lines;
};

void fc_rdf_diagnostics_finish(struct fc_rdf_diagnostics *diagnostics);

/* Counts a diagnostic, copying the strings. Returns it if it is new and was kept, so that the
 * caller can set its line. Otherwise returns NULL. */
struct fc_rdf_diagnostic *fc_rdf_diagnostics_add(struct fc_rdf_diagnostics *diagnostics,
                                                 enum fc_rdf_diagnostic_kind kind,
                                                 struct fc_span text, struct fc_span detail);

/* Returns the number of values that were changed or dropped. */
uint64_t fc_rdf_diagnostics_count_lossy(const struct fc_rdf_diagnostics *diagnostics);

/* Whether there is anything to report, including notes. */
bool fc_rdf_diagnostics_any(const struct fc_rdf_diagnostics *diagnostics);

/* Formats the problem and what was done about it. */
void fc_rdf_diagnostic_format(enum fc_rdf_diagnostic_kind kind, struct fc_span text,
                              struct fc_span detail, char *out, size_t size);

/* Prints one line for each diagnostic to standard error. Notes are left out unless `with_notes`. */
void fc_rdf_diagnostics_print(const struct fc_rdf_diagnostics *diagnostics, bool with_notes);

/* Writes the member "values", an array with an object for each diagnostic. */
void fc_rdf_diagnostics_json(struct fc_json *json, const struct fc_rdf_diagnostics *diagnostics);

#endif
