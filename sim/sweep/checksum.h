/* SHA-256 checksums in hexadecimal, as sha256sum prints them. */
#ifndef FC_SIM_SWEEP_CHECKSUM_H
#define FC_SIM_SWEEP_CHECKSUM_H

#include "store/util/bytes.h"

/* The size limit for a scenario's input files, and for each file in an archive of results. */
enum { FC_STUDY_FILE_BYTES_MAX = 1 << 30 };

struct fc_checksum {
    char hex[65];
};

struct fc_checksum fc_checksum_of(struct fc_span bytes);

/* Computes the checksum of a file's contents. Returns the errors of fc_file_read. */
enum fc_err fc_checksum_file(const char *path, struct fc_checksum *out);

#endif
