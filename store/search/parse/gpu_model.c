#include "store/search/parse/gpu_model.h"

#include "store/model/description/attributes.h"
#include "store/util/ascii.h"

/* These are words of their own, even if they are joined to the model's name. */
static const char *const brands[] = {"rtx", "gtx", "nvidia", "tesla", "geforce", nullptr};
static const char *const form_factors[] = {"sxm", "pcie", "nvl", nullptr};

/* A name without its hyphens. */
struct words {
    uint8_t letters[FC_ATTRIBUTE_CODE_BYTES];
    bool is_boundary[FC_ATTRIBUTE_CODE_BYTES + 1]; /* a word starts or ends before this letter */
    size_t len;
};

/* Returns the length of the listed word that the text starts with, or 0. */
static size_t listed_length(struct fc_span text, const char *const *list)
{
    for (; *list; list++)
        if (fc_span_begins(text, fc_span_str(*list)))
            return strlen(*list);
    return 0;
}

/* Returns the length of the "8x" that the text starts with, or 0. */
static size_t count_length(struct fc_span text)
{
    size_t len = 0;
    while (len < text.len && len < 2 && fc_ascii_digit(text.data[len]))
        len++;
    return len > 0 && fc_span_has_at(text, len, "x") ? len + 1 : 0;
}

static struct fc_span letters_from(const struct words *words, size_t at)
{
    return fc_span(words->letters + at, words->len - at);
}

/* Finds the words at hyphens, before a form factor, and after a brand or a count. So "8xh100sxm"
 * has the words "8x", "h100" and "sxm". */
static struct words split(struct fc_span name)
{
    struct words words = {.is_boundary = {true}};
    for (size_t i = 0; i < name.len && words.len < sizeof words.letters; i++)
        if (name.data[i] == '-')
            words.is_boundary[words.len] = true;
        else
            words.letters[words.len++] = name.data[i];
    words.is_boundary[words.len] = true;
    for (size_t at = 0; at < words.len; at++) {
        const struct fc_span rest = letters_from(&words, at);
        if (listed_length(rest, form_factors) > 0)
            words.is_boundary[at] = true;
        if (words.is_boundary[at])
            words.is_boundary[at + listed_length(rest, brands) + count_length(rest)] = true;
    }
    return words;
}

static bool has_run_at(const struct words *words, size_t at, struct fc_span run)
{
    return run.len > 0 && words->is_boundary[at] && fc_span_begins(letters_from(words, at), run) &&
           words->is_boundary[at + run.len];
}

bool fc_gpu_model_matches(struct fc_span model, struct fc_span wanted)
{
    const struct words stated = split(model), asked = split(wanted);
    const struct fc_span run = letters_from(&asked, 0);
    for (size_t at = 0; at < stated.len; at++)
        if (has_run_at(&stated, at, run))
            return true;
    /* A provider may leave out the "RTX". The rest must then start the name, because an RTX 6000
     * is no RTX PRO 6000. */
    return has_run_at(&stated, 0, fc_span_from(run, listed_length(run, brands)));
}
