"""Checks the built site in the folder that the argument names.

Every link and anchor leads somewhere, also those of the alerts. Nothing is loaded from another
host. Every page of docs/ is in the navigation, and has the text and structure of its source.
"""

import re
import sys
from html.parser import HTMLParser
from itertools import zip_longest
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt

ROOT = Path(__file__).resolve().parents[2]
SITE = Path(sys.argv[1]).resolve()
BLOCKS = {"h1", "h2", "h3", "h4", "p", "pre", "ol", "ul", "li", "table", "tr", "td"}


class Page(HTMLParser):
    def __init__(self, text):
        super().__init__()
        self.anchors = set()
        self.links, self.navigation, self.resources = [], [], []
        self.content = []  # the article's words and block tags
        self.in_article = False
        self.feed(text)

    def handle_starttag(self, tag, pairs):
        attributes = dict(pairs)
        self.anchors.add(attributes.get("id"))
        if url := attributes.get("href") or attributes.get("src"):
            (self.links if tag == "a" else self.resources).append(url)
            if "md-nav__link" in attributes.get("class", ""):
                self.navigation.append(url)
        self.in_article |= tag == "article"
        if tag in BLOCKS:
            self.handle_data(f"<{tag}>")

    def handle_endtag(self, tag):
        self.in_article &= tag != "article"
        if tag in BLOCKS:
            self.handle_data(f"</{tag}>")

    def handle_data(self, data):
        if self.in_article and data != "\N{PILCROW SIGN}":  # a heading's link to itself
            self.content += data.split()


def read(path):
    return path.read_text(encoding="utf-8")


# The error page can be served at any depth, so its links are absolute.
PAGES = {path: Page(read(path)) for path in SITE.rglob("*.html") if path.name != "404.html"}


def resolves(page, link):
    url = urlsplit(link)
    target = (page.parent / unquote(url.path)).resolve() if url.path else page
    if url.fragment:
        return target in PAGES and unquote(url.fragment) in PAGES[target].anchors
    return target.is_relative_to(SITE) and target.exists()


def link_errors():
    for path, page in PAGES.items():
        internal = [link for link in page.links if not urlsplit(link).scheme]
        for link in set(internal + page.resources):
            if urlsplit(link).netloc or not resolves(path, link):
                yield f"{path.relative_to(SITE)}: {link} is not in the site"
    for path in SITE.rglob("*.css"):
        if re.search(r"""(url\(|@import )["']?(https?:)?//""", read(path)):
            yield f"{path.relative_to(SITE)} loads something from another host"


def alert_errors():
    rules = read(ROOT / "node/packaging/monitoring/fedcat.rules.yml")
    runbooks = re.findall(r"runbook_url: \S+/doc/fedcat/(\S+)", rules)
    if len(runbooks) != rules.count("- alert:"):
        yield "not every alert has a runbook in the manual"
    for link in runbooks:
        if not resolves(SITE / "index.html", link.replace(".md", ".html")):
            yield f"the runbook {link} is not in the site"


def page_errors():
    commonmark = MarkdownIt("commonmark").enable("table")
    for source in set(ROOT.glob("docs/*/*.md")) - {ROOT / "docs/site/home.md"}:
        name = str(source.relative_to(ROOT / "docs").with_suffix(".html"))
        if name not in PAGES[SITE / "index.html"].navigation:
            yield f"{name} is not in the navigation; add a row to docs/start/index.md"
            continue
        expected = Page(f"<article>{commonmark.render(read(source))}</article>").content
        for place, (wanted, found) in enumerate(zip_longest(expected, PAGES[SITE / name].content)):
            if wanted != found:
                before = " ".join(expected[:place][-8:])
                yield f'{name} has "{found}" instead of "{wanted}", after "{before}"'
                break


sys.exit("\n".join([*link_errors(), *alert_errors(), *page_errors()]) or None)
