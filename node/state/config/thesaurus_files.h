/* Loader for the SKOS files that "thesauri" in fedcat.yaml names. */
#ifndef FC_NODE_STATE_CONFIG_THESAURUS_FILES_H
#define FC_NODE_STATE_CONFIG_THESAURUS_FILES_H

#include "node/state/config/config.h"
#include "store/search/thesaurus/thesaurus.h"

struct fc_thesaurus_files { /* all zero is empty */
    char **paths;
    uint32_t count;
    /* A hash of the files' inodes, sizes and change times; zero if there are no files. */
    struct fc_hash fingerprint;
    struct fc_thesaurus *thesaurus; /* NULL until loaded, or if there are no files */
    char summary[400];              /* what was loaded and what was skipped */
    char warning[1024];             /* the first value that could not be read as written; or "" */
    struct fc_error error;          /* after a failure: the file, the place and the remedy */
};

void fc_thesaurus_files_finish(struct fc_thesaurus_files *files);

/* Finds the files without reading them. A folder stands for the RDF files in it, and relative paths
 * start at the home. Fails with FC_E_MISSING, FC_E_FORMAT, FC_E_IO or FC_E_NOMEM. Finish `files`
 * even on failure. */
enum fc_err fc_thesaurus_files_list(struct fc_thesaurus_files *files, const struct fc_home *home,
                                    const struct fc_config *config);

/* Reads the listed files into `files->thesaurus`. May run on any thread. Fails like
 * fc_thesaurus_files_list, or with FC_E_BOUND. */
enum fc_err fc_thesaurus_files_load(struct fc_thesaurus_files *files);

/* Like fc_thesaurus_files_load, but uses HOME/thesauri.cache, and rewrites that if the files have
 * changed. A load from the cache sets no summary or warning. */
enum fc_err fc_thesaurus_files_load_cached(struct fc_thesaurus_files *files,
                                           const struct fc_home *home);

#endif
