#include "node/cmd/node/erase/pass.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/directory.h"
#include "store/util/list.h"
#include "store/util/os/path.h"

static void add(struct fc_erase_pass *pass, const char *path, const char *text, bool erased)
{
    struct fc_erase_item item = {strdup(path), strdup(text), erased};
    if (item.path && item.text && fc_list_room(pass->items, pass->count, pass->cap)) {
        pass->items[pass->count++] = item;
        return;
    }
    free(item.path);
    free(item.text);
    pass->out_of_memory = true;
}

void fc_erase_done(struct fc_erase_pass *pass, const char *path, const char *text)
{
    add(pass, path, text, true);
}

void fc_erase_left(struct fc_erase_pass *pass, const char *path, const char *text)
{
    add(pass, path, text, false);
}

void fc_erase_failed(struct fc_erase_pass *pass, const char *path, enum fc_err err)
{
    fc_erase_left(pass, path, err == FC_E_IO && errno ? strerror(errno) : fc_err_text(err));
}

void fc_erase_pass_finish(struct fc_erase_pass *pass)
{
    for (size_t i = 0; i < pass->count; i++) {
        free(pass->items[i].path);
        free(pass->items[i].text);
    }
    free(pass->items);
}

void fc_erase_each(struct fc_erase_pass *pass, const char *folder,
                   void (*visit)(struct fc_erase_pass *pass, const char *path, const char *name))
{
    char **names = NULL;
    size_t count = 0;
    char *full = fc_home_path(&pass->cli->home, folder);
    enum fc_err err = full ? fc_directory_names(full, &names, &count) : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        char *path = folder[0] ? fc_path_join(folder, names[i]) : strdup(names[i]);
        if (path)
            visit(pass, path, names[i]);
        else
            err = FC_E_NOMEM;
        free(path);
    }
    if (err != FC_OK)
        fc_erase_failed(pass, folder[0] ? folder : ".", err);
    fc_home_names_free(names, count);
    free(full);
}

void fc_erase_remove(struct fc_erase_pass *pass, const char *path, const char *text)
{
    char *full = fc_home_path(&pass->cli->home, path);
    enum fc_err err = full ? fc_directory_remove(full) : FC_E_NOMEM;
    if (err == FC_OK)
        fc_erase_done(pass, path, text);
    else
        fc_erase_failed(pass, path, err);
    free(full);
}

size_t fc_erase_draft_stem(const char *name)
{
    enum { RANDOM_CHARACTERS = 6 };
    static const char alphabet[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    const char *dot = strrchr(name, '.');
    bool matches =
        dot && strspn(dot + 1, alphabet) == RANDOM_CHARACTERS && dot[1 + RANDOM_CHARACTERS] == 0;
    return matches ? (size_t)(dot - name) : 0;
}
