/* Packs simulation results into an archive, with all that is needed to reproduce them. The results
 * are those of one run, or of sweeps. A sweep is a series of runs that varies the values and the
 * seed of one scenario. docs/simulate/results.md describes the archive. */
#ifndef FC_SIM_STUDY_PACK_H
#define FC_SIM_STUDY_PACK_H

#include <stdint.h>

struct fc_pack_spec {
    const char *output;         /* the path of the archive */
    const char *const *results; /* one results folder, or files of sweeps */
    const char *const *extras;  /* other files to include */
    uint32_t result_count, extra_count;
    bool partial; /* accept a sweep with missing runs */
};

/* Writes the archive and prints what was packed. On failure, prints an error, writes nothing and
 * returns false. */
bool fc_pack(const struct fc_pack_spec *spec);

#endif
