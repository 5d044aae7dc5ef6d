"""client.py NODE: reads a node that holds node/samples with the library ckanapi."""

import sys
from typing import Any

import ckanapi

PACKAGES = 72


def check_package(action: Any) -> None:
    [package] = action.package_search(q="Bürgerwindparks", include_private=True)["results"]
    assert action.package_show(id=package["name"]) == package
    assert package["title_translated"]["en"] == "Feed-in of citizens' wind farms"
    assert package["license_id"] == "CC-BY-4.0"
    extras = {extra["key"]: extra["value"] for extra in package["extras"]}
    assert extras["uri"] == "https://nordlicht-energie.example/data/windpark"
    assert extras["publisher_name"] == "Nordlicht Energie eG"
    files = {file["format"]: file["size"] for file in package["resources"]}
    assert files == {"CSV": 90032913, "GPKG": 36238145}, files
    assert action.resource_show(id=package["resources"][0]["id"]) == package["resources"][0]
    assert action.organization_show(id=package["owner_org"])["package_count"] == PACKAGES
    for holder in (action.group_show(id="energy", include_datasets=True),
                   action.tag_show(id="Windkraft", include_datasets=True)):
        assert package["id"] in [member["id"] for member in holder["packages"]]


def check_lists(action: Any) -> None:
    packages: list[Any] = []
    while page := action.package_search(sort="id asc", rows=25, start=len(packages))["results"]:
        packages += page
    assert len(packages) == PACKAGES, len(packages)
    assert sorted(action.package_list()) == [package["name"] for package in packages]
    assert len(action.current_package_list_with_resources(limit=50, offset=50)) == PACKAGES - 50
    assert set(action.tag_list()) == {tag["name"] for p in packages for tag in p["tags"]}
    assert set(action.group_list()) == {group["name"] for p in packages for group in p["groups"]}
    assert "CC-BY-4.0" in [licence["id"] for licence in action.license_list()]

    tables = {p["id"] for p in packages for file in p["resources"] if file["format"] == "CSV"}
    found = action.package_search(fq="res_format:CSV", rows=100,
                                  **{"facet.field": '["res_format"]'})
    assert {package["id"] for package in found["results"]} == tables
    assert found["facets"]["res_format"]["CSV"] == len(tables) > 0


def check_errors(portal: Any) -> None:
    """ckanapi chooses the exception by the type and the text of the error."""
    for expected, name, arguments in [
            (ckanapi.NotFound, "package_show", {"id": "missing"}),
            (ckanapi.ValidationError, "package_show", {}),
            (ckanapi.ValidationError, "package_search", {"rows": "many"}),
            (ckanapi.SearchQueryError, "package_search", {"sort": "colour asc"}),
            (ckanapi.SearchQueryError, "package_search", {"fq": "tags:(open"}),
            (ckanapi.CKANAPIError, "package_create", {"name": "new"})]:
        try:
            portal.call_action(name, arguments)
        except expected:
            continue
        sys.exit(f"{name} accepted {arguments}")


for get_only in (False, True):
    with ckanapi.RemoteCKAN(sys.argv[1], get_only=get_only) as remote:
        check_package(remote.action)
        check_lists(remote.action)
        check_errors(remote)
