/* Attributes: the measurable properties of a service, such as its memory. One row defines an
 * attribute for documents, the index, filters, orders, facets, the API, MCP, pages, sheets and the
 * form. Only its translations are elsewhere: `field.NAME` in node/web/i18n,
 * store/search/parse/field_names.txt and node/formats/sheet/attribute_headings.txt.
 * tests/unit/node/http/v1/test_facets.c checks openapi.json against the table, and
 * tests/filters/page.py checks docs/reference/filters.md. Both rewrite their file with
 * FEDCAT_GOLDEN_WRITE=1. */
#ifndef FC_STORE_MODEL_DESCRIPTION_ATTRIBUTES_H
#define FC_STORE_MODEL_DESCRIPTION_ATTRIBUTES_H

#include "store/util/bytes.h"

struct fc_attribute_definition {
    const char *name; /* of its filter, parameter, order, facet and JSON member */
    /* Identifies it in the index. It never changes, so a new attribute takes the next one. */
    uint8_t number;
    enum { FC_ATTRIBUTE_QUANTITY, FC_ATTRIBUTE_CODE, FC_ATTRIBUTE_FLAG } type;
    enum { FC_UNIT_NONE, FC_UNIT_GIGABYTES, FC_UNIT_PERCENT, FC_UNIT_WEEKLY_HOURS } unit;
    double least;         /* that a quantity can be */
    bool lower_is_better; /* so that of several sites, the highest counts */
    /* The node at which its paths start: a machine's flavour, the offer, or each of its sites. */
    enum { FC_OF_FLAVOUR, FC_OF_OFFER, FC_OF_SITE } owner;
    /* Paths of local names in Gaia-X, separated by spaces; may be NULL. The number at the end of a
     * flag's path means yes if it is 1. */
    const char *paths;
    /* The values of a code, separated by spaces, each with its other spellings after "=". If it is
     * NULL, any text is a value. */
    const char *codes;
    bool has_versions; /* a code may be followed by a version or a model, as in "Debian 13" */
};

/* Each row is X(id, name, alias, description, values, ...), where the rest initialises the
 * definition. `values` is for help and for the note about a bad value: RANGES(example, another) for
 * a quantity, and otherwise CHOICES(example, all values). */
/* clang-format off */
#define FC_ATTRIBUTE_TABLE(X)                                                                      \
    X(VCPU, "vcpu", "vcpus", "the number of virtual CPUs: a range such as `>=8` or `4..16`",       \
      RANGES(">=8", "4..16"),                                                                      \
      .number = 0, .paths = "cpu/vCPUs cpu/numberOfCores")                                         \
    X(RAM, "ram", "memory", "the memory in GB: a range such as `>=32GB`",                          \
      RANGES(">=32GB", "8..64"),                                                                   \
      .number = 1, .unit = FC_UNIT_GIGABYTES, .paths = "memory/memory/memorySize ram/memorySize")  \
    X(DISK, "disk", "", "the included disk in GB: a range such as `>=1TB`",                        \
      RANGES(">=1TB", "100..500"),                                                                 \
      .number = 2, .unit = FC_UNIT_GIGABYTES, .paths = "bootVolume/diskSize")                      \
    X(GPUS, "gpus", "", "the number of GPUs: a range such as `>=1`",                               \
      RANGES(">=1", "2..8"),                                                                       \
      .number = 3)                                                                                 \
    X(GPU_MEMORY, "gpu-memory", "vram", "the memory of each GPU in GB: a range such as `>=80GB`",  \
      RANGES(">=80GB", "24..48"),                                                                  \
      .number = 4, .unit = FC_UNIT_GIGABYTES, .paths = "gpu/gpuMemory")                            \
    X(GPU, "gpu", "", "the GPU's model or generation, without its maker: `h100`, `l4`",            \
      CHOICES("h100", "h100, a100, l4, ..."),                                                      \
      .number = 5, .type = FC_ATTRIBUTE_CODE, .paths = "gpu/generation gpu/gpuGeneration")         \
    X(ARCH, "arch", "architecture", "the CPU's architecture: `x86-64`, `arm64` or `risc-v`",       \
      CHOICES("arm64", "x86-64, arm64, risc-v"),                                                   \
      .number = 6, .type = FC_ATTRIBUTE_CODE,                                                      \
      .paths = "cpu/pCPU/cpuArchitecture cpu/cpuArchitecture",                                     \
      .codes = "x86-64=x86=x64=amd64 arm64=arm=aarch64=aarch-64 risc-v=riscv=riscv64")             \
    X(DEDICATED_CPU, "dedicated-cpu", "", "`yes` if its CPUs are not shared, or `no`",             \
      CHOICES("yes", "yes, no"),                                                                   \
      .number = 7, .type = FC_ATTRIBUTE_FLAG, .paths = "cpu/pCPU/defaultOversubscriptionRatio",    \
      .codes = "yes=true=1=ja=oui no=false=0=nein=non")                                            \
    X(AVAILABILITY, "availability", "sla",                                                         \
      "the guaranteed availability in percent: a range such as `>=99.9`",                          \
      RANGES(">=99.9", "99.5..99.99"),                                                             \
      .number = 8, .unit = FC_UNIT_PERCENT, .owner = FC_OF_OFFER,                                  \
      .paths = "connectivityQoS/availability/guaranteed "                                          \
               "storageConfiguration/storageQoS/availability/guaranteed")                          \
    X(SUPPORT_HOURS, "support-hours", "",                                                          \
      "the hours of support in a week: a range such as `>=40`, or `24/7` for 168",                 \
      RANGES(">=40", "24/7"),                                                                      \
      .number = 9, .unit = FC_UNIT_WEEKLY_HOURS, .owner = FC_OF_OFFER)                             \
    X(RENEWABLE, "renewable", "",                                                                  \
      "the share of renewable energy in percent, at its worst site: a range such as `>=80`",       \
      RANGES(">=80", "50..100"),                                                                   \
      .number = 10, .unit = FC_UNIT_PERCENT, .owner = FC_OF_SITE,                                  \
      .paths = "energyMix/renewableEnergy")                                                        \
    X(PUE, "pue", "",                                                                              \
      "the power usage effectiveness of its worst site: a range such as `<=1.3`",                  \
      RANGES("<=1.3", "1.1..1.5"),                                                                 \
      .number = 11, .least = 1, .lower_is_better = true, .owner = FC_OF_SITE,                      \
      .paths = "energyUsageEfficiency/powerUsageEffectiveness")                                    \
    X(TRAFFIC, "traffic", "", "the traffic included each month in GB: a range such as `>=20TB`",   \
      RANGES(">=20TB", "500..2000"),                                                               \
      .number = 12, .unit = FC_UNIT_GIGABYTES)                                                     \
    X(OS, "os", "", "the operating system that the price includes: `linux` or `windows`",          \
      CHOICES("linux", "linux, windows"),                                                          \
      .number = 13, .type = FC_ATTRIBUTE_CODE, .has_versions = true,                               \
      .codes = "linux=ubuntu=debian=rhel=suse=sles=almalinux=rocky-linux windows=windows-server")  \
    X(DISK_TYPE, "disk-type", "", "the kind of its included disk: `nvme`, `ssd` or `hdd`",         \
      CHOICES("nvme", "nvme, ssd, hdd"),                                                           \
      .number = 14, .type = FC_ATTRIBUTE_CODE,                                                     \
      .codes = "nvme=nvme-ssd=ssd-nvme ssd=sata-ssd=ssd-sata hdd=sata-hdd=hdd-sata")               \
    X(CPU_MAKER, "cpu-maker", "", "the maker of its CPU: `amd`, `intel` or `ampere`",              \
      CHOICES("amd", "amd, intel, ampere"),                                                        \
      .number = 15, .type = FC_ATTRIBUTE_CODE, .has_versions = true,                               \
      .codes = "amd=epyc=ryzen intel=xeon=xeon-gold=xeon-platinum ampere=altra=ampere-altra")
/* clang-format on */

enum fc_attribute {
#define FC_ATTRIBUTE_ENUM(id, ...) FC_ATTRIBUTE_##id,
    FC_ATTRIBUTE_TABLE(FC_ATTRIBUTE_ENUM)
#undef FC_ATTRIBUTE_ENUM
        FC_ATTRIBUTES
};

static_assert(FC_ATTRIBUTES < 32, "a set of attributes has 32 bits");
enum { FC_ATTRIBUTES_ALL = (1 << FC_ATTRIBUTES) - 1 };

extern const struct fc_attribute_definition fc_attributes[FC_ATTRIBUTES];

/* Returns FC_ATTRIBUTES if no attribute has this name. */
enum fc_attribute fc_attribute_named(struct fc_span name);

const char *fc_attribute_unit_symbol(enum fc_attribute attribute); /* "GB", "%", "h" or "" */

enum { FC_ATTRIBUTE_CODE_BYTES = 32, FC_ATTRIBUTE_TEXT_BYTES = 40 };

/* A quantity is kept in steps of a thousandth, or for percentages of a ten-thousandth. */
struct fc_attribute_value {
    bool is_known;
    uint32_t steps;
    char code[FC_ATTRIBUTE_CODE_BYTES]; /* in lower case */
};

struct fc_attribute_values {
    struct fc_attribute_value of[FC_ATTRIBUTES];
};

double fc_attribute_steps_per_unit(enum fc_attribute attribute);

/* Reads an amount such as "32", "1.5 TB" or "24/7", in the attribute's unit. `unit` applies if the
 * text has none, and may be empty. */
bool fc_attribute_read_amount(enum fc_attribute attribute, struct fc_span text, struct fc_span unit,
                              double *out);

/* Reads a value of any type. It is unknown if the text is not understood, or is impossible. */
struct fc_attribute_value fc_attribute_read(enum fc_attribute attribute, struct fc_span text,
                                            struct fc_span unit);

/* Returns a known value as its code, or as a decimal number without a unit. */
const char *fc_attribute_text(enum fc_attribute attribute, const struct fc_attribute_value *value,
                              char out[FC_ATTRIBUTE_TEXT_BYTES]);

#endif
