#!/usr/bin/env python3
"""serve_quirks.py PORT FOLDER: servers that behave as DKAN 2, EDC, pycsw 2 and GeoNetwork 4.0 do.

Files in FOLDER change what they answer."""
import gzip
import http.server
import json
import pathlib
import sys
import urllib.parse

PORT, FOLDER = int(sys.argv[1]), pathlib.Path(sys.argv[2])
SPACES = ('xmlns:csw="http://www.opengis.net/cat/csw/2.0.2" xmlns:ows="http://www.opengis.net/ows" '
          'xmlns:dc="http://purl.org/dc/elements/1.1/"')
CAPABILITIES = f"""<csw:Capabilities {SPACES} version="2.0.2"><ows:OperationsMetadata>
<ows:Operation name="GetRecords"><ows:Parameter name="outputSchema">
<ows:Value>http://www.opengis.net/cat/csw/2.0.2</ows:Value></ows:Parameter></ows:Operation>
</ows:OperationsMetadata></csw:Capabilities>"""
PROFILES = {'mobility': 'Timetables', 'health': 'Admissions'}


def dkan(town, has_token):
    edition = ' (revised)' if (FOLDER / 'revised').exists() else ''
    names = ['budget', 'trees', 'salaries'] if has_token else ['budget', 'trees']
    return {
        '@context': 'https://project-open-data.cio.gov/v1.1/schema/catalog.jsonld',
        '@id': 'http://dkan/data.json', '@type': 'dcat:Catalog',
        'dataset': [{'identifier': name, 'title': name + edition, 'accessLevel': 'public',
                     'description': f'Of {town}{edition}', 'publisher': {'name': town}}
                    for name in names]}


def versions():
    names = ['mobility'] if (FOLDER / 'left').exists() else PROFILES
    return {'protocolVersions': [{'version': '2025-1', 'path': f'/{name}', 'binding': 'HTTPS'}
                                 for name in names]}


def offers(profile):
    service = {'@id': 'urn:example:service', '@type': 'DataService',
               'endpointURL': f'http://127.0.0.1:{PORT}/edc/{profile}'}
    return {
        '@context': ['https://w3id.org/dspace/2025/1/context.jsonld'], '@id': 'urn:example:list',
        '@type': 'Catalog', 'participantId': 'did:web:acme.example', 'service': [service],
        'dataset': [{
            '@id': profile, '@type': 'Dataset', 'dct:title': PROFILES[profile],
            'hasPolicy': [{'@id': 'urn:example:offer', '@type': 'Offer',
                           'permission': [{'action': 'use'}]}],
            'distribution': [{'@type': 'Distribution', 'format': 'HttpData-PULL',
                              'accessService': service}]}]}


def csw(query, total):
    if query.get('request') != 'GetRecords':
        return CAPABILITIES
    start = int(query.get('startPosition', 1))
    numbers = range(start, min(start + int(query.get('maxRecords', 0)), total + 1))
    records = ''.join(f'<csw:Record><dc:identifier>urn:example:{total}:{n}</dc:identifier>'
                      '<dc:title>Footpaths</dc:title><dc:type>dataset</dc:type></csw:Record>'
                      for n in numbers)
    return (f'<csw:GetRecordsResponse {SPACES}><csw:SearchResults numberOfRecordsMatched="{total}" '
            f'nextRecord="{numbers.stop}">{records}</csw:SearchResults></csw:GetRecordsResponse>')


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def reply(self, status, content='', headers=None):
        is_text = isinstance(content, str)
        body = (content if is_text else json.dumps(content)).encode()
        self.send_response(status)
        self.send_header('Content-Type', 'application/xml' if is_text else 'application/json')
        self.send_header('Content-Length', str(len(body)))
        for name, value in (headers or {}).items():
            self.send_header(name, value)
        if self.path.startswith('/pycsw') and 'gzip' in self.headers.get('Accept-Encoding', ''):
            self.send_header('Content-Encoding', 'gzip')
            body = gzip.compress(body)
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        url = urllib.parse.urlsplit(self.path)
        query = dict(urllib.parse.parse_qsl(url.query))
        if (FOLDER / 'wait').exists():
            self.reply(429, headers={'Retry-After': (FOLDER / 'wait').read_text().strip()})
        elif url.path in ('/North/data.json', '/South/data.json', '/East/data.json'):
            self.reply(200, dkan(url.path.split('/')[1], 'Authorization' in self.headers))
        elif url.path == '/edc/.well-known/dspace-version':
            self.reply(200, versions())
        elif url.path in ('/pycsw', '/geonetwork'):
            self.reply(200, csw(query, 3 if url.path == '/pycsw' else 10000))
        else:
            self.reply(404)

    def do_POST(self):
        self.rfile.read(int(self.headers['Content-Length']))
        if 'If-None-Match' in self.headers:
            self.reply(412)
        else:
            self.reply(200, offers(self.path.split('/')[2]), {'ETag': '"1"'})


http.server.ThreadingHTTPServer(('127.0.0.1', PORT), Handler).serve_forever()
