#include "node/formats/sheet/locations.h"

#include "node/formats/sheet/words/site_text.h"
#include "store/model/codes/towns.h"
#include "store/util/append.h"

const char *fc_sheet_site_of_location(struct fc_sheet_model *model, const char *text)
{
    struct fc_sheet_site site = fc_sheet_read_site(fc_span_str(text));
    if (!site.country) {
        const struct fc_town town = fc_town_find(fc_span_str(text), nullptr);
        if (!town.country || town.is_ambiguous)
            return nullptr;
        site = (struct fc_sheet_site){town.country, fc_span_str(text)};
    }
    if (strcmp(site.country, "EU") == 0 || strcmp(site.country, "EEA") == 0)
        return nullptr;
    if (site.town.len == 0)
        return site.country;
    struct fc_buf name = {};
    fc_buf_format(&name, "%.*s (%s)", (int)site.town.len, site.town.data,
                  fc_sheet_code_after_town(site.town, site.country));
    return fc_sheet_adopt_buf(model, &name);
}
