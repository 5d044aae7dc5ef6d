/* Judges by its name what an unknown property is about. */
#ifndef FC_STORE_MODEL_DESCRIPTION_SERVICES_NAME_HINTS_H
#define FC_STORE_MODEL_DESCRIPTION_SERVICES_NAME_HINTS_H

enum fc_place_hint {
    FC_HINT_NONE,  /* "GB" may be a unit here, and "NO" an answer */
    FC_HINT_MAYBE, /* "backupIn": a code is a country, but another text may be anything */
    FC_HINT_PLACE, /* "backupRegion": every value is a place */
};

/* The name's words may be separated by capitals, spaces or signs. */
enum fc_place_hint fc_place_hint(const char *name);

/* Whether it may say that something has ended or not begun: "expiryDate", "auditState". */
bool fc_name_hints_at_validity(const char *name);

#endif
