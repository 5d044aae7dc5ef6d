/* Terms, canonical forms and JSON-LD error codes for tests. */
#ifndef FC_TEST_RDF_H
#define FC_TEST_RDF_H

#include "store/rdf/graph/canon.h"
#include "store/rdf/graph/rdf.h"
#include "store/rdf/jsonld/jsonld.h"

static inline struct fc_rdf_term fc_test_literal(const char *text)
{
    return (struct fc_rdf_term){.kind = FC_RDF_LITERAL, .text = fc_span_str(text)};
}

enum { FC_CANON_WORK = 200 * 1000 }; /* enough for W3C's tests, and a few hundredths of a second */

static inline enum fc_err fc_canon(const struct fc_rdf *rdf, enum fc_canon_hash hash,
                                   uint64_t work_max, struct fc_buf *out, uint32_t **labels)
{
    struct fc_error fault = {};
    return fc_canon_write_nquads(rdf, hash, work_max, out, labels, &fault);
}

/* As the specification writes it. */
static inline const char *fc_ld_code_text(enum fc_ld_code code)
{
    static const char *const texts[] = {[FC_LD_NO_CODE] = "",
#define FC_LD_CODE_ROW(name, text) [FC_LD_##name] = (text),
                                        FC_LD_CODE_TABLE(FC_LD_CODE_ROW)
#undef FC_LD_CODE_ROW
    };
    return texts[code];
}

#endif
