/* Stores a run's scenario in an archive, with copies of the files that it reads. */
#ifndef FC_SIM_STUDY_PACK_SCENARIO_H
#define FC_SIM_STUDY_PACK_SCENARIO_H

#include "sim/figure/samples.h"
#include "sim/pack/archive.h"
#include "sim/sweep/rows.h"

struct fc_packed_inputs {                      /* zero it first */
    struct fc_strings files, modules, sources; /* their names in the archive */
};
/* `yaml` is the scenario before the values of the row's sweep are applied. Its files are looked for
 * near `row->path` and in the working directory. False: with a message. */
bool fc_pack_scenario(struct fc_archive *archive, const char *name, struct fc_span yaml,
                      const struct fc_run_row *row, struct fc_packed_inputs *packed);
/* Copies a file into a folder of the archive, and adds its name there to `names`. */
bool fc_pack_file(struct fc_archive *archive, const char *folder, const char *path,
                  struct fc_strings *names, uint32_t *index);

#endif
