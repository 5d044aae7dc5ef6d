"""A mock of CKAN's action API, OGC API - Records and DCAT endpoints: serve_json_portal.py FOLDER

FOLDER/packages.json has the datasets and FOLDER/mode a word; both are read for each request. The
port is written to FOLDER/port, and each request to FOLDER/asked. Behaviour follows:

- ckan/ckan, ckan/logic/action/get.py, package_search: rows is capped silently
  (ckan.search.rows_max), the default order is newest change first, count is that of the filtered
  list. ckan/config/solr/schema.xml: id is a string field, so ranges compare bytes.
- geopython/pycsw, pycsw/ogc/api/records.py, items: offset paging, next links without "f", status
  400 for a filter that cannot be evaluated.
- opendatateam/udata, udata/core/organization/api.py, OrganizationRdfFormatAPI, and udata/rdf.py,
  paginate_catalog.
- ckan/ckanext-dcat, ckanext/dcat/logic.py, _pagination_info: links are literals, start with the
  configured address and repeat fq without encoding it.
- the OpenAPI description of piveau hub-repo 4.3.3, listCatalogueDatasets: offset and limit only.
"""
import json
import pathlib
import re
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlencode, urlsplit

FOLDER = pathlib.Path(sys.argv[1])
ROWS_MAX = 4
HTML = 200, 'text/html', '<!DOCTYPE html><html><head><title>Portal</title></head></html>'
MISSING = 404, 'text/plain', 'not found'


def as_json(value, status=200):
    return status, 'application/json', json.dumps(value)


def filtered(packages, fq):
    tests = {
        r'-dataset_type:(harvest)': lambda p, v: p.get('type') != v,
        r'organization:"(.*?)"': lambda p, v: p['organization']['name'] == v,
        r'\+id:\{"(.*?)" TO \*\}': lambda p, v: p['id'] > v,
        r'\+metadata_modified:\[(\S+)Z TO \*\]': lambda p, v: p['metadata_modified'] >= v,
    }
    for pattern, test in tests.items():
        for value in re.findall(pattern, fq):
            packages = [p for p in packages if test(p, value)]
    return packages


def package_search(packages, query, mode):
    fq = query.get('fq', '')
    if '+id:' in fq and mode == 'maintenance':
        return HTML
    if '+id:' in fq and mode == 'busy':  # a package that was already listed is withdrawn
        packages = packages[1:]
    if mode != 'no-filter':
        packages = filtered(packages, fq)
    if query.get('sort') == 'id asc' and mode != 'no-sort':
        packages.sort(key=lambda p: p['id'])
    else:
        packages.sort(key=lambda p: p['metadata_modified'])
        packages.reverse()
    start, rows = int(query.get('start', 0)), min(int(query.get('rows', 10)), ROWS_MAX)
    return as_json({'help': 'x', 'success': True,
                    'result': {'count': len(packages), 'results': packages[start:start + rows]}})


def feature(package):
    return {'id': package['id'], 'type': 'Feature', 'geometry': None, 'time': None, 'links': [],
            'properties': {'type': 'dataset', 'title': package['title'],
                           'updated': package['metadata_modified'] + 'Z'}}


def items(packages, query, mode, url):
    if 'filter' in query:
        if mode == 'no-filter':
            return as_json({'code': 'InvalidParameterValue'}, 400)
        packages = [p for p in packages if p['metadata_modified'] >= query['filter'].split("'")[1]]
    start = int(query.get('offset', 0))
    end = start + min(int(query.get('limit', 10)), ROWS_MAX)
    rest = {name: value for name, value in query.items() if name != 'f'} | {'offset': end}
    links = [{'rel': 'next', 'href': f'{url}?{urlencode(rest)}'}] if end < len(packages) else []
    return as_json({'type': 'FeatureCollection', 'numberMatched': len(packages), 'links': links,
                    'features': [feature(p) for p in packages[start:end]]})


def turtle(packages):
    return ''.join(f'<urn:x:{p["id"]}> a <http://www.w3.org/ns/dcat#Dataset> .\n' for p in packages)


def paged_catalogue(packages, query, url):
    page = int(query.get('page', 1))
    text = '@prefix hydra: <http://www.w3.org/ns/hydra/core#> .\n'
    text += f'[] hydra:totalItems {len(packages)} .\n'
    if page * ROWS_MAX < len(packages):
        text += f'[] hydra:next {json.dumps(f"{url}page={page + 1}")} .\n'
    text += turtle(packages[(page - 1) * ROWS_MAX:page * ROWS_MAX])
    return 200, 'application/x-turtle', text


def answer(host, path, query):
    packages = json.loads((FOLDER / 'packages.json').read_text())
    mode = (FOLDER / 'mode').read_text().strip()
    if path in ('/ckan', '/ckan/de/organization/roads', '/udata/organizations/roads/',
                '/data/catalogues/city'):
        return HTML
    if path == '/ckan/api/3/action/package_search':
        return package_search(packages, query, mode)
    if path == '/ckan/api/3/action/package_show':
        found = [p for p in packages if p['id'] == query['id']]
        return as_json({'success': True, 'result': found[0]}) if found else MISSING
    packages = filtered(packages, '-dataset_type:harvest')
    if path == '/udata/api/1/organizations/roads/catalog.ttl':
        return paged_catalogue(filtered(packages, 'organization:"roads"'), query, f'{host}{path}?')
    if path == '/dcat/catalog.ttl':
        fq = query['fq']
        return paged_catalogue(filtered(packages, fq), query, f'{host}/catalog.ttl?fq={fq}&')
    if path == '/api/hub/repo/catalogues/city/datasets' and query.get('valueType') == 'metadata':
        rest = packages[int(query.get('offset', 0)):]
        return 200, 'text/turtle', turtle(rest[:int(query.get('limit', 100))])
    if path == '/ogc/collections':
        return as_json({'collections': [
            {'itemType': kind, 'links': [{'rel': 'items', 'href': f'collections/{kind}/items'}]}
            for kind in ('feature', 'record')]})
    if path == '/ogc/collections/record/items':
        return items(packages, query, mode, host + path)
    found = [p for p in packages if path == '/ogc/collections/record/items/' + p['id']]
    return as_json(feature(found[0])) if found else MISSING


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlsplit(self.path)
        with open(FOLDER / 'asked', 'a') as log:
            print(self.path, file=log)
        status, kind, text = answer('http://' + self.headers['Host'], url.path,
                                    dict(parse_qsl(url.query)))
        self.send_response(status)
        self.send_header('Content-Type', kind)
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *arguments):
        pass


server = HTTPServer(('127.0.0.1', 0), Handler)
(FOLDER / 'port').write_text(str(server.server_port))
server.serve_forever()
