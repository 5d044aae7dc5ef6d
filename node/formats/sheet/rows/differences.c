/* Lists the columns in which two versions of an entry differ, where versions[0] is the older. Each
 * version is rendered as the cells of an export. It is then reduced to a digest, which has one hash
 * for each column (digest.h). */

#include "node/formats/sheet/rows/digest.h"
#include "store/util/json/json.h"

enum fc_err fc_sheet_differences_json(struct fc_json *json, const char *key,
                                      const struct fc_span versions[2],
                                      const struct fc_sheet_locale *locale)
{
    struct fc_sheet_model models[2] = {};
    const struct fc_sheet_text *texts[2];
    struct fc_sheet_digest digests[2] = {}, seen = {};
    char heading[FC_HEADING_BYTES];
    for (size_t i = 0; i < 2; i++) {
        fc_sheet_model_load(&models[i], key, &versions[i]);
        texts[i] = fc_sheet_render_entry(&models[i]);
        fc_sheet_digest_entry(&models[i], texts[i], &digests[i]);
    }

    fc_json_array(json, "differences");
    /* Visit each column that either version has. `seen` serves only as a set of column numbers. */
    for (size_t i = 0; i < 2; i++) {
        for (const struct fc_sheet_text *cell = texts[i]; cell; cell = cell->next) {
            const uint16_t column = fc_sheet_column_number(cell->field, cell->language);
            const size_t seen_before = seen.count;
            fc_sheet_digest_add(&seen, column, 0);
            if (seen.count == seen_before)
                continue; /* the column has been compared already */
            /* The first model owns both strings. */
            const char *before = fc_sheet_column_text(models, locale, texts[0], column);
            const char *after = fc_sheet_column_text(models, locale, texts[1], column);
            /* The hashes ignore the order of a list, which is wanted here. But they also treat 1.1
             * and 1.10 as equal, so the texts' lengths are compared too. */
            if (!fc_sheet_digests_differ(&digests[0], &digests[1], column) &&
                strlen(before) == strlen(after))
                continue;
            fc_heading_write(cell->field, fc_heading_language(locale->language), cell->language,
                             heading);
            fc_json_object(json, nullptr);
            fc_json_text(json, "heading", heading);
            fc_json_text(json, "before", before);
            fc_json_text(json, "after", after);
            fc_json_end(json);
        }
    }
    fc_json_end(json);

    const enum fc_err err = models[0].err != FC_OK ? models[0].err : models[1].err;
    fc_sheet_model_finish(&models[0]);
    fc_sheet_model_finish(&models[1]);
    return err;
}
