#include "node/state/conditions/last_backup.h"

#include "node/state/home/state_file.h"
#include "store/util/json/members.h"

enum { FILE_BYTES = 64 * 1024 };
static const char file_name[] = "last-backup.json";

enum fc_err fc_last_backup_write(const struct fc_home *home, const char *directory,
                                 uint64_t time_ms)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "time_ms", time_ms);
    fc_json_text(json, "directory", directory);
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0600);
}

uint64_t fc_last_backup_ms(const struct fc_home *home)
{
    struct fc_json_value *file = nullptr;
    if (fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &file) != FC_OK)
        return 0;
    const uint64_t time_ms = fc_json_uint_of(file, "time_ms");
    fc_json_free(file);
    return time_ms;
}
