<w><row><c t='inlineStr'><t>Title</t></c></row><row><c r='A2'><f>1</f><v>1</v></c></row><mergeCell ref='A2:A3'/></w>
