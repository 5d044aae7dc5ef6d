"""nothing_lost.py PAGES ENTRIES...: each folder of entries has all the pages' statements."""

import pathlib
import sys
from typing import Any

from rdflib import DCAT, RDF, Graph
from rdflib.compare import graph_diff


def statements(graph: Any, dataset: Any) -> Any:
    """Everything that can be reached from the dataset."""
    reached, nodes = Graph(), [dataset]
    while nodes:
        for triple in graph.triples((nodes.pop(), None, None)):
            if triple not in reached:
                reached.add(triple)
                nodes.append(triple[2])
    return reached


def datasets(folder: str) -> dict[str, Any]:
    graphs = [Graph().parse(file) for file in pathlib.Path(folder).iterdir()]
    return {dataset: statements(graph, dataset)
            for graph in graphs for dataset in graph.subjects(RDF.type, DCAT.Dataset)}


written = datasets(sys.argv[1])
assert len(written) == 12, len(written)
for entries in sys.argv[2:]:
    stored = datasets(entries)
    assert stored.keys() == written.keys(), f"{entries}: {list(stored)}"
    for key in written:
        _, lost, added = graph_diff(written[key], stored[key])
        assert not lost and not added, f"{entries}: lost {list(lost)}, added {list(added)}"
