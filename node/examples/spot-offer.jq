# A hub's own offer, whose price the demo keeps changing. Arguments: $hub, $name, $provider, $price.
{
  "@context": {"gx": "https://w3id.org/gaia-x/2511#", "schema": "https://schema.org/"},
  "@id": "https://hub-\($hub).example/offers/spot",
  "@type": "gx:VirtualMachineServiceOffering",
  "schema:name": $name,
  "schema:description": "Spare capacity, at a price that follows demand.",
  "gx:providedBy": {"@type": "gx:LegalPerson", "schema:name": $provider},
  "schema:offers": {
    "@type": "schema:Offer",
    "schema:priceSpecification": {"schema:price": $price, "schema:priceCurrency": "EUR", "schema:unitText": "month"}
  }
}
