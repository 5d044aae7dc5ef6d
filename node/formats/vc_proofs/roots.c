#include "node/formats/vc_proofs/roots.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/os/file.h"

enum { FILE_BYTES_MAX = 4 * 1024 * 1024 };

static enum fc_err fail(enum fc_err err, const char *path, const char *why, char *fault,
                        size_t fault_bytes)
{
    snprintf(fault, fault_bytes, "credential_roots: %s: %s", path, why);
    return err;
}

static enum fc_err add_file(struct fc_roots *roots, const char *path, char *fault,
                            size_t fault_bytes)
{
    struct fc_buf file = {0};
    enum fc_err err = fc_file_read(path, FILE_BYTES_MAX, &file);
    if (err != FC_OK && err != FC_E_NOMEM)
        err = fail(err, path, err == FC_E_IO ? strerror(errno) : fc_file_err_text(err), fault,
                   fault_bytes);
    else if (err == FC_OK)
        err = fc_roots_add(roots, fc_buf_span(&file));
    if (err == FC_E_FORMAT)
        err =
            fail(err, path, "it contains no certificate in PEM or DER format", fault, fault_bytes);
    fc_buf_finish(&file);
    return err;
}

static enum fc_err add_folder(struct fc_roots *roots, DIR *folder, const char *path, char *fault,
                              size_t fault_bytes)
{
    const struct dirent *entry;
    enum fc_err err = FC_OK;
    unsigned count = 0;
    while (err == FC_OK && (entry = readdir(folder))) {
        char *file = NULL;
        if (entry->d_name[0] == '.')
            continue;
        if (asprintf(&file, "%s/%s", path, entry->d_name) < 0)
            return FC_E_NOMEM;
        err = add_file(roots, file, fault, fault_bytes);
        free(file);
        count++;
    }
    return err == FC_OK && count == 0
               ? fail(FC_E_FORMAT, path, "the folder is empty", fault, fault_bytes)
               : err;
}

enum fc_err fc_roots_load(const char *path, struct fc_roots **roots, char *fault,
                          size_t fault_bytes)
{
    *roots = NULL;
    if (!path[0])
        return FC_OK;
    DIR *folder = opendir(path);
    if (!folder)
        return fail(fc_file_error(errno), path, strerror(errno), fault, fault_bytes);
    enum fc_err err = fc_roots_create(roots);
    if (err == FC_OK)
        err = add_folder(*roots, folder, path, fault, fault_bytes);
    closedir(folder);
    if (err != FC_OK) {
        fc_roots_destroy(*roots);
        *roots = NULL;
    }
    return err;
}
