"""Writes an offer for every path that the Gaia-X shapes allow from a service to a country.

    python3 country_paths.py ONTOLOGY.nt >OFFERS.ndjson

The file has the shapes and the hierarchy of classes. Each offer is German throughout, except for
the United States at the end of the path, which its key spells out. Its name is "harmless" or
"abroad". Each of the latter has a twin, "domestic", with Germany in that place. A short path is
written twice: in one document, and with an entry for each of its nodes.
"""
import collections
import itertools
import json
import pathlib
import re
import sys

BASE = "https://cloud.example/"
GX = "https://w3id.org/gaia-x/2511#"
SH = "http://www.w3.org/ns/shacl#"
RDF = "http://www.w3.org/1999/02/22-rdf-syntax-ns#"
SUBCLASS_OF = "http://www.w3.org/2000/01/rdf-schema#subClassOf"
STEPS_MAX = 6  # the shapes have cycles, so some limit is needed
LINKED_STEPS_MAX = 4

# A country beneath one of these is neither a site nor a party to the service.
HARMLESS = {"acceptedIssuers", "contactInformation", "copyrightOwnedBy", "manufacturedBy",
            "digitalServiceOfferingContactInformation", "providerContactInformation",
            "registrationNumber"}
COUNTRIES = {"countryCode": ("DE", "US"), "countryName": ("Germany", "United States"),
             "subdivisionCountryCode": ("DE-BE", "US-CA"), "country": ("DE", "US"),
             "governingLawCountries": ("DE", "US"), "applicableJurisdiction": ("DE", "US")}

ADDRESS = {"@type": "gx:Address", "gx:countryCode": "DE"}
COMPANY = {"@type": "gx:LegalPerson", "gx:name": "Wolke", "gx:legalAddress": ADDRESS,
           "gx:headquartersAddress": ADDRESS}
GERMAN = {"address": ADDRESS, "location": ADDRESS, "legalAddress": ADDRESS, "providedBy": COMPANY,
          "headquartersAddress": ADDRESS, "applicableJurisdiction": "DE", "country": "DE",
          "subProcessor": COMPANY, "hostedOn": {"@type": "gx:Datacenter", "gx:location": ADDRESS}}


def read_graph(path):
    graph = collections.defaultdict(lambda: collections.defaultdict(list))
    for line in pathlib.Path(path).read_text(encoding="utf-8").splitlines():
        subject, predicate, value = re.fullmatch(r"(\S+) <(\S+)> (.*) \.", line).groups()
        graph[subject.strip("<>")][predicate].append(value.strip("<>"))
    return graph


def classes_allowed(graph, shape):
    """The classes that a property's shape names, also within sh:or."""
    found = {it.removeprefix(GX) for it in graph[shape][SH + "class"] if it.startswith(GX)}
    for predicate in (SH + "or", RDF + "first", RDF + "rest"):
        for member in graph[shape][predicate]:
            found |= classes_allowed(graph, member)
    return found


def with_subclasses(graph, classes):
    below = {name.removeprefix(GX) for name, it in graph.items()
             if any(parent.removeprefix(GX) in classes for parent in it.get(SUBCLASS_OF, ()))}
    return classes if below <= classes else with_subclasses(graph, classes | below)


def read_classes(graph):
    """Maps each class to its properties, and those to the classes of their values."""
    classes = collections.defaultdict(dict)
    hierarchy = {name: it for name, it in graph.items() if SUBCLASS_OF in it}
    for shape in list(graph.values()):
        for target in shape[SH + "targetClass"]:
            for it in shape[SH + "property"]:
                name = graph[it][SH + "path"][0].removeprefix(GX)
                classes[target.removeprefix(GX)][name] = with_subclasses(
                    hierarchy, classes_allowed(graph, it))
    return classes


def paths_from(classes, holders, above=()):
    """Yields lists of (class, property). No property occurs twice in a path, and of several classes
    that have a property, the first stands for all."""
    names = {name for it in holders for name in classes[it]} - {name for _, name in above}
    for name in sorted(names):
        having = sorted(it for it in holders if name in classes[it])
        path = (*above, (having[0], name))
        if name in COUNTRIES:
            yield path
        elif len(path) < STEPS_MAX:
            yield from paths_from(classes, set().union(*(classes[it][name] for it in having)), path)


def german_node(classes, kind, link):
    """A node of this class, which states every country that the filters require of it."""
    names = set(classes[kind])
    if link in ("hostedOn", "backupLocation"):
        names.add("location")
    if kind.endswith("ServiceOffering"):
        names.update(("hostedOn", "providedBy"))
    return {"@type": "gx:" + kind, "gx:name": "Part",
            **{"gx:" + name: [value] for name, value in GERMAN.items() if name in names}}


def documents_of(classes, key, path, country):
    node = {"@id": key, **german_node(classes, path[0][0], None)}
    documents = [node]
    for step, ((_, name), (kind, _)) in enumerate(itertools.pairwise(path)):
        inner = value = german_node(classes, kind, name)
        if "/linked/" in key:
            inner["@id"] = f"{key}/part-{step}"
            documents.append(inner)
            value = {"@id": inner["@id"]}
        node.setdefault("gx:" + name, []).append(value)
        node = inner
    node["gx:" + path[-1][1]] = country
    return documents


def main(ontology):
    classes = read_classes(read_graph(ontology))
    services = {it for it in classes if it.endswith("ServiceOffering")}
    for path in paths_from(classes, services):
        names = [name for _, name in path]
        german, american = COUNTRIES[names[-1]]
        variants = [("harmless", american)] if HARMLESS & set(names) else \
            [("abroad", american), ("domestic", german)]
        forms = ["whole", "linked"] if len(path) <= LINKED_STEPS_MAX else ["whole"]
        for (title, country), form in itertools.product(variants, forms):
            key = "/".join([BASE + title, form, *names])
            offer, *parts = documents_of(classes, key, path, country)
            for document in [{**offer, "gx:name": title}, *parts]:
                print(json.dumps({"@context": {"gx": GX}, **document}))


main(sys.argv[1])
