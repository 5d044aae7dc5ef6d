# The FedRAMP Marketplace, a register: fedramp-products.json in github.com/FedRAMP/marketplace-fedramp-gov-data
def kind: "register";
def recognises: .products | type == "array" and length > 0 and all(.[:1][]; has("csp") and has("cso"));
def records: .[].products[];
def total: .[0].metadata.total_products;

# Providers type these two themselves. A row without either can still be matched by its exact name.
def uei: .uei | strings | ascii_upcase | [scan("[A-Z0-9]+") | select(length == 12) | "uei:\(.)"];
def host: .website | strings | capture("^\\s*(https?://)?(?<host>([a-z0-9-]+\\.)+[a-z]{2,})"; "i").host;

# Only an authorisation attests. A product that loses it is skipped, and so its row ends.
def row:
  if has("public_status") | not then error("it has no public_status")
  elif .public_status != "FedRAMP Authorized"
  then skip("not authorized (\(.public_status | if . == "" or . == null then "no status" else . end))")
  else {
    Holder: (.csp | need("csp")),
    "Company number": (uei // null),
    Website: (host // null),
    Scheme: "FedRAMP \(.impact_level | need("impact_level") | ltrimstr("20x "))",
    Status: "valid",
    Service: (.cso | need("cso")),
    "Valid from": ((.auth_date | strings | .[:10]) // null),
    Scope: ([.deployment_model, .auth_type] | map(strings | select(. != "")) | join(", ")),
    Number: (.id | need("id")),
    URL: "https://marketplace.fedramp.gov/products/\(.id | @uri)"
  } end;
