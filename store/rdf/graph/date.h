/* Dates as XML Schema writes them (XML Schema 1.1 Datatypes, 3.3.7 and 3.3.9). */
#ifndef FC_STORE_RDF_GRAPH_DATE_H
#define FC_STORE_RDF_GRAPH_DATE_H

#include "store/base/bytes.h"

/* 2026-03-31 or, `with_time`, 2026-03-31T10:00:00; either may have an offset behind it. */
bool fc_rdf_date_ok(struct fc_span text, bool with_time);

#endif
