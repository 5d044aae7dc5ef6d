/* Collects the report of an erasure pass. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "node/erasure/internal.h"
#include "store/util/list.h"

static void add_item(struct fc_erasure_pass *pass, const char *path, const char *text, bool erased)
{
    struct fc_erasure_item item = {strdup(path), strdup(text), erased};
    if (item.path && item.text && fc_list_room(pass->items, pass->count, pass->cap)) {
        pass->items[pass->count++] = item;
        return;
    }
    free(item.path);
    free(item.text);
    pass->out_of_memory = true;
}

void fc_erasure_report_done(struct fc_erasure_pass *pass, const char *path, const char *text)
{
    add_item(pass, path, text, true);
}

void fc_erasure_report_left(struct fc_erasure_pass *pass, const char *path, const char *text)
{
    add_item(pass, path, text, false);
}

void fc_erasure_report_error(struct fc_erasure_pass *pass, const char *path, enum fc_err err)
{
    fc_erasure_report_left(
        pass, path, err == FC_E_IO && errno ? strerror(errno) : fc_cli_err_text(pass->cli, err));
}
