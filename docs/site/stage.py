"""Stages the manual for mkdocs: stage.py FOLDER writes FOLDER/mkdocs.yml and FOLDER/docs.

The manual is CommonMark, as on GitHub. mkdocs reads another dialect, in which code blocks in lists,
sublists and some table cells come out wrong. So a staged page keeps only its headings as Markdown,
for the table of contents and the search, and has everything else rendered to HTML already.

Staging starts at the home page and follows links. A file outside docs/ is staged below source/.
"""

import json
import os
import re
import shutil
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt
from markdown_it.token import Token
from markdown_it.tree import SyntaxTreeNode

HERE = Path(__file__).resolve().parent
DOCS = HERE.parent
ROOT = DOCS.parent
HOME = HERE / "home.md"
INDEX = DOCS / "start/index.md"
COMMONMARK = MarkdownIt("commonmark").enable("table")

# A row of the index's tables: an optional section in bold, and a link to a page.
INDEX_ROW = re.compile(r"^\| (?:\*\*(.+?)\*\* \| |\| )?\[(.+?)\]\((.+?)\) \|", re.MULTILINE)

Navigation = list[dict[str, object]]  # each item maps a title to a page or to more items


def read(file: Path) -> str:
    return file.read_text(encoding="utf-8")


def staged_path(file: Path) -> Path:
    if file == HOME:
        return Path("index.md")
    if file.is_relative_to(DOCS):
        return file.relative_to(DOCS)
    path = "source" / file.relative_to(ROOT)
    return path.with_name("index.md") if file.name == "README.md" else path


def relative_url(target: Path, page: Path) -> str:
    path = staged_path(target)
    built = path.with_suffix(".html") if path.suffix == ".md" else path
    return os.path.relpath(built, staged_path(page).parent)


def rewrite_links(tokens: list[Token], page: Path) -> set[Path]:
    """Points the page's links and images at the site's files, and returns their source files."""
    targets = set()
    for token in (child for block in tokens for child in block.children or []):
        attribute = "src" if token.type == "image" else "href"
        url = urlsplit(str(token.attrs.get(attribute, "")))
        if url.scheme or not url.path:
            continue
        target = (page.parent / unquote(url.path)).resolve()
        if not (target.is_file() and target.is_relative_to(ROOT)):
            sys.exit(f"{page.relative_to(ROOT)}: the link to {url.path} leads to no file of the "
                     "project; correct or remove it")
        token.attrs[attribute] = url._replace(path=relative_url(target, page)).geturl()
        targets.add(target)
    return targets


def render_blocks(tokens: list[Token]) -> Iterator[str]:
    """Yields headings as Markdown, with GitHub's anchors, and the rest as HTML."""
    seen: Counter[str] = Counter()
    for block in SyntaxTreeNode(tokens).children:
        if block.type != "heading":
            yield COMMONMARK.renderer.render(block.to_tokens(), COMMONMARK.options, {})
            continue
        title = block.children[0].content
        name = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
        anchor = f"{name}-{seen[name]}" if seen[name] else name
        seen[name] += 1
        yield f"{'#' * int(block.tag[1])} {title} {{#{anchor}}}\n"


def stage_file(file: Path, folder: Path) -> set[Path]:
    """Writes the file's page or copy, and returns the files that it links to."""
    output = folder / staged_path(file)
    output.parent.mkdir(parents=True, exist_ok=True)
    if output.suffix != ".md":
        shutil.copyfile(file, output)
        return set()
    tokens = COMMONMARK.parse(read(file))
    targets = rewrite_links(tokens, file)
    settings = "---\nhide: [navigation]\n---\n" if file == HOME else ""
    output.write_text(settings + "\n".join(render_blocks(tokens)), encoding="utf-8")
    return targets


def stage_linked_files(folder: Path) -> set[Path]:
    staged: set[Path] = set()
    waiting = {HOME}
    while waiting:
        file = waiting.pop()
        staged.add(file)
        waiting |= stage_file(file, folder) - staged
    return staged


def read_books() -> dict[str, Navigation]:
    """Each heading of the manual's index that has a table of pages is a book."""
    books: dict[str, Navigation] = {}
    for part in read(INDEX).split("\n## ")[1:]:
        book: Navigation = []
        pages = book
        for section, title, link in INDEX_ROW.findall(part):
            if section:
                pages = []
                book.append({section: pages})
            pages.append({title: str(staged_path((INDEX.parent / link).resolve()))})
        if book:
            books[part.partition("\n")[0]] = book
    return books


def navigation(files: set[Path]) -> Navigation:
    books = read_books()
    books["Manual"].insert(0, {"Contents and glossary": str(staged_path(INDEX))})
    names = {str(file.relative_to(ROOT)).removesuffix("/README.md"): str(staged_path(file))
             for file in files if file.suffix == ".md" and not file.is_relative_to(DOCS)}
    books["Development"].append({"In the source": [{name: names[name]} for name in sorted(names)]})
    tabs: Navigation = [{title: book} for title, book in books.items()]
    return [{"Home": "index.md"}, *tabs]


def main() -> None:
    folder = Path(sys.argv[1])
    pages = folder / "docs"
    if pages.exists():
        shutil.rmtree(pages)
    files = stage_linked_files(pages)
    shutil.copy(HERE / "site.css", pages)
    version = re.findall(r"project\(fedcat VERSION (\S+)", read(ROOT / "CMakeLists.txt"))[0]
    additions = f"site_name: fedcat {version}\nnav: {json.dumps(navigation(files))}\n"
    (folder / "mkdocs.yml").write_text(read(HERE / "mkdocs.yml") + additions, encoding="utf-8")


if __name__ == "__main__":
    main()
