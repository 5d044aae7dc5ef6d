/* An entry's description (store/model/description/description.h) as JSON and as text. The JSON
 * follows the schema "Description" of openapi.json; what the document does not say is left out. All
 * functions return the errors of fc_files_list. */
#ifndef FC_NODE_CONTROL_RENDER_DESCRIPTION_H
#define FC_NODE_CONTROL_RENDER_DESCRIPTION_H

#include "node/control/render/dataset_files.h"
#include "store/util/json/json.h"

/* Writes the description in `files->about` as a JSON object named `key`. It includes the dataset's
 * files from `files->at` on, up to `files->limit`. */
enum fc_err fc_description_json(struct fc_json *json, const char *key, struct fc_files *files);

/* Writes only the members "files", "files_next" and "missing_parts" into an open object. */
enum fc_err fc_description_files_json(struct fc_json *json, struct fc_files *files);

/* Prints the lines of `get --about` for licences, time covered, files and the citation. */
enum fc_err fc_description_print(struct fc_files *files, FILE *out);

/* How many files fc_description_print_urls printed, and how many it skipped for each reason. */
struct fc_url_counts {
    uint32_t printed, without_url, withdrawn;
};

/* Prints the URL of each file, one per line, without services and withdrawn files. */
enum fc_err fc_description_print_urls(struct fc_files *files, FILE *out,
                                      struct fc_url_counts *counts);

#endif
