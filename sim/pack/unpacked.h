/* An unpacked archive of `fedcat-sim pack`, verified against its checksums. Functions that fail
 * print a message and return false. */
#ifndef FC_SIM_STUDY_UNPACKED_H
#define FC_SIM_STUDY_UNPACKED_H

#include "sim/scenario/scenario.h"
#include "store/util/json/json.h"

struct fc_unpacked_results {
    const char *folder; /* borrowed */
    char *real_folder;  /* with symbolic links resolved */
    struct fc_buf sums; /* the text of SHA256SUMS, with a NUL */
    struct fc_json_value *manifest;
    char **rows; /* the JSON summary of each archived run */
    uint32_t row_count;
};

/* Verifies all files, and reads the manifest and the summaries. The caller finishes `out` even on
 * failure. */
bool fc_unpacked_open(const char *folder, struct fc_unpacked_results *out);

/* Reads a file of the archive, by its name within the folder. Fails unless SHA256SUMS lists it. */
bool fc_unpacked_read(const struct fc_unpacked_results *unpacked, const char *name,
                      struct fc_buf *out);

/* The name of a row's scenario file within the folder. */
const char *fc_unpacked_scenario_name(const struct fc_unpacked_results *unpacked, uint32_t row);

/* Loads a row's scenario, and refuses it if it reads a file that the checksums do not cover. This
 * loads its modules, unless fc_module_confine forbids it. */
bool fc_unpacked_scenario(const struct fc_unpacked_results *unpacked, uint32_t row,
                          struct fc_scenario *out);
void fc_unpacked_finish(struct fc_unpacked_results *unpacked);

#endif
