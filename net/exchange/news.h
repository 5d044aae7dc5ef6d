/* Handlers for updates that peers push or announce. */
#ifndef FC_NET_NEWS_H
#define FC_NET_NEWS_H

#include "net/session/session.h"

void fc_news_record(struct fc_core *core, struct fc_session *session,
                    const struct fc_wire_record *record);
void fc_news_delta(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_delta *delta);
void fc_news_announce(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_announce *announce);

#endif
