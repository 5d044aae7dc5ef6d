"""Asks the node at NODE, whose home is FEDCAT_HOME, and collects the wrong answers."""
import html
import json
import os
import re
import subprocess
import urllib.request

wrong = []


def same(where, got, wanted):
    if got != wanted:
        wrong.append(f"{where}: {got!r} instead of {wanted!r}")


def fetch(path, body=None, **headers):
    url = path if path.startswith("http") else os.environ["NODE"] + path.replace(" ", "+")
    request = urllib.request.Request(url, json.dumps(body).encode() if body else None,
                                     {"Content-Type": "application/json", **headers})
    with urllib.request.urlopen(request) as response:
        return response.read().decode()


def api(path, body=None):
    return json.loads(fetch(path, body))


def command(*words):
    return subprocess.run([os.environ["FEDCAT"], *words], check=True, text=True,
                          stdout=subprocess.PIPE).stdout


def tool(name, **arguments):
    """A refused call is a wrong answer, and has no hits."""
    result = api("/mcp", {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {
        "name": name, "arguments": arguments}})["result"]
    if "structuredContent" not in result:
        wrong.append(f"MCP {name}, {arguments}: {result}")
    return result.get("structuredContent", {"hits": []})


def entry_markup(hit):
    """Without the cards of the provider's other offers."""
    markup = fetch(hit["page"]).split("<main")[1]
    return re.sub('aria-labelledby="others".*?</section>', ">", markup, flags=re.S)


def text_of(markup):
    return html.unescape(re.sub("<[^>]*>", " ", re.sub("</?mark>", "", markup)))
