#include "node/formats/input/members.h"

#include <string.h>

#include "node/formats/input/cause.h"
#include "store/util/ascii.h"

bool fc_member_is_hidden(const char *name)
{
    const char *slash = strrchr(name, '/');
    return (slash && slash[1] == '.') || strstr(name, "/__MACOSX/");
}

bool fc_member_is_catalogue(const char *name, struct fc_span text)
{
    struct fc_rdf_fault unused;
    const char *slash = strrchr(name, '/'), *suffix = strrchr(slash ? slash : name, '.');
    enum fc_rdf_syntax by_name = fc_rdf_guess(name, fc_span("", 0));
    if (!suffix)
        return fc_rdf_guess(name, text) && memmem(text.data, text.len, "ns/dcat#", 8);
    if (strcasecmp(suffix, ".xml") == 0 || strcasecmp(suffix, ".json") == 0)
        return !fc_cause_not_rdf(text, &unused) || fc_cause_is_failed_download(text);
    return by_name != 0;
}
