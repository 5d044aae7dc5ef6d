/* The agenda tells the core which sessions are due, so that it need not look at all of them for
 * each event. It is a segment tree with one leaf for each index ("place") in the session table. An
 * inner node has the earliest deadline of its children, and is busy if either is.
 *
 * Due sessions are found in table order, not by deadline, so skipping idle ones does not change the
 * order of the others. A zeroed struct is an empty agenda. */
#ifndef FC_NET_SESSION_DEADLINE_INDEX_H
#define FC_NET_SESSION_DEADLINE_INDEX_H

#include <stdint.h>

struct fc_agenda_entry {
    uint64_t deadline_us; /* UINT64_MAX: none */
    bool busy;            /* due at every step, whatever its deadline */
};

struct fc_agenda {
    struct fc_agenda_entry *tree; /* the root is at 1, the leaves start at `places` */
    uint32_t places;              /* a power of two, or 0 */
};

#define FC_AGENDA_UNUSED ((struct fc_agenda_entry){.deadline_us = UINT64_MAX})

/* Grows the tree to at least `count` leaves. Returns false, and changes nothing, if out of
 * memory. */
bool fc_agenda_reserve(struct fc_agenda *agenda, uint32_t count);
void fc_agenda_finish(struct fc_agenda *agenda);

struct fc_agenda_entry fc_agenda_get(const struct fc_agenda *agenda, uint32_t place);
void fc_agenda_set(struct fc_agenda *agenda, uint32_t place, struct fc_agenda_entry entry);

/* The first place at or after `from` that is busy or past its deadline; UINT32_MAX if none is. */
uint32_t fc_agenda_next(const struct fc_agenda *agenda, uint32_t from, uint64_t now_us);
uint64_t fc_agenda_deadline_us(const struct fc_agenda *agenda); /* the earliest */

#endif
