/* Listing, recognising and removing files in the home, for the steps of an erasure pass. */
#include <stdlib.h>
#include <string.h>

#include "node/erasure/internal.h"
#include "store/util/ascii.h"
#include "store/util/os/directory.h"
#include "store/util/os/path.h"

void fc_erasure_each_file(struct fc_erasure_pass *pass, const char *folder,
                          void (*visit)(struct fc_erasure_pass *pass, const char *path,
                                        const char *name))
{
    struct fc_directory files = {};
    char *full = fc_home_path(&pass->cli->home, folder);
    enum fc_err err = full ? fc_directory_list_if_any(full, "*", &files) : FC_E_NOMEM;
    for (size_t i = 0; i < files.count && err == FC_OK; i++) {
        const char *name = files.entries[i].name;
        char *path = folder[0] ? fc_path_join(folder, name) : strdup(name);
        if (path)
            visit(pass, path, name);
        else
            err = FC_E_NOMEM;
        free(path);
    }
    if (err != FC_OK)
        fc_erasure_report_error(pass, folder[0] ? folder : ".", err);
    fc_directory_finish(&files);
    free(full);
}

void fc_erasure_remove(struct fc_erasure_pass *pass, const char *path, const char *text)
{
    char *full = fc_home_path(&pass->cli->home, path);
    enum fc_err err = full ? fc_directory_remove(full) : FC_E_NOMEM;
    if (err == FC_OK)
        fc_erasure_report_done(pass, path, text);
    else
        fc_erasure_report_error(pass, path, err);
    free(full);
}

size_t fc_erasure_temporary_stem_len(const char *name)
{
    enum { RANDOM_CHARACTERS = 6 };
    const char *dot = strrchr(name, '.');
    bool matches = dot && strspn(dot + 1, FC_ASCII_ALNUM) == RANDOM_CHARACTERS &&
                   dot[1 + RANDOM_CHARACTERS] == 0;
    return matches ? (size_t)(dot - name) : 0;
}
