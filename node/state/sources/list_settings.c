#include "node/state/sources/list_settings.h"

#include "node/state/home/state_file.h"
#include "store/util/json/members.h"

static const char file_name[] = "mapping.json";

enum { FILE_BYTES_MAX = 1024 * 1024 };

bool fc_source_is_list(const struct fc_source *source)
{
    return strcmp(source->kind, FC_SOURCE_KIND_MAPPED) == 0 ||
           strcmp(source->kind, FC_SOURCE_KIND_OFFERS) == 0 ||
           strcmp(source->kind, FC_SOURCE_KIND_RATES) == 0;
}

static const char *optional_text(const struct fc_json_value *file, const char *name)
{
    const char *text = fc_json_get_text(file, name);
    return text && text[0] ? text : nullptr;
}

enum fc_err fc_list_settings_read(const struct fc_home *home, const char *source,
                                  struct fc_stored_list_settings *out)
{
    *out = (struct fc_stored_list_settings){};
    const enum fc_err err =
        fc_state_file_load(fc_source_path(home, source, file_name), FILE_BYTES_MAX, &out->file);
    if (err != FC_OK)
        return err == FC_E_JSON || err == FC_E_BOUND ? FC_E_FORMAT : err;
    const uint64_t days = fc_json_uint_of(out->file, "max_age_days");
    out->settings = (struct fc_list_settings){.mapping = optional_text(out->file, "name"),
                                              .program = optional_text(out->file, "program"),
                                              .base = optional_text(out->file, "base"),
                                              .service = optional_text(out->file, "service"),
                                              .max_age_days = (uint32_t)days};
    return days > 0 && days <= FC_LIST_MAX_AGE_DAYS_MAX ? FC_OK : FC_E_FORMAT;
}

void fc_list_settings_finish(struct fc_stored_list_settings *stored)
{
    fc_json_free(stored->file);
    *stored = (struct fc_stored_list_settings){};
}

enum fc_err fc_list_settings_write(const struct fc_home *home, const char *source,
                                   const struct fc_list_settings *settings)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "name", settings->mapping);
    fc_json_text(json, "program", settings->program);
    fc_json_text(json, "base", settings->base);
    fc_json_text(json, "service", settings->service);
    fc_json_uint(json, "max_age_days",
                 settings->max_age_days > 0 ? settings->max_age_days : FC_LIST_MAX_AGE_DAYS);
    fc_json_end(json);
    return fc_state_file_save(fc_source_path(home, source, file_name), json, 0600);
}

/* It is paused at first, so that no harvest starts without the settings. */
enum fc_err fc_list_source_create(const struct fc_home *home, const struct fc_source *source,
                                  const struct fc_list_settings *settings)
{
    struct fc_source paused = *source;
    paused.paused = true;
    enum fc_err err = fc_source_write(home, &paused, true);
    if (err == FC_OK)
        err = fc_list_settings_write(home, source->name, settings);
    return err == FC_OK ? fc_source_write(home, source, false) : err;
}

enum fc_err fc_list_settings_copy(const struct fc_home *from, const struct fc_home *to,
                                  const char *source, bool *has_program)
{
    struct fc_stored_list_settings stored;
    enum fc_err err = fc_list_settings_read(from, source, &stored);
    *has_program = err == FC_OK && stored.settings.program;
    if (err == FC_OK)
        err = fc_list_settings_write(to, source, &stored.settings);
    else if (err == FC_E_MISSING || err == FC_E_FORMAT) /* its harvest will say so */
        err = FC_OK;
    fc_list_settings_finish(&stored);
    return err;
}
