/* ICU, loaded at its first use (store/util/os/library.h). */
#ifndef FC_STORE_UTIL_OS_LIBICU_H
#define FC_STORE_UTIL_OS_LIBICU_H

#include <unicode/ucol.h>
#include <unicode/uregex.h>
#include <unicode/uset.h>
#include <unicode/ustring.h>

#include "store/util/os/library.h"

/* ICU's own macros append its version to each name, as in ucol_open_72. These replace them. */
#define FC_ICU_FUNCTION(file, name) FC_LIBRARY_FUNCTION(file, U_ICU_ENTRY_POINT_RENAME(name))

#undef u_strFromUTF8WithSub
#undef ucol_close
#undef ucol_getSortKey
#undef ucol_getTailoredSet
#undef ucol_open
#undef ucol_setStrength
#undef ucol_strcollUTF8
#undef uregex_clone
#undef uregex_close
#undef uregex_find
#undef uregex_getStackLimit
#undef uregex_open
#undef uregex_setMatchCallback
#undef uregex_setStackLimit
#undef uregex_setText
#undef uset_close
#undef uset_getItem
#undef uset_getItemCount

#define u_strFromUTF8WithSub FC_ICU_FUNCTION(FC_LIBICUUC, u_strFromUTF8WithSub)
#define uset_close           FC_ICU_FUNCTION(FC_LIBICUUC, uset_close)
#define uset_getItem         FC_ICU_FUNCTION(FC_LIBICUUC, uset_getItem)
#define uset_getItemCount    FC_ICU_FUNCTION(FC_LIBICUUC, uset_getItemCount)

#define ucol_close              FC_ICU_FUNCTION(FC_LIBICUI18N, ucol_close)
#define ucol_getSortKey         FC_ICU_FUNCTION(FC_LIBICUI18N, ucol_getSortKey)
#define ucol_getTailoredSet     FC_ICU_FUNCTION(FC_LIBICUI18N, ucol_getTailoredSet)
#define ucol_open               FC_ICU_FUNCTION(FC_LIBICUI18N, ucol_open)
#define ucol_setStrength        FC_ICU_FUNCTION(FC_LIBICUI18N, ucol_setStrength)
#define ucol_strcollUTF8        FC_ICU_FUNCTION(FC_LIBICUI18N, ucol_strcollUTF8)
#define uregex_clone            FC_ICU_FUNCTION(FC_LIBICUI18N, uregex_clone)
#define uregex_close            FC_ICU_FUNCTION(FC_LIBICUI18N, uregex_close)
#define uregex_find             FC_ICU_FUNCTION(FC_LIBICUI18N, uregex_find)
#define uregex_getStackLimit    FC_ICU_FUNCTION(FC_LIBICUI18N, uregex_getStackLimit)
#define uregex_open             FC_ICU_FUNCTION(FC_LIBICUI18N, uregex_open)
#define uregex_setMatchCallback FC_ICU_FUNCTION(FC_LIBICUI18N, uregex_setMatchCallback)
#define uregex_setStackLimit    FC_ICU_FUNCTION(FC_LIBICUI18N, uregex_setStackLimit)
#define uregex_setText          FC_ICU_FUNCTION(FC_LIBICUI18N, uregex_setText)

#endif
