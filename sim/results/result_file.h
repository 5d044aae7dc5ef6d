/* The files of a run's results folder, written under the rule for output files. All functions
 * return FC_E_FULL, FC_E_NOMEM, or FC_E_IO with errno set. */
#ifndef FC_SIM_RESULTS_RESULT_FILE_H
#define FC_SIM_RESULTS_RESULT_FILE_H

#include "store/util/os/output_file.h"

enum fc_err fc_result_file_open(const char *folder, const char *name, struct fc_output_file *file);

/* `err` is the outcome of writing. The file takes its place only if that is FC_OK. */
enum fc_err fc_result_file_close(struct fc_output_file *file, enum fc_err err);

/* Removes a file that an earlier run may have left. */
enum fc_err fc_result_file_remove(const char *folder, const char *name);

#endif
