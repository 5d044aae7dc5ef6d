/* The catalogue as DCAT, in Turtle, JSON-LD or RDF/XML: a dcat:Catalog, its entries, and a record
 * for each that says where it is from. Whole, or page by page as harvesters fetch it (Hydra's
 * PagedCollection and PartialCollectionView, as ckanext-dcat and piveau follow them).
 *
 * Entries that are DCAT keep their class and their own statements, with values in the form that
 * DCAT-AP 3.0.1 wants where they have one; under its profile, what it forbids is left out
 * (node/formats/dcat_ap/conform.h). Nothing is invented. Others are mapped from
 * their description (mapping.h): data is a dcat:Dataset, a data service or a service
 * with an endpoint and a name a dcat:DataService, a participant with a name a foaf:Agent, all else
 * a dcat:Resource. A record is a dcat:CatalogRecord where its topic is of a class that may have
 * one; else it is a foaf:Document that says the same. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_EXPORT_H
#define FC_NODE_FORMATS_DCAT_EXPORT_EXPORT_H

#include <stdio.h>

#include "node/formats/dcat_ap/conform.h"
#include "node/formats/dcat_ap/described.h"
#include "store/core/record/record.h"
#include "store/rdf/contexts/contexts.h"

struct fc_dcat_catalog { /* texts are borrowed until the end */
    const char *iri, *title, *description;
    const char *publisher_iri, *publisher_name;
    /* A record's IRI is `record_base`, the participant's id in hexadecimal, `separator`, H(key) and
     * `record_suffix`, the proof's the same with `proof_suffix`: addresses of the node's API, or
     * "urn:fedcat:record:" with ":". A suffix NULL: nothing is appended, no proof is named. */
    const char *record_base, *separator, *record_suffix, *proof_suffix;
    const char *
        federation; /* whose catalogue it is (node/formats/dcat_import/origins.h); NULL: not said */
    struct fc_contexts contexts;  /* of entries; all zero: those in the program */
    struct fc_dcat_others others; /* all zero: nothing is known of them */
    bool strict;                  /* no more than the shapes of DCAT-AP allow */
};
struct fc_dcat_page { /* addresses; NULL: there is none */
    const char *collection, *self, *first, *previous, *next, *last;
    uint64_t items, items_per_page;
    bool uncounted; /* `items` is not known, and is not stated */
};
struct fc_dcat_entry { /* texts are borrowed for the call */
    struct fc_span key, content;
    struct fc_hash key_hash, participant;
    struct fc_span participant_name, participant_url;
    fc_version version;
    uint64_t signed_ms; /* when the version that last put it was signed */
};

enum fc_dcat_syntax { FC_DCAT_TURTLE = 1, FC_DCAT_JSON_LD, FC_DCAT_RDF_XML };
/* "text/turtle", "application/ld+json", "application/rdf+xml". */
const char *fc_dcat_media_type(enum fc_dcat_syntax syntax);

struct fc_dcat_export;
/* Writes the head. `page` NULL: the catalogue is whole. FC_E_FORMAT: an IRI of the catalogue or the
 * page is none; FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_dcat_export_create(enum fc_dcat_syntax syntax, FILE *out,
                                  const struct fc_dcat_catalog *catalog,
                                  const struct fc_dcat_page *page,
                                  struct fc_dcat_export **dcat);
/* Of nodes that several entries describe: node/formats/dcat_ap/described.h. FC_E_IO, FC_E_NOMEM,
 * errors of `others`. */
enum fc_err fc_dcat_export_add(struct fc_dcat_export *dcat,
                               const struct fc_dcat_entry *entry);
/* The same in steps, for who has several threads. What an entry says is read by any of them; what
 * of that is said here follows from the entries before it, and is settled in their order; it is
 * written by any thread, and put out in that order. */
struct fc_dcat_piece {  /* all zero before it is read */
    struct fc_rdf *rdf; /* NULL: nothing of it goes out */
    uint32_t number;    /* of graphs before it */
    bool introduces;    /* its participant, as the first entry does */
    struct fc_dcat_conformed conformed;
    struct fc_buf text;
};
void fc_dcat_piece_finish(struct fc_dcat_piece *piece);
/* `contexts`: as the catalogue has them. FC_E_NOMEM. */
enum fc_err fc_dcat_export_read(const struct fc_dcat_export *dcat,
                                const struct fc_dcat_entry *entry,
                                const struct fc_contexts *contexts,
                                struct fc_dcat_piece *piece);
/* Errors of `others`, FC_E_NOMEM. */
enum fc_err fc_dcat_export_settle(struct fc_dcat_export *dcat,
                                  const struct fc_dcat_entry *entry,
                                  struct fc_dcat_piece *piece);
enum fc_err fc_dcat_export_write(const struct fc_dcat_export *dcat,
                                 const struct fc_dcat_entry *entry,
                                 struct fc_dcat_piece *piece); /* FC_E_NOMEM */
enum fc_err fc_dcat_export_put(struct fc_dcat_export *dcat,
                               const struct fc_dcat_piece *piece); /* FC_E_IO, _NOMEM */
/* One entry by itself, with its agents and its record but without a catalogue: `piece` gets its
 * graph and text. The catalogue's IRI, title, description and publisher are not used. Errors of
 * `others`, FC_E_NOMEM. Finish the piece in any case. */
enum fc_err fc_dcat_export_alone(enum fc_dcat_syntax syntax,
                                 const struct fc_dcat_catalog *catalog,
                                 const struct fc_dcat_entry *entry,
                                 struct fc_dcat_piece *piece);
enum fc_err fc_dcat_export_end(struct fc_dcat_export *dcat);
/* What did not fit, so far. */
struct fc_dcat_conformed fc_dcat_export_conformed(const struct fc_dcat_export *dcat);
void fc_dcat_export_destroy(struct fc_dcat_export *dcat); /* NULL is fine */

#endif
