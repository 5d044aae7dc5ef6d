#!/usr/bin/env python3
"""serve_awkward.py PORT FOLDER: a site with several portals, redirects and endless responses.

It also answers as a parent proxy for portal.test, and passes nothing on. Requests are logged to
FOLDER/requests; files in FOLDER switch faults on."""
import http.server
import pathlib
import sys
import time
import urllib.parse

PORT, FOLDER = int(sys.argv[1]), pathlib.Path(sys.argv[2])
PREFIXES = '''
@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .
@prefix hydra: <http://www.w3.org/ns/hydra/core#> . @prefix tree: <https://w3id.org/tree#> .
@prefix ldes: <https://w3id.org/ldes#> . @prefix as: <https://www.w3.org/ns/activitystreams#> .
@prefix xsd: <http://www.w3.org/2001/XMLSchema#> .
'''
REDIRECTS = {'/': '/de/', '/city': '/city/fr/', '/lost': '/de/', '/old.ttl': '/new/1.ttl',
             '/old-2.ttl': '/newer/2.ttl', '/inward.ttl': f'http://127.0.0.1:{PORT}/catalog.ttl'}
PAGES = {'/de/': '', '/city/fr/': '', '/organization/parks': '/catalog.ttl',
         '/dataset/trees': '/dataset/1234.ttl', '/dataset/bare': ''}
FILES = ['/catalog.ttl', '/catalog.rdf', '/city/catalog.ttl', '/dataset/1234.ttl']


def dataset(iri: str) -> str:
    return f'<{iri}> a dcat:Dataset; dct:title "Title" .\n'


def then(target: str) -> str:
    return f'<> a hydra:PagedCollection; hydra:nextPage <{target}> .\n'


def stream(number: int) -> str:
    iri = f'https://data.example/event/{number}'
    return f'''<urn:x:stream> a ldes:EventStream; ldes:timestampPath as:published;
        ldes:versionOfPath as:object; tree:member <{iri}#new> .
        <{iri}#new> a as:Create; as:object <{iri}>;
        as:published "2026-01-0{number}T00:00:00Z"^^xsd:dateTime .
        <{iri}#new> {{ {dataset(iri)} }}\n'''


def catalogue(path: str, page: int) -> str | None:
    following = then(f'{path}?page={page + 1}')
    own = dataset(f'https://data.example{path}')
    return {
        '/same.ttl': own + following,
        '/empty.ttl': (own if page == 1 else '') + following,
        '/long.ttl': f'[] a dcat:Dataset; dct:title "{page}" .' + (following if page < 30 else ''),
        '/new/1.ttl': dataset('one') + then('/old-2.ttl'),
        '/newer/2.ttl': dataset('two') + then('/last.ttl'),
        '/last.ttl': dataset('three') + '<> a hydra:PagedCollection .',
        '/stream.trig': stream(1) + '<> tree:relation [ tree:node <expired.trig> ] .',
        '/slow.ttl': own,
    }.get(path, own if path in FILES else None)


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        with open(FOLDER / 'requests', 'a', encoding='utf-8') as log:
            print(self.command, self.path, self.headers.get('Via', ''), file=log)

    def reply(self, status: int, body: str = '', kind: str = 'text/html', to: str = '') -> None:
        self.send_response(status)
        self.send_header('Content-Type', kind)
        if to:
            self.send_header('Location', to)
        self.end_headers()
        self.wfile.write(body.encode())

    def do_CONNECT(self) -> None:
        self.reply(403)

    def do_GET(self) -> None:
        url = urllib.parse.urlsplit(self.path)
        path = url.path
        text = catalogue(path, int(dict(urllib.parse.parse_qsl(url.query)).get('page', 1)))
        if path in REDIRECTS:
            self.reply(302, '<html>Moved</html>', to=REDIRECTS[path])
        elif path in PAGES:
            link = PAGES[path] and f'<link rel="alternate" type="text/turtle" href="{PAGES[path]}">'
            self.reply(200, f'<!DOCTYPE html><html><head>{link}</head></html>')
        elif path == '/expired.trig':
            self.reply(404 if (FOLDER / 'broken').exists() else 410)
        elif path == '/last.ttl' and (FOLDER / 'busy').exists():
            self.send_response(503)
            self.send_header('Retry-After', '600')
            self.end_headers()
        elif text is None:
            self.reply(404)
        else:
            self.reply(200, PREFIXES + text,
                       'application/trig' if path.endswith('.trig') else 'text/turtle')
            while path == '/slow.ttl' and (FOLDER / 'slow').exists():
                self.wfile.write(b'# more to come\n')
                time.sleep(0.1)


http.server.ThreadingHTTPServer(('127.0.0.1', PORT), Handler).serve_forever()
