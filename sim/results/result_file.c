#include "sim/results/result_file.h"

#include <stdlib.h>

#include "sim/output/rule.h"
#include "store/util/os/path.h"

static enum fc_err simplify(enum fc_err err)
{
    return err == FC_OK || err == FC_E_FULL || err == FC_E_NOMEM ? err : FC_E_IO;
}

enum fc_err fc_result_file_open(const char *folder, const char *name, struct fc_output_file *file)
{
    char *path = fc_path_join(folder, name);
    if (!path)
        return FC_E_NOMEM;
    const enum fc_err err = fc_output_file_open(path, fc_sim_output_rule("run"), file);
    free(path);
    return simplify(err);
}

enum fc_err fc_result_file_close(struct fc_output_file *file, enum fc_err err)
{
    const enum fc_err closed = fc_output_file_close(file, err == FC_OK);
    return simplify(err == FC_OK ? closed : err);
}

enum fc_err fc_result_file_remove(const char *folder, const char *name)
{
    char *path = fc_path_join(folder, name);
    if (!path)
        return FC_E_NOMEM;
    const enum fc_err err = fc_output_file_remove(path, fc_sim_output_rule("run"));
    free(path);
    return simplify(err);
}
