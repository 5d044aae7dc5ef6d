/* Column headings in the EU's 24 languages. Case, accents, spaces and punctuation are ignored. */
#ifndef FC_NODE_FORMATS_SHEET_HEADINGS_H
#define FC_NODE_FORMATS_SHEET_HEADINGS_H

#include "node/formats/sheet/fields.h"

enum { FC_HEADING_BYTES = 160, FC_HEADING_NOTE_BYTES = 48, FC_HEADING_LANGUAGES = 24 };

struct fc_heading {
    enum fc_sheet_field_id field;
    bool synonym;                     /* not the name that a template has */
    uint32_t languages;               /* in which it is a heading; a bit for each */
    char tag[FC_HEADING_NOTE_BYTES];  /* the language of its text: "de" in "Title (de)"; or "" */
    char note[FC_HEADING_NOTE_BYTES]; /* anything else in brackets, such as a unit */
};
bool fc_heading_find(const char *text, struct fc_heading *heading);
bool fc_heading_is(const char *text);

/* The number of a language such as "pl" or "pt-BR"; -1: there are no headings in it. */
int fc_heading_language(const char *tag);
const char *fc_heading_language_tag(size_t language);
/* Writes the heading for a field, whose text is in the language `tag` unless that is "". */
char *fc_heading_write(enum fc_sheet_field_id field, int language, const char *tag,
                       char out[FC_HEADING_BYTES]);

#endif
