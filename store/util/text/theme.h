/* EU data themes (publications.europa.eu/resource/authority/data-theme), which documents give by
 * code or by name in any language: "HEAL", "Gesundheit", "Santé publique". */
#ifndef FC_STORE_UTIL_TEXT_THEME_H
#define FC_STORE_UTIL_TEXT_THEME_H

#include "store/util/bytes.h"

/* The code in lower case; NULL: not a theme. */
const char *fc_theme_find(struct fc_span text);
const char *fc_theme_english(struct fc_span code); /* NULL: unknown code */
/* The code and all names, folded, each between two bars; `number` counts from 0, false after the
 * last. */
bool fc_theme_names(size_t number, const char **code, const char **names);

#endif
