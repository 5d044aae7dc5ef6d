# shellcheck shell=bash
# Offers for benchmarks that run a node from the shell.

write_offers() { # FIRST LAST REVISION [WORDS]: one a line; with 80 words of some 800 bytes
    awk -v at="$1" -v last="$2" -v revision="$3" -v words="${4:-80}" 'BEGIN {
        srand(at + revision)
        split("st gr pla cor ven tal mer sol bir dun fer hal kom lus nor pin rud sar tev wil", heads)
        split("a e i o u ar er in on us", middles)
        split("age ort ium ance uble ider atic orum elle usk", tails)
        for (i in heads) for (k in middles) for (m in tails) word[++n] = heads[i] middles[k] tails[m]
        for (; at <= last; at++) {
            text = "room " at " revision " revision
            for (i = 0; i < words; i++) text = text " " word[1 + int(n * rand() ^ 3)]
            printf "{\"id\":\"urn:offer:%d\",\"type\":\"ServiceOffering\",\"name\":\"Storage %d\",\"description\":\"%s\"}\n",
                at, at, text
        }
    }'
}
