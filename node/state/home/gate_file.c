#include "node/state/home/gate_file.h"

#include "node/state/home/state_file.h"
#include "store/util/json/members.h"

enum { FILE_BYTES = 4096 };
static const char file_name[] = "gate.json";

/* About the year 10,000. The limit keeps the gate's arithmetic from overflowing. */
static constexpr uint64_t time_max_ms = UINT64_C(1) << 48;

static uint64_t read_ms(const struct fc_json_value *file, const char *name)
{
    const uint64_t value_ms = fc_json_uint_of(file, name);
    return value_ms <= time_max_ms ? value_ms : 0;
}

bool fc_gate_file_read(const struct fc_home *home, struct fc_gate_memory *out)
{
    struct fc_json_value *file = nullptr;
    if (fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &file) != FC_OK)
        return false;
    const uint64_t confirmer = fc_json_uint_of(file, "confirmer");
    *out = (struct fc_gate_memory){.wall_ms = read_ms(file, "wall_ms"),
                                   .confirmed_ms = read_ms(file, "confirmed_ms"),
                                   .known_ms = read_ms(file, "known_ms"),
                                   .gap_wait_ms = read_ms(file, "gap_wait_ms"),
                                   .closed_ms = read_ms(file, "closed_ms"),
                                   .has_waited = fc_json_as_bool(fc_json_get(file, "has_waited"))};
    if (confirmer <= FC_CONFIRMED_BY_OWNER)
        out->confirmer = (enum fc_gate_confirmer)confirmer;
    fc_json_free(file);
    return out->wall_ms != 0 && out->known_ms != 0;
}

enum fc_err fc_gate_file_write(const struct fc_home *home, const struct fc_gate_memory *memory)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "wall_ms", memory->wall_ms);
    fc_json_uint(json, "confirmer", memory->confirmer);
    fc_json_uint(json, "confirmed_ms", memory->confirmed_ms);
    fc_json_uint(json, "known_ms", memory->known_ms);
    fc_json_uint(json, "gap_wait_ms", memory->gap_wait_ms);
    fc_json_uint(json, "closed_ms", memory->closed_ms);
    fc_json_bool(json, "has_waited", memory->has_waited);
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0600);
}
