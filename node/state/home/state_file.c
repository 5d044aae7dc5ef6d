#include "node/state/home/state_file.h"

#include <stdlib.h>

#include "store/util/os/file.h"

enum fc_err fc_state_file_load(char *path, size_t bytes_max, struct fc_json_value **value)
{
    struct fc_buf text = {};
    *value = nullptr;
    enum fc_err err = path ? fc_file_read(path, bytes_max, &text) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&text), value, nullptr);
    fc_buf_finish(&text);
    free(path);
    return err;
}

enum fc_err fc_state_file_save(char *path, struct fc_json *json, unsigned mode)
{
    struct fc_buf text = {};
    enum fc_err err = path ? fc_json_write(json, &text) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&text), mode, false);
    fc_json_destroy(json);
    fc_buf_finish(&text);
    free(path);
    return err;
}
