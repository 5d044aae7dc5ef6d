#include <stdarg.h>
#include <stdio.h>

#include "sim/run/priv.h"

/* Of light nodes, whose trace hash is over arrivals alone. */
void fc_run_tell(const struct fc_run *run, const char *text)
{
    char line[1100];
    snprintf(line, sizeof line, "%12.6f %s", (double)fc_run_now_us(run) / 1e6, text);
    fc_names_print(run, line);
}

void fc_run_say(struct fc_run *run, const char *format, ...)
{
    char text[256];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (run->fleet.world)
        fc_world_say(run->fleet.world, "%s", text);
    else if (run->config.line && run->fleet.light)
        fc_run_tell(run, text);
}

static struct fc_results_event event_of(const struct fc_run *run, const char *kind)
{
    return (struct fc_results_event){.at_us = fc_run_now_us(run),
                                     .kind = kind,
                                     .node = FC_RESULTS_NONE,
                                     .peer = FC_RESULTS_NONE,
                                     .feed = FC_RESULTS_NONE};
}

void fc_event_message(struct fc_run *run, const char *kind, uint32_t node, uint32_t peer,
                      enum fc_traffic traffic, uint64_t bytes)
{
    if (!run->events)
        return;
    struct fc_results_event event = event_of(run, kind);
    event.node = node;
    event.peer = peer;
    event.class = fc_traffic_name(traffic);
    event.bytes = bytes;
    fc_results_event(run->events, &event);
}

/* What comes from nobody was published there. */
void fc_event_accepted(struct fc_run *run, uint32_t node, uint32_t from, uint32_t feed,
                       fc_version version)
{
    if (!run->events)
        return;
    struct fc_results_event event = event_of(run, from == FC_WORLD_NONE ? "publish" : "deliver");
    event.node = node;
    event.peer = from;
    event.feed = feed;
    event.version = version;
    fc_results_event(run->events, &event);
}

void fc_event_life(struct fc_run *run, uint32_t node, bool up)
{
    if (!run->events)
        return;
    struct fc_results_event event = event_of(run, up ? "up" : "down");
    event.node = node;
    fc_results_event(run->events, &event);
}

void fc_event_leave(struct fc_run *run, uint32_t node)
{
    if (!run->events)
        return;
    struct fc_results_event event = event_of(run, "leave");
    event.node = node;
    fc_results_event(run->events, &event);
}

void fc_event_fault(struct fc_run *run, const char *kind, const struct fc_active_fault *fault)
{
    if (!run->events)
        return;
    struct fc_results_event event = event_of(run, kind);
    event.what = fc_fault_name(fault->spec.kind);
    event.fault = fault->number;
    fc_results_event(run->events, &event);
}
