/* A file that statements are imported from. All its members are borrowed. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_SOURCE_FILE_H
#define FC_NODE_FORMATS_DCAT_IMPORT_SOURCE_FILE_H

#include "store/util/bytes.h"

/* A file, a member of an archive, or the body of a response. */
struct fc_catalogue_file {
    const char *name; /* path or URL, for messages; valid for the catalogue's lifetime */
    const char *base; /* its URL (--base), for relative references; NULL: unknown */
    struct fc_span bytes;
};

#endif
