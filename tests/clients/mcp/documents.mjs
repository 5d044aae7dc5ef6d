// Prints the datasets of test_mcp.sh, one to a line.
const range = (count) => [...Array(count).keys()];
const dataset = (name, format, files, more) => ({
  "@context": { dcat: "http://www.w3.org/ns/dcat#", dct: "http://purl.org/dc/terms/" },
  "@id": `https://town.example/${name}`,
  "@type": "dcat:Dataset",
  "dct:title": `Trees of ${name}`,
  "dct:description": "Street trees with their species.",
  "dct:license": { "@id": "https://creativecommons.org/licenses/by/4.0/" },
  "dcat:distribution": range(files).map((n) => ({
    "@type": "dcat:Distribution",
    "dct:format": format,
    "dcat:downloadURL": { "@id": `https://town.example/${name}/${n}.${format}` },
  })),
  ...more,
});

const documents = range(12).map((n) =>
  dataset(`district${n}`, n < 8 ? "csv" : "json", 1, { "dct:modified": `${2010 + n}-05-01` }));
documents.push(dataset("large", "pdf", 45, {
  "dct:title": [{ "@value": "Bridges", "@language": "en" }, { "@value": "Brücken", "@language": "de" }],
  "dct:description": [{ "@value": "Spans. ", "@language": "en" },
    { "@value": `x${"ü".repeat(9).concat(" ").repeat(1500)}`, "@language": "de" }],
  "dcat:keyword": range(40).map((n) => `span${n}`),
}));
for (const document of documents) console.log(JSON.stringify(document));
