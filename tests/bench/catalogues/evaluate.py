#!/usr/bin/env python3
"""Measures search quality on real catalogues. See README.md."""
import argparse
import csv
import json
import pathlib
import subprocess
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
SHOWN = 10
SETS = ("tuning", "held-out", "second", "third", "fourth", "fifth", "sixth", "seventh")


def run(args, home, *words):
    """Runs fedcat on a home and returns its standard output."""
    done = subprocess.run([args.fedcat, words[0], f"--home={home}", *map(str, words[1:])],
                          capture_output=True, text=True, check=False)
    if done.returncode not in (0, 3, 4):  # 3: some datasets are invalid; 4: no hits
        raise SystemExit(f"fedcat {words[0]} failed: {done.stderr}")
    return done.stdout


def create_node(args, home, work):
    """Creates a federation of one node and imports the catalogues."""
    key, charter, application, certificate = (work / name for name in "kfac")
    for words in (
            ["key", "new", "governor", "-o", key, "--home", work / "governor"],
            ["federation", "new", "--name", "Test", "--governor", f"Test,DE,{key}", "--key", key,
             "-o", charter, "--home", work / "governor"]):
        subprocess.run([args.fedcat, *words], capture_output=True, check=True)
    run(args, home, "init")
    run(args, home, "apply", "--name", "Test", "--country", "LU", "--url", "https://test.example",
        "--federation", charter, "-o", application)
    run(args, home, "admit", application, "--records", charter, "--key", key, "-o", certificate)
    run(args, home, "join", charter)
    run(args, home, "submit", certificate)
    with open(HERE / "sources.tsv", encoding="utf-8") as sources:
        for source in csv.DictReader(sources, delimiter="\t", quoting=csv.QUOTE_NONE):
            run(args, home, "import", "--keep", args.folder / source["file"])


def evaluate(args, home, name):
    """Prints the figures for one set of queries."""
    lines = (HERE / f"{name}.jsonl").read_text(encoding="utf-8").splitlines()
    first = five = shown = good = empty = recall = 0
    for query in map(json.loads, lines):
        answer = run(args, home, "search", "--json", "--limit", SHOWN, "--", query["text"])
        hits = json.loads(answer)["hits"]
        marks = [hit["key"] in query["relevant"] for hit in hits]
        first += any(marks[:1])
        five += any(marks[:5])
        shown += len(marks)
        good += sum(marks)
        empty += not hits
        recall += sum(marks) / min(SHOWN, len(query["relevant"]))
        if name == args.show:
            print(query["text"])
            for hit, mark in zip(hits, marks):
                print("   ", "+" if mark else "-", "~" if hit.get("partial") else " ", hit["key"])
    count = len(lines)
    print(f"{name}: {count} queries; relevant in the first five {five / count:.0%}, in first place"
          f" {first / count:.0%}; {good} of {shown} hits relevant ({good / max(shown, 1):.0%});"
          f" recall {recall / count:.2f}; {empty} without hits")


def main():
    """Evaluates the sets of queries."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("fedcat", help="the program to measure")
    parser.add_argument("folder", type=pathlib.Path, help="has the files listed in sources.tsv")
    parser.add_argument("--home", type=pathlib.Path, help="keep the node here, and reuse it")
    parser.add_argument("--config", type=pathlib.Path, help="YAML to append to a new node's")
    parser.add_argument("--show", choices=SETS, help="list this set's hits")
    parser.add_argument("--only", choices=SETS, action="append", help="evaluate only this set")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        home = args.home or pathlib.Path(work, "node")
        if not home.exists():
            create_node(args, home, pathlib.Path(work))
            if args.config:
                with open(home / "fedcat.yaml", "a", encoding="utf-8") as config:
                    config.write(args.config.read_text(encoding="utf-8"))
        for name in args.only or SETS:
            evaluate(args, home, name)


if __name__ == "__main__":
    main()
