#include "node/formats/lists/mappings.h"

#include "node/formats/lists/jq.h"
#include "node/formats/lists/response.h"

const struct fc_mapping fc_mappings[] = {
#include "mappings.inc"
    {0}};

const struct fc_mapping *fc_mapping_find(const char *name)
{
    for (const struct fc_mapping *mapping = fc_mappings; mapping->name; mapping++)
        if (strcmp(mapping->name, name) == 0)
            return mapping;
    return nullptr;
}

static enum fc_err keep_first(void *ctx, const char *name, const struct fc_json_value *result)
{
    const struct fc_mapping **found = ctx;
    (void)result;
    *found = *found ? *found : fc_mapping_find(name);
    return FC_OK;
}

/* Starting jq costs more than a test does, so one run tries all mappings, each in its own scope. */
enum fc_err fc_mapping_recognise(struct fc_span bytes, const struct fc_mapping **out,
                                 struct fc_error *error)
{
    struct fc_buf json = {}, driver = {};
    *out = nullptr;
    for (const struct fc_mapping *mapping = fc_mappings; mapping->name; mapping++)
        fc_buf_format(&driver, "(%s\nselect(try recognises catch false) | [\"%s\"]), ",
                      mapping->program, mapping->name);
    fc_buf_append(&driver, "empty", sizeof "empty");
    enum fc_err err = fc_buf_check(&driver);
    if (err == FC_OK && fc_response_normalise(bytes, false, &json, &(struct fc_error){}) == FC_OK)
        err = fc_jq_run(&(struct fc_jq_run){.mapping = "",
                                            .driver = (const char *)driver.data,
                                            .input = fc_buf_span(&json),
                                            .ctx = (void *)out,
                                            .each = keep_first},
                        error);
    fc_buf_finish(&json);
    fc_buf_finish(&driver);
    return err;
}
