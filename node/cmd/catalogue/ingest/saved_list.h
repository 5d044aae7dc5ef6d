/* A price list that was saved to one or more files, as `fedcat import` and `fedcat convert` read
 * it. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_SAVED_LIST_H
#define FC_NODE_CMD_CATALOGUE_INGEST_SAVED_LIST_H

#include "node/cmd/catalogue/ingest/list_options.h"
#include "node/ingest/import/import.h"

/* Start with a zeroed struct. Each function prints its errors. */
struct fc_saved_list {
    struct fc_price_list list;
    struct fc_list_mapping_file file;
    const char *path;                   /* of its first file; NULL if the input is no list */
    struct fc_rdf *documents;           /* see node/ingest/crawl/newest.h */
    struct fc_hazard_findings findings; /* of their rows */
};

void fc_saved_list_finish(struct fc_saved_list *saved);

/* Adds a file if it is a list, or if the settings name a mapping, or an earlier file was a list. */
enum fc_exit fc_saved_list_add(struct fc_cli *cli, struct fc_saved_list *saved, const char *path,
                               struct fc_span bytes);

/* Lets the conversion reuse the documents of unchanged rows. Not for restricted offers. */
void fc_saved_list_use_cache(const struct fc_cli *cli, struct fc_saved_list *saved);

/* Fills `saved->documents`, once all files are added. */
enum fc_exit fc_saved_list_convert(struct fc_cli *cli, struct fc_saved_list *saved,
                                   bool audience_stated);

/* Prints the records that failed, and the list's notes. */
void fc_saved_list_print(const struct fc_cli *cli, const struct fc_saved_list *saved);

/* Publishes the documents as `plan` says, prints the result and returns the exit status. With
 * `forces`, it also publishes a list that the checks in guard.h would refuse. */
enum fc_exit fc_saved_list_import(struct fc_cli *cli, struct fc_saved_list *saved,
                                  struct fc_harvest plan, const struct fc_audience *audience);

#endif
