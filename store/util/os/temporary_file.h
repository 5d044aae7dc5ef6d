/* Temporary files without a name, which vanish with the process. */
#ifndef FC_STORE_UTIL_OS_TEMPORARY_FILE_H
#define FC_STORE_UTIL_OS_TEMPORARY_FILE_H

/* $TMPDIR, or else /var/tmp, which unlike /tmp is rarely kept in memory. */
const char *fc_temporary_file_folder(void);

/* Returns the descriptor of a new file in that folder, or -1 with errno set. */
int fc_temporary_file_open(void);

#endif
