#include "node/formats/vc_proofs/trusted_roots.h"

#include <errno.h>
#include <string.h>

#include "store/util/os/directory.h"
#include "store/util/os/file.h"

enum { FILE_BYTES_MAX = 4 * 1024 * 1024 };

static enum fc_err set_error(enum fc_err err, const char *path, const char *why,
                             struct fc_error *error)
{
    return fc_error_set(error, err, "credential_roots: %s: %s", path, why);
}

static enum fc_err add_file(struct fc_roots *roots, const char *path, struct fc_error *error)
{
    struct fc_buf file = {};
    enum fc_err err = fc_file_read(path, FILE_BYTES_MAX, &file);
    if (err != FC_OK && err != FC_E_NOMEM)
        err = set_error(err, path, err == FC_E_IO ? strerror(errno) : fc_file_err_text(err), error);
    else if (err == FC_OK)
        err = fc_roots_add(roots, fc_buf_span(&file));
    if (err == FC_E_FORMAT)
        err = set_error(err, path, "it contains no certificate in PEM or DER format", error);
    fc_buf_finish(&file);
    return err;
}

enum fc_err fc_roots_load(const char *path, struct fc_roots **roots, struct fc_error *error)
{
    struct fc_directory files;
    *roots = nullptr;
    if (!path[0])
        return FC_OK;
    enum fc_err err = fc_directory_list(path, FC_DIRECTORY_VISIBLE, &files);
    if (err != FC_OK)
        return set_error(err, path, strerror(errno), error);
    if (files.count == 0)
        return set_error(FC_E_FORMAT, path, "the folder is empty", error);
    err = fc_roots_create(roots);
    for (size_t i = 0; i < files.count && err == FC_OK; i++)
        err = add_file(*roots, files.entries[i].path, error);
    fc_directory_finish(&files);
    if (err != FC_OK) {
        fc_roots_destroy(*roots);
        *roots = nullptr;
    }
    return err;
}
