"""Crawls a node's API reference and compares it with the node's OpenAPI description.

Usage: api_reference.py URL [PREFIX]. PREFIX is the path below which a proxy has the node.
"""
import json
import re
import sys
from html.parser import HTMLParser
from urllib.request import Request, urlopen

URL = sys.argv[1]
PREFIX = sys.argv[2] if len(sys.argv) > 2 else ""
ELEMENTS = set("a code dd details div dl dt h1 h2 li nav p pre section span strong summary ul"
               .split())
SHOWN_KEYWORDS = set("""const enum default format pattern minimum maximum minLength maxLength
minItems maxItems contentMediaType contentEncoding examples title""".split())
PAGE_BYTES_MAX = 100_000


def get(path):
    headers = {"Accept-Language": "de", **({"X-Forwarded-Prefix": PREFIX} if PREFIX else {})}
    with urlopen(Request(URL + path, headers=headers)) as response:
        return response.read().decode()


class Page(HTMLParser):
    """The text, links and examples of a page's English part."""

    def __init__(self, path):
        super().__init__()
        self.path, self.text, self.links, self.examples, self.open = path, "", set(), [], []
        html = get(path)
        assert len(html) < PAGE_BYTES_MAX, f"{path} has {len(html)} characters"
        self.feed(html)
        assert self.text and not self.open, f"{path}: no English part, or unclosed {self.open}"

    def handle_starttag(self, tag, attrs):
        attributes = dict(attrs)
        if not self.open and (tag, attributes.get("lang")) != ("div", "en"):
            return
        assert tag in ELEMENTS, f"{self.path}: <{tag}> was not escaped"
        self.open.append(tag)
        if tag == "a":
            assert attributes["href"].startswith(PREFIX + "/"), f"{self.path}: {attributes}"
            self.links.add(attributes["href"][len(PREFIX):])
        if tag == "pre":
            self.examples.append("")

    def handle_endtag(self, tag):
        assert not self.open or self.open.pop() == tag, f"{self.path}: stray </{tag}>"

    def handle_data(self, data):
        if self.open:
            self.text += data
        if "pre" in self.open:
            self.examples[-1] += data

    def shows(self, value):
        text = value if isinstance(value, str) else json.dumps(value, separators=(",", ":"))
        assert plain(text) in plain(self.text), f"{self.path} lacks {text!r}"

    def shows_schema(self, schema):
        for keyword, value in schema.items():
            if keyword == "$ref":
                assert "/api/schemas/" + value.split("/")[-1] in self.links, (self.path, value)
            elif keyword == "properties":
                for name, field in value.items():
                    self.shows(name)
                    self.shows_schema(field)
            elif keyword in ("items", "contains", "additionalProperties"):
                self.shows_schema(value if isinstance(value, dict) else {})
            elif keyword in ("oneOf", "anyOf", "allOf"):
                for part in value:
                    self.shows_schema(part)
            elif keyword != "required":
                assert keyword in SHOWN_KEYWORDS | {"type", "description"}, f"new: {keyword}"
                for item in value if isinstance(value, list) else [value]:
                    self.shows(item)

    def shows_parameter(self, name, parameter):
        self.shows(name)
        self.shows(parameter.get("description", ""))
        self.shows(parameter.get("example", ""))
        self.shows_schema(parameter["schema"])

    def shows_body(self, body):
        self.shows(body.get("description", ""))
        for name, header in body.get("headers", {}).items():
            self.shows_parameter(name, header)
        for media_type, form in body.get("content", {}).items():
            self.shows(media_type)
            self.shows_schema(form.get("schema", {}))
            if "example" in form:
                shown, example = self.examples.pop(0), form["example"]
                if isinstance(example, str):
                    assert shown == example.replace("\r", ""), (self.path, shown)
                else:
                    assert json.loads(shown) == example, (self.path, shown)


def plain(text):
    return text.translate({ord(mark): None for mark in "`*\n"})


def crawl():
    """Every link must lead to a page: urlopen raises an error for any other status."""
    pages, waiting = {}, {"/api"}
    while waiting:
        path = waiting.pop()
        pages[path] = Page(path)
        waiting |= pages[path].links - pages.keys() - {"/v1/openapi.json"}
    return pages


def main():
    description = json.loads(get("/v1/openapi.json"))
    pages = crawl()
    assert "/v1/openapi.json" in pages["/api"].links
    pages["/api"].shows(description["info"]["description"])
    for path, item in description["paths"].items():
        for method, operation in item.items():
            page = pages["/api/operations/" + operation["operationId"]]
            for tag in operation["tags"]:
                assert page.path in pages["/api/tags/" + tag].links, (tag, page.path)
            page.shows(f"{method.upper()} {PREFIX}{path}")
            page.shows(operation["summary"])
            page.shows(operation.get("description", ""))
            for parameter in operation.get("parameters", []):
                page.shows_parameter(parameter["name"], parameter)
            for body in [operation.get("requestBody", {}), *operation["responses"].values()]:
                page.shows_body(body)
    for name, schema in description["components"]["schemas"].items():
        pages["/api/schemas/" + name].shows_schema(schema)
    assert any(re.search("<[A-Za-z]", page.text) for page in pages.values()), "nothing to escape"


main()
