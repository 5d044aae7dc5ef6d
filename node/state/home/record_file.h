/* Files of records: what governors and operators pass around. Records as they are, back to back. */
#ifndef FC_NODE_STATE_HOME_RECORD_FILE_H
#define FC_NODE_STATE_HOME_RECORD_FILE_H

#include "store/core/record/record.h"

struct fc_record_file {
    struct fc_buf bytes;
    struct fc_record *records; /* point into bytes */
    size_t count;
};
enum { FC_RECORD_FILE_BYTES_MAX = 64 * 1024 * 1024 };

/* "-" is standard input. FC_E_MISSING, FC_E_FORMAT, FC_E_BOUND, FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_record_file_read(const char *path, struct fc_record_file *file);
/* Finds the records in `bytes`, which are there already. */
enum fc_err fc_record_file_split(struct fc_record_file *file);
void fc_record_file_finish(struct fc_record_file *file);
/* The last record of a type; NULL when there is none. */
const struct fc_record *fc_record_file_last(const struct fc_record_file *file,
                                            enum fc_record_type type);

#endif
