"""A connector with EDC's default security, and its token service, for test_source_tokens.sh.

    serve_dcp.py FOLDER    serves both on a free port, which it writes to FOLDER/port

FOLDER/mode has words: "offset" (no Link headers), "busy" (one 503 for page 2), "oauth" (the token
service wants a Basic header), "brief" (it fails after two tokens), "expired" (so are its tokens).
FOLDER/asked gets a line for each request.

Comments name the Java classes that each rule was read from: [C] in eclipse-edc/Connector at
ed3f509e36, [H] in eclipse-edc/IdentityHub at d07ab284. Tokens are signed with a shared key here;
resolving DIDs and presenting credentials happen between the real servers and are left out.
"""

import base64
import hmac
import json
import sys
import time
import uuid
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.parse import parse_qsl, unquote_plus, urlsplit

FOLDER = Path(sys.argv[1])
EDC = "https://w3id.org/edc/v0.0.1/ns/"
CLIENT, SECRET = "did:web:consumer.example", "s3cr3t +&=%:word"
PROVIDER = "did:web:provider.example"
ASSETS, LIMIT = 120, 50
used_ids = set()


def modes():
    """The words in FOLDER/mode."""
    return (FOLDER / "mode").read_text(encoding="utf-8").split()


def signed(payload):
    """A token with this encoded payload."""
    return f"t0ken.{payload}.{hmac.new(b'key', payload.encode(), 'sha256').hexdigest()}"


def issue(form):
    """[H] StsClientTokenGeneratorServiceImpl.tokenFor, SelfIssuedTokenDecorator.decorate."""
    claims = {"aud": form["audience"], "jti": str(uuid.uuid4())}
    claims["exp"] = time.time() + (-1 if "expired" in modes() else 300)
    if "bearer_access_scope" in form:
        claims["token"] = form["bearer_access_scope"]
    return signed(base64.urlsafe_b64encode(json.dumps(claims).encode()).decode())


def is_accepted(header):
    """The rules that [C] DcpCoreExtension.initialize registers by default."""
    # [C] DspRequestHandlerImpl.createResource; DcpIdentityService.verifyJwtToken
    parts = header.split(".")
    if len(parts) != 3 or header != "Bearer " + signed(parts[1]):
        return False
    claims = json.loads(base64.urlsafe_b64decode(parts[1]))
    fresh = claims["jti"] not in used_ids  # [C] JtiValidationRule.checkRule
    used_ids.add(claims["jti"])
    return (
        fresh
        and claims["aud"] == PROVIDER  # [C] AudienceValidationRule.checkRule
        and time.time() <= claims["exp"]  # [C] ExpirationIssuedAtValidationRule.checkRule
        and "token" in claims  # [C] TokenNotNullRule
    )


class Handler(BaseHTTPRequestHandler):
    """Answers one request."""

    def log_message(self, *_):  # pylint: disable=arguments-differ
        """Keeps standard error quiet."""

    def answer(self, status, value, headers=()):
        """Sends a JSON response and logs the request."""
        with open(FOLDER / "asked", "a", encoding="utf-8") as log:
            log.write(f"{status} {self.command} {self.path}\n")
        body = json.dumps(value).encode()
        self.send_response(status)
        for name, text in (*headers, ("Content-Type", "application/json")):
            self.send_header(name, text)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):  # pylint: disable=invalid-name
        """The version document, which needs no token."""
        if self.path != "/dsp/.well-known/dspace-version":
            return self.answer(404, {})
        version = {"version": "2025-1", "path": "/2025-1", "binding": "HTTPS"}
        return self.answer(200, {"protocolVersions": [version]})

    def do_POST(self):  # pylint: disable=invalid-name
        """A token or a page of the catalogue."""
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path == "/moved":
            return self.answer(307, {}, [("Location", "/token")])
        if self.path == "/token":
            return self.send_token(dict(parse_qsl(body)))
        return self.send_page(json.loads(body))

    def send_token(self, form):
        """[H] SecureTokenServiceApiController.token, with errors as in StsTokenExceptionMapper."""
        if "oauth" in modes():  # RFC 6749, section 2.3.1
            pair = base64.b64decode(self.headers.get("Authorization", "")[len("Basic "):])
            name, _, secret = pair.decode().partition(":")
            form.update(client_id=unquote_plus(name), client_secret=unquote_plus(secret))
            form["bearer_access_scope"] = form.get("scope")
        # [H] StsTokenRequestValidator.validate: all are form fields; a Basic header is not read
        if not {"grant_type", "client_id", "client_secret", "audience"} <= set(form):
            return self.answer(400, {"error": "invalid_request"})
        if (form["client_id"], form["client_secret"]) != (CLIENT, SECRET):
            # The real service does not quote the request. Others might.
            return self.answer(401, {"error": "invalid_client", "error_description": str(form)})
        if "brief" in modes() and (FOLDER / "asked").read_text("utf-8").count("/token") >= 2:
            return self.answer(401, {"error": "invalid_client"})
        return self.answer(
            200, {"access_token": issue(form), "expires_in": 300, "token_type": "Bearer"}
        )

    def link(self, relation, offset):
        """[C] CatalogPaginationResponseDecorator.addLink: standard Base64, not percent-encoded."""
        query = {"@type": f"{EDC}QuerySpec", f"{EDC}offset": offset, f"{EDC}limit": LIMIT}
        token = base64.b64encode(json.dumps(query).encode()).decode()
        url = f"http://{self.headers['Host']}{urlsplit(self.path).path}?continuationToken={token}"
        return "Link", f'<{url}>; rel="{relation}"'

    def send_page(self, message):
        """A page of datasets."""
        if not is_accepted(self.headers.get("Authorization", "")):
            return self.answer(401, {"@type": "CatalogError", "reason": ["Unauthorized"]})
        query = message.get("filter", [{}])[0]
        token = dict(parse_qsl(urlsplit(self.path).query)).get("continuationToken")
        if token:  # [C] ContinuationTokenManagerImpl.applyQueryFromToken
            query = json.loads(base64.b64decode(token, validate=True))
        offset = query.get(f"{EDC}offset", 0)
        if offset and "busy" in modes():  # a gateway's error, after the token was used up
            (FOLDER / "mode").write_text("", encoding="utf-8")
            return self.answer(503, {})
        service = {"@type": "DataService", "endpointURL": "https://provider.example/dsp/2025-1"}
        datasets = [
            {
                "@id": f"asset-{number}",
                "@type": "Dataset",
                "hasPolicy": [{"@id": f"offer-{number}", "@type": "Offer"}],
                "distribution": [{"format": "HttpData-PULL", "accessService": service}],
            }
            for number in range(offset, min(offset + LIMIT, ASSETS))
        ]
        links = []  # [C] CatalogPaginationResponseDecorator.decorate
        if len(datasets) == LIMIT:
            links.append(self.link("next", offset + LIMIT))
        if offset >= LIMIT:
            links.append(self.link("prev", offset - LIMIT))
        page = {
            "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
            "@id": str(uuid.uuid4()),
            "@type": "Catalog",
            "participantId": PROVIDER,
            "dataset": datasets,
        }
        return self.answer(200, page, [] if "offset" in modes() else links)


server = HTTPServer(("127.0.0.1", 0), Handler)
(FOLDER / "port.new").write_text(str(server.server_port), encoding="utf-8")
(FOLDER / "port.new").rename(FOLDER / "port")
server.serve_forever()
