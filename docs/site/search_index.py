"""Gives the built site its own search: search_index.py STAGING-FOLDER SITE-FOLDER.

The theme's search has no stemming, lets any word in a title outweigh all of the text, and differs
between the theme's versions 8 and 9. So its index and its worker are replaced, and only its search
box and list of results are kept. search.js ranks the sections that are written here.
"""

import html
import json
import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from importlib import resources
from pathlib import Path
from urllib.parse import urljoin

HERE = Path(__file__).resolve().parent
LUNR = resources.files("mkdocs") / "contrib/search/templates/search/lunr.js"

GLOSSARY_PAGE = "start/index.html"
GLOSSARY = f"{GLOSSARY_PAGE}#glossary"

# The first prefix of a section's location that fits gives the factor for its score.
WEIGHTS = [
    ("source/index", 0.8),  # the README
    ("source/", 0.45),
    ("reference/changelog", 0.45),
    ("reference/protocol", 0.5),
    ("develop/", 0.6),
    ("simulate/", 0.7),
    ("reference/", 0.75),
    (GLOSSARY, 0.9),
    ("start/index", 0.5),  # the table of contents names every topic, and explains none
    ("index", 0.5),
    ("start/", 1.1),
    ("", 1.0),
]

STAGED_HEADING = re.compile(r"^(#+) (.*) \{#(.*)\}$", re.MULTILINE)
GLOSSARY_ROW = re.compile(r"<td>(.*?)</td>\s*<td>(.*?)</td>", re.DOTALL)
LINK = re.compile(r'<a href="([^"]*)">(.*?)</a>', re.DOTALL)


def plain_text(markup: str) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", markup)).split())


def passages(markup: str) -> list[str]:
    """Returns the text of each paragraph, list item, table row and code block."""
    texts = [plain_text(block) for block in re.split(r"</(?:p|li|tr|pre)>", markup)]
    return [text for text in texts if text]


def link_texts(pages: dict[str, str]) -> dict[str, list[str]]:
    """Returns the texts of the links to each location."""
    texts = defaultdict(list)
    for url, page in pages.items():
        for target, markup in LINK.findall(page):
            texts[urljoin(url, target)].append(plain_text(markup))
    return texts


def sections(url: str, page: str, links: dict[str, list[str]]) -> Iterator[dict[str, object]]:
    """Yields the page's introduction, and then each of its sections."""
    parts = STAGED_HEADING.split(page)[1:]
    if not parts or parts[0] != "#":
        sys.exit(f"{url} has no title; start the page with a level-1 heading")
    titles: list[str] = []  # from the page's title down to the section's
    for start in range(0, len(parts), 4):
        marks, title, anchor, markup = parts[start:start + 4]
        titles = [*titles[:len(marks) - 1], title.replace("`", "")]
        location = f"{url}#{anchor}" if start > 0 else url
        yield {
            "location": location,
            "title": titles[-1],
            "parents": titles[:-1],
            "linkTexts": links.get(location, []),
            "passages": passages(markup),
            "weight": next(weight for prefix, weight in WEIGHTS if location.startswith(prefix)),
        }


def glossary_terms(page: str) -> Iterator[dict[str, object]]:
    """Yields each row of the glossary as a section, so that "What is a feed?" finds its term."""
    table = page.partition("{#glossary}")[2]
    for term, meaning in GLOSSARY_ROW.findall(table):
        yield {
            "location": GLOSSARY,
            "title": plain_text(term),
            "parents": ["Glossary"],
            "linkTexts": [],
            "passages": [plain_text(meaning)],
            "weight": dict(WEIGHTS)[GLOSSARY],
        }


def word_lists(name: str) -> list[list[str]]:
    """Returns the words on each line of a file, without its comments."""
    lines = (HERE / name).read_text(encoding="utf-8").splitlines()
    return [line.split() for line in lines if line and not line.startswith("#")]


def main() -> None:
    staged, site = Path(sys.argv[1]) / "docs", Path(sys.argv[2])
    pages = {str(file.relative_to(staged).with_suffix(".html")): file.read_text(encoding="utf-8")
             for file in sorted(staged.rglob("*.md"))}
    links = link_texts(pages)

    index_file = site / "search/search_index.json"
    index = json.loads(index_file.read_text(encoding="utf-8"))
    index["docs"] = [item for url, page in pages.items() for item in sections(url, page, links)]
    index["docs"] += glossary_terms(pages[GLOSSARY_PAGE])
    index["config"]["synonyms"] = word_lists("synonyms.txt")
    index["config"]["stopWords"] = [word for line in word_lists("stop_words.txt") for word in line]
    index_file.write_text(json.dumps(index), encoding="utf-8")

    [worker] = site.glob("assets/javascripts/workers/search*.js")
    worker.write_bytes(LUNR.read_bytes() + b"\n" + (HERE / "search.js").read_bytes())


if __name__ == "__main__":
    main()
