/* Packs results with all that is needed to reproduce them. docs/simulate/results.md describes the
 * archive. */
#ifndef FC_SIM_STUDY_PACK_H
#define FC_SIM_STUDY_PACK_H

#include <stdbool.h>
#include <stdint.h>

struct fc_pack_spec {
    const char *output;
    const char *const *results; /* one results folder, or files of sweeps */
    const char *const *extras;  /* other files to include */
    uint32_t result_count, extra_count;
    bool partial; /* accept a sweep with missing runs */
};

/* Writes the archive and prints what was packed. On failure, prints an error, writes nothing and
 * returns false. */
bool fc_pack(const struct fc_pack_spec *spec);

#endif
