#include "node/cmd/node/status/submissions.h"

#include "node/state/home/submissions.h"

void fc_status_submissions_print(const struct fc_home *home, struct fc_client *client)
{
    struct fc_submissions submissions;
    struct fc_message_participant own;
    char version[FC_VERSION_TEXT_BYTES];
    if (!fc_submissions_read(home, &submissions) ||
        fc_client_participant(client, &submissions.participant, &own) != FC_OK)
        return;
    fc_version_text(own.feed.version, version);
    if (submissions.is_rolled_back)
        puts("submitted   hubs have a newer version of this feed: " FC_ROLLED_BACK_REMEDY);
    else if (own.feed.version > submissions.confirmed)
        printf("submitted   not yet version %s; run fedcat submit --to URL\n", version);
    else
        printf("submitted   everything, up to version %s; this home needs no running node\n",
               version);
}
