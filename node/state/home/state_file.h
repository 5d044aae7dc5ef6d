/* Small JSON files in which a node keeps state between runs. Both functions free `path`, so that
 * the result of fc_home_path can be passed directly; NULL gives FC_E_NOMEM. */
#ifndef FC_NODE_STATE_HOME_STATE_FILE_H
#define FC_NODE_STATE_HOME_STATE_FILE_H

#include "store/util/json/json.h"

/* `*value` is NULL on failure. FC_E_MISSING, FC_E_BOUND, FC_E_JSON, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_state_file_load(char *path, size_t bytes_max,
                                           struct fc_json_value **value);
/* Replaces the file atomically, and destroys `json`. The errors of fc_file_write. */
FC_MUST_USE enum fc_err fc_state_file_save(char *path, struct fc_json *json, unsigned mode);
/* A member that is a whole number; 0 if it is absent, negative or anything else. */
uint64_t fc_state_file_number(const struct fc_json_value *value, const char *key);

#endif
