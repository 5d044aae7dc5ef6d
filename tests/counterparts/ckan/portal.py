"""portal.py PORT PACKAGES: serves a file of CKAN packages as ckanext-dcat does, at /catalog.FORMAT.

The extension writes the pages and their links. The file stands in for CKAN's database."""

import json
import pathlib
import sys
from typing import Any

import ckan.logic
import flask
from ckan.common import config
from ckanext.dcat import logic, processors, utils

app = flask.Flask("portal")


def packages() -> Any:
    return json.loads(pathlib.Path(sys.argv[2]).read_text(encoding="utf-8"))


def package_search(_: Any, query: Any) -> Any:
    found = packages()
    return {"count": len(found), "results": found[query.get("start", 0):][:query["rows"]]}


def organization_show(_: Any, query: Any) -> Any:
    return next(p["organization"] for p in packages() if p["organization"]["id"] == query["id"])


@app.route("/catalog.<extension>")
def catalog(extension: str) -> Any:
    arguments = flask.request.args.to_dict()
    found = logic._search_ckan_datasets({}, arguments)
    page = processors.RDFSerializer(["euro_dcat_ap_3"]).serialize_catalog(
        {}, found["results"], extension, logic._pagination_info(found, arguments))
    return page, {"Content-Type": utils.CONTENT_TYPES[extension]}


config.update({"ckan.site_url": f"http://127.0.0.1:{sys.argv[1]}", "ckan.site_title": "Stadt",
               "ckanext.dcat.datasets_per_page": 5,
               "ckanext.dcat.resource.inherit.license": True})
ckan.logic._actions.update(package_search=package_search, organization_show=organization_show)
app.run("127.0.0.1", int(sys.argv[1]))
