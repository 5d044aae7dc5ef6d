/* Entries that say more than fits one document (1 MiB): a dataset with thousands of distributions.
 *
 * Its own entry keeps what there is little of (title, publisher, licence...) and some of the
 * rest, that with the least hashes. What is left goes into parts by those hashes: all that begin
 * with the bits 01 are in part "01", and when they are too many, in "010" and "011". So a
 * distribution that comes, changes or goes concerns its own part alone. The entry names all parts
 * (dct:hasPart), each with a hash of its document, so that it changes with them, and with the words
 * that are said there, so that it is found by them. store/record/part.h says how parts are known.
 */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_PARTS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_PARTS_H

#include "node/formats/dcat_export/whole.h"
#include "node/formats/dcat_import/cut.h"
#include "node/formats/dcat_import/split.h"

/* Gives the parts of an entry, and last the entry itself. What cannot be given is a fault.
 * FC_E_NOMEM and what `each` returned. */
FC_MUST_USE enum fc_err fc_dcat_parts_give(struct fc_dcat_cut *cut, fc_rdf_id entry,
                                           const struct fc_dcat_split *split);

#endif
