/* Small JSON files in which a node keeps state between runs. Loading and saving both free `path`,
 * so that the result of fc_home_path can be passed directly; a NULL path gives FC_E_NOMEM. */
#ifndef FC_NODE_STATE_HOME_STATE_FILE_H
#define FC_NODE_STATE_HOME_STATE_FILE_H

#include "store/util/json/json.h"

/* Reads and parses the file. The caller frees `*value`, which is NULL on failure. Fails with
 * FC_E_MISSING, FC_E_BOUND, FC_E_JSON, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_state_file_load(char *path, size_t bytes_max, struct fc_json_value **value);

/* Replaces the file atomically, and destroys `json`. Returns the errors of fc_file_write. */
enum fc_err fc_state_file_save(char *path, struct fc_json *json, unsigned mode);

#endif
