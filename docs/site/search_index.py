"""Adjusts the built site's search index: search_index.py STAGING-FOLDER SITE-FOLDER.

The search ranks a word in a title far above one in the text, and the theme's version 8 has no
setting for a page's weight. So this script decides what counts as a title.
"""

import json
import sys
from pathlib import Path

Entry = dict[str, str]  # a page or one of its sections: location, title and text


def first_heading(page: Path) -> str:
    for line in page.read_text(encoding="utf-8").splitlines():
        if line.startswith("# "):
            return line.removeprefix("# ").rpartition(" {#")[0]
    sys.exit(f"{page} has no title; start the page with a level-1 heading")


def adjust(entries: list[Entry], staged_pages: Path) -> list[Entry]:
    by_location = {entry["location"]: entry for entry in entries}
    for entry in entries:
        path, _, anchor = entry["location"].partition("#")
        is_source_note = path.startswith("source/")
        if is_source_note and anchor:
            # Developers' notes are searched as whole pages, or their headings outrank the manual.
            page = by_location[path]
            if entry["text"] not in page["text"]:
                page["text"] += f" {entry['title']} {entry['text']}"
            del by_location[entry["location"]]
        elif not is_source_note and not anchor:
            # Version 8 would search only the short label that the page has in the navigation.
            entry["title"] = first_heading((staged_pages / path).with_suffix(".md"))
    return list(by_location.values())


def main() -> None:
    file = Path(sys.argv[2]) / "search/search_index.json"
    index = json.loads(file.read_text(encoding="utf-8"))
    index["docs"] = adjust(index["docs"], Path(sys.argv[1]) / "docs")
    file.write_text(json.dumps(index), encoding="utf-8")


if __name__ == "__main__":
    main()
