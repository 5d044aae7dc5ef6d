#include "node/formats/table/formula.h"

#include <string.h>

#include "store/util/ascii.h"
#include "store/util/text/words.h"

enum { LABEL_BYTES = 48 };

/* The labels of each language, normalised by fc_fold and joined in the form "|total|sum|". The
 * table is generated from total_labels.txt. */
static const struct {
    const char *language, *labels;
} total_labels[] = {
#include "total_labels.inc"
};

struct fc_span fc_formula_link(struct fc_span formula)
{
    static const char function[] = "HYPERLINK(";
    const struct fc_span none = fc_span_str("");
    formula = fc_ascii_trim(formula);
    if (!fc_ascii_begins(formula, function))
        return none;
    struct fc_span rest = fc_ascii_trim(fc_span_from(formula, strlen(function)));
    if (!fc_ascii_begins(rest, "\""))
        return none;
    rest = fc_span_from(rest, 1);
    const struct fc_span target = fc_span_take(&rest, '"');
    rest = fc_ascii_trim(rest);
    /* The string is the whole target only if the argument ends here. In "https://" & A1 it does
     * not. */
    return rest.len > 0 && strchr(",;)", rest.data[0]) ? target : none;
}

bool fc_formula_is_sum(struct fc_span formula)
{
    return fc_ascii_begins(formula, "SUM(") || fc_ascii_begins(formula, "SUBTOTAL(");
}

bool fc_formula_is_total_label(struct fc_span text)
{
    /* The text is searched for as "|text|", so that only whole labels match. The 3 extra bytes are
     * for the two bars and the NUL. */
    char label[LABEL_BYTES + 3] = "|";
    if (fc_span_ends(text, ":"))
        text.len--;
    if (text.len >= LABEL_BYTES)
        return false;
    const size_t len = fc_fold(text, label + 1, LABEL_BYTES);
    memcpy(label + 1 + len, "|", 2);
    for (size_t i = 0; i < sizeof total_labels / sizeof total_labels[0]; i++)
        if (strstr(total_labels[i].labels, label))
            return true;
    return false;
}
