/* EU data themes (publications.europa.eu/resource/authority/data-theme), which documents give by
 * code or by name in any language: "HEAL", "Gesundheit", "Santé publique". */
#ifndef FC_STORE_UTIL_TEXT_THEME_H
#define FC_STORE_UTIL_TEXT_THEME_H

#include "store/util/bytes.h"

/* Returns the lower-case code of the theme with this code or name, or NULL if there is none. */
const char *fc_theme_find(struct fc_span text);

/* Returns a theme's English name, or NULL for an unknown code. */
const char *fc_theme_english(struct fc_span code);

/* Gets the code and the name list (name_list.h) of a theme, counted from 0. Returns false after the
 * last. */
bool fc_theme_names(size_t number, const char **code, const char **names);

#endif
