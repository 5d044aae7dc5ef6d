#include "node/daemon/loop/background_job.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/os/call_queue.h"
#include "node/os/clock.h"
#include "node/os/socket.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/os/file.h"
#include "store/util/pack.h"

enum { PLACES = 4, PART_BYTES = 256 * 1024, STUCK_S = 60 };
/* Limits on the map space reserved for a job. */
static const uint64_t room_bytes_min = (uint64_t)512 << 20;
static const uint64_t room_bytes_max = (uint64_t)1 << 40;

struct place {
    struct fc_background_job *aside;
    enum fc_verb verb;
    struct fc_background_call call;
    int client; /* -1: the slot is free */
    struct fc_buf request;
    struct fc_reader *reader; /* for a verification; a backup reads the store directly */
};

struct fc_background_job {
    struct fc_service service;
    struct fc_readers *readers;
    struct place list[PLACES];
};

/* -- backups ----------------------------------------------------------------------------------- */

struct copy { /* one thread writes the backup, the other sends it */
    struct fc_kv *kv;
    int to_sender;
    enum fc_err err;
};

static void write_copy(void *arg)
{
    struct copy *copy = arg;
    copy->err = fc_kv_copy(copy->kv, copy->to_sender);
    close(copy->to_sender);
}

static enum fc_err respond(int client, enum fc_err code, struct fc_span part)
{
    struct fc_buf response = {0};
    fc_service_response(code, "", part, &response);
    enum fc_err err = fc_buf_check(&response);
    if (err == FC_OK)
        err = fc_socket_send(client, fc_buf_span(&response));
    fc_buf_finish(&response);
    return err;
}

static enum fc_err pass_on(int from_writer, int client)
{
    uint8_t *part = malloc(PART_BYTES);
    enum fc_err err = part ? FC_OK : FC_E_NOMEM;
    ssize_t got = 1;
    while (err == FC_OK && got != 0) {
        got = read(from_writer, part, PART_BYTES);
        if (got > 0)
            err = respond(client, FC_OK, fc_span(part, (size_t)got));
        else if (got < 0 && errno != EINTR)
            err = FC_E_IO;
    }
    free(part);
    return err;
}

static enum fc_err send_copy(const struct place *place)
{
    struct copy copy = {.kv = fc_replica_kv(place->aside->service.replica)};
    static const struct fc_call_kind kind = {"store-copy", FC_THREAD_READER};
    struct fc_background_call writer = {&kind, write_copy, &copy};
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0)
        return FC_E_IO;
    copy.to_sender = ends[1];
    if (fc_call_submit(&writer) != FC_OK) {
        close(ends[0]);
        close(ends[1]);
        return FC_E_IO;
    }
    enum fc_err err = pass_on(ends[0], place->client);
    close(ends[0]); /* stops a writer that has not finished */
    fc_call_wait(&writer);
    err = err == FC_OK ? copy.err : err;
    return respond(place->client, err, fc_span(NULL, 0));
}

/* -- checks, and backups that this process writes ---------------------------------------------- */

static enum fc_err look(struct place *place)
{
    struct fc_service service = place->aside->service;
    struct fc_buf response = {0};
    enum fc_err err = place->reader ? fc_reader_begin(place->reader, &service.replica) : FC_OK;
    if (err != FC_OK)
        return respond(place->client, err, fc_span(NULL, 0));
    err = fc_service_look(&service, fc_buf_span(&place->request), fc_clock_wall_ms(), &response);
    if (place->reader)
        fc_reader_end(place->reader);
    if (err == FC_OK)
        err = fc_socket_send(place->client, fc_buf_span(&response));
    fc_buf_finish(&response);
    return err;
}

/* -- job slots --------------------------------------------------------------------------------- */

/* The map can grow only while it has no readers, and waiting for a long read would stall the node.
 * So reserve space beforehand for what may be written meanwhile: pages in use by a reader are not
 * recycled, so the file grows. The target is a quarter of the free disk space (the store maps twice
 * what is reserved), since filling the disk would harm more than this node. This costs address
 * space, not memory; if address space is limited, less is reserved. */
static enum fc_err make_room(const struct fc_background_job *aside)
{
    struct fc_kv *kv = fc_replica_kv(aside->service.replica);
    char *path = fc_home_path(aside->service.home, "store");
    uint64_t bytes = path ? fc_file_free_bytes(path) / 8 : 0;
    free(path);
    bytes = bytes < room_bytes_max ? bytes : room_bytes_max;
    if (bytes > room_bytes_min && fc_kv_reserve(kv, bytes) == FC_OK)
        return FC_OK;
    return fc_kv_reserve(kv, room_bytes_min);
}

static void work(void *arg)
{
    struct place *place = arg;
    struct timeval stuck = {.tv_sec = STUCK_S};
    fcntl(place->client, F_SETFL, 0);
    /* A client that stops reading must not pin the map forever. */
    setsockopt(place->client, SOL_SOCKET, SO_SNDTIMEO, &stuck, sizeof stuck);
    if ((place->verb == FC_VERB_COPY ? send_copy(place) : look(place)) == FC_OK)
        shutdown(place->client, SHUT_WR);
}

static void leave(struct place *place)
{
    fc_reader_close(place->reader);
    place->reader = NULL;
    fc_buf_finish(&place->request);
    place->client = -1;
}

static void reap(struct place *place)
{
    fc_call_wait(&place->call);
    close(place->client);
    leave(place);
}

static bool read_verb(struct fc_span request, enum fc_verb *verb, uint32_t *argument_count)
{
    struct fc_span arguments;
    struct fc_unpack in;
    if (fc_service_parse(request, verb, &arguments) != FC_OK)
        return false;
    fc_unpack_init(&in, arguments);
    *argument_count = fc_unpack_array(&in, 0, 1);
    return *verb == FC_VERB_COPY || *verb == FC_VERB_BACKUP ||
           (*verb == FC_VERB_VERIFY && fc_unpack_uint(&in, 1) == 0 && fc_unpack_end(&in) == FC_OK);
}

static enum fc_err start(struct place *place, struct fc_span request, enum fc_verb verb)
{
    static const struct fc_call_kind kind = {"backup-verify", FC_THREAD_READER};
    place->verb = verb;
    place->call = (struct fc_background_call){&kind, work, place};
    fc_buf_append(&place->request, request.data, request.len);
    enum fc_err err = fc_buf_check(&place->request);
    if (err == FC_OK && verb == FC_VERB_VERIFY)
        err = fc_reader_open(place->aside->readers, &place->reader);
    return err == FC_OK ? fc_call_submit(&place->call) : err;
}

/* A repair writes, so it runs on the event loop. */
bool fc_background_job_is_for(struct fc_span request)
{
    enum fc_verb verb;
    uint32_t argument_count;
    return read_verb(request, &verb, &argument_count);
}

bool fc_background_job_take(struct fc_background_job *aside, struct fc_span request, int client)
{
    struct place *found = NULL;
    enum fc_verb verb;
    uint32_t argument_count;
    if (!read_verb(request, &verb, &argument_count))
        return false;
    for (size_t i = 0; i < PLACES; i++) {
        struct place *place = &aside->list[i];
        if (place->client >= 0 && fc_call_is_done(&place->call))
            reap(place);
        found = !found && place->client < 0 ? place : found;
    }
    if (!found)
        return false;
    enum fc_err err = fc_kv_lmdb_flush(fc_replica_kv(aside->service.replica));
    if (err == FC_OK && !fc_background_job_busy(aside))
        err = make_room(aside);
    else if (verb != FC_VERB_COPY || argument_count > 0) /* releases up to 0.3 take only pages */
        err = FC_OK;
    found->client = client;
    err = err == FC_OK ? start(found, request, verb) : err;
    if (err != FC_OK) {
        (void)respond(client, err, fc_span(NULL, 0));
        close(client);
        leave(found);
    }
    return true;
}

bool fc_background_job_busy(const struct fc_background_job *aside)
{
    bool busy = false;
    for (size_t i = 0; i < PLACES; i++)
        busy = busy || (aside->list[i].client >= 0 && !fc_call_is_done(&aside->list[i].call));
    return busy;
}

enum fc_err fc_background_job_create(const struct fc_service *service, struct fc_readers *readers,
                                     struct fc_background_job **out)
{
    struct fc_background_job *aside = calloc(1, sizeof *aside);
    *out = aside;
    if (!aside)
        return FC_E_NOMEM;
    aside->service = *service;
    aside->readers = readers;
    for (size_t i = 0; i < PLACES; i++)
        aside->list[i] = (struct place){.aside = aside, .client = -1};
    return FC_OK;
}

void fc_background_job_destroy(struct fc_background_job *aside)
{
    for (size_t i = 0; aside && i < PLACES; i++) {
        struct place *place = &aside->list[i];
        if (place->client >= 0) {
            shutdown(place->client, SHUT_RDWR);
            if (place->reader)
                fc_reader_cut(place->reader);
            reap(place);
        }
    }
    free(aside);
}
