#include "store/model/document/endings.h"

#include <string.h>

#include "store/util/text.h"

/* The suffixes of each language, folded, longest first. A second row is stripped from what the
 * first leaves: Estonian case endings follow a linking vowel. */
static const char *const endings[FC_ENDINGS_LANGUAGES][2] = {
    {"owego owych owymi owemu iego iemu iami iach iej iem ami ach owi iom ymi imi ego emu ych ich "
     "owe owa owy om em ow ej ie ia ii iu ym im y i a e o u"},
    {"iho imu eho emu ami emi imi ymi ech ich ych ach ove ovi um em im ym ou ho mu a e i y o u"},
    {"ieho iemu iach iami emi ami imi ymi och ach ich ych eho emu ove ovi iam iou om em im ym am "
     "ov "
     "ou ia ie ii iu ej a e i y o u"},
    {"tvami tvah tvam tvijo tvi tve tev imi ega emu ami ema oma ih im em om am ah eh ov a e i o u"},
    {"ovima evima ijama ima ama oga ega omu emu ovi evi ova eva ih im em om og oj a e i o u"},
    {"ищата овете ията ието ите ата ото ища ове еве ята ия ие ът ят то те ии ят а я и о е у ю"},
    {"desse tesse delt telt dele tele dest test dega tega deks teks des tes ses sse te de le lt st "
     "ga ks d t s l",
     "a e i u"},
    {"ajiem ajai ajam ajas ajos ejiem iem am em im um ai ei ij as es is us os ie a e i o u s"},
    {"ijiet iet at in i a u"},
};

/* The list is sorted longest first, so the first match is stripped. */
static struct fc_span cut(const char *list, struct fc_span word, size_t shortest)
{
    for (const char *ending = list; ending && *ending;) {
        size_t len = strcspn(ending, " ");
        if (len < word.len && memcmp(word.data + word.len - len, ending, len) == 0 &&
            fc_utf8_length(fc_span(word.data, word.len - len)) >= shortest)
            return fc_span(word.data, word.len - len);
        ending += len + (ending[len] == ' ');
    }
    return word;
}

struct fc_span fc_without_ending(int language, struct fc_span word)
{
    const char *const *rows = endings[language];
    return rows[1] ? cut(rows[1], cut(rows[0], word, 4), 3) : cut(rows[0], word, 3);
}
