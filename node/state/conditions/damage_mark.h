/* HOME/damaged is an empty file that exists while the store is known or suspected to be damaged.
 * Commands set it when they meet damage, and clear it when they have verified or repaired the whole
 * store. A running node checks its store whenever somebody else changes the mark, and keeps it
 * true. A mark that cannot be written is no error, because the damage will be met again. */
#ifndef FC_NODE_STATE_CONDITIONS_DAMAGE_MARK_H
#define FC_NODE_STATE_CONDITIONS_DAMAGE_MARK_H

#include "node/state/home/home.h"

bool fc_damage_mark_is_set(const struct fc_home *home);
void fc_damage_mark_put(const struct fc_home *home, bool is_damaged);

#endif
