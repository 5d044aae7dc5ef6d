/* The names of listed values, such as themes, countries and frequencies, in the languages of the
 * EU. */
#ifndef FC_NODE_FORMATS_SHEET_VALUES_H
#define FC_NODE_FORMATS_SHEET_VALUES_H

#include <stdlib.h>
#include <strings.h>

#include "node/formats/sheet/service.h"
#include "node/formats/sheet/urls.h"
#include "store/model/document/contact.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/text/theme.h"
#include "store/util/text/value_name.h"

/* Looks up a name or a code in the field's list of codes, themes or countries. Returns its IRI, or
 * NULL. For a code or a theme, it also sets `*name` to the English name, or to NULL if it is not
 * listed. */
const char *fc_sheet_listed_iri(struct fc_sheet_model *model, const struct fc_sheet_field *field,
                                const char *item, const char **name);

#endif
