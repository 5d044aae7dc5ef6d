<table><table-row number-rows-repeated='2'><table-cell><p>Title<s c='2'/></p></table-cell></table-row></table>
