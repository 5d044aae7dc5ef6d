/* Tells a corrected title from that of another offer, as when two sheets both count their IDs from
 * 1. */
#ifndef FC_NODE_CONTROL_CHANGE_TITLES_H
#define FC_NODE_CONTROL_CHANGE_TITLES_H

/* Whether most words of the shorter title are in the other. */
bool fc_titles_are_related(const char *a, const char *b);

#endif
