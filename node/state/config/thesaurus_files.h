/* Loader for the SKOS files that "thesauri" in fedcat.yaml names. */
#ifndef FC_NODE_STATE_CONFIG_THESAURUS_FILES_H
#define FC_NODE_STATE_CONFIG_THESAURUS_FILES_H

#include "node/state/config/config.h"
#include "store/search/thesaurus/thesaurus.h"

struct fc_thesaurus_files { /* all zero is empty */
    char **paths;
    uint32_t count;
    struct fc_hash stamp;           /* of their inodes, sizes and times; zero without files */
    struct fc_thesaurus *thesaurus; /* NULL: not loaded, or there are no files */
    char summary[400];              /* what was loaded and what was skipped */
    char warning[1024];             /* the first value that could not be read as written; or "" */
    struct fc_error error;          /* after a failure: the file, the place and the remedy */
};
void fc_thesaurus_files_finish(struct fc_thesaurus_files *files);

/* Finds the files without reading them. A folder stands for the RDF files in it, and relative paths
 * start at the home. FC_E_MISSING, FC_E_IO, FC_E_NOMEM. Always finish `files`. */
FC_MUST_USE enum fc_err fc_thesaurus_files_list(struct fc_thesaurus_files *files,
                                                const struct fc_home *home,
                                                const struct fc_config *config);
/* Reads them into one thesaurus, on any thread. Also FC_E_FORMAT and FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_thesaurus_files_load(struct fc_thesaurus_files *files);
/* The same through the home's thesauri.cache, which is rewritten if the files have changed. There
 * is no summary or warning. */
FC_MUST_USE enum fc_err fc_thesaurus_files_load_cached(struct fc_thesaurus_files *files,
                                                       const struct fc_home *home);

#endif
