#!/usr/bin/env python3
"""Prints a synthetic thesaurus of EuroVoc's size as Turtle: 7,400 concepts, 24 languages, 710,400
labels. With --xl, the labels are SKOS-XL resources. To measure loading, name the file under
"thesauri" in a node's fedcat.yaml and time "fedcat run --check"."""
import argparse
import random

LANGUAGES = "bg cs da de el en es et fi fr ga hr hu it lt lv mt nl pl pt ro sk sl sv".split()
LETTERS = {"bg": ("бвгдзклмнпрст", "аеиоуя"), "el": ("βγδκλμνπρστφ", "αεηιοά")}
LATIN = ("bcdfghklmnprstvz", "aeiouaeioé")
CONCEPTS = 7400
PROPERTIES = ("prefLabel", "altLabel", "altLabel", "altLabel")
WORDS_PER_LANGUAGE = 15000


def vocabulary(rng, language):
    """Returns random words of two to six syllables."""
    consonants, vowels = LETTERS.get(language, LATIN)
    syllables = [consonant + vowel for consonant in consonants for vowel in vowels]
    return ["".join(rng.choices(syllables, k=rng.randint(2, 6)))
            for _ in range(WORDS_PER_LANGUAGE)]


def main():
    """Prints the thesaurus."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--xl", action="store_true", help="write SKOS-XL labels")
    args = parser.parse_args()
    rng = random.Random(1)
    words = {language: vocabulary(rng, language) for language in LANGUAGES}
    print("@prefix skos: <http://www.w3.org/2004/02/skos/core#> .")
    print("@prefix xl: <http://www.w3.org/2008/05/skos-xl#> .")
    print("@prefix : <http://thesaurus.example/> .")
    for concept in range(CONCEPTS):
        print(f":c{concept} a skos:Concept; skos:broader :c{concept // 8} .")
        for language in LANGUAGES:
            for number, name in enumerate(PROPERTIES):
                text = " ".join(rng.choices(words[language], k=rng.randint(1, 4)))
                label = f":xl_{language}_{concept}_{number}"
                print(f':c{concept} xl:{name} {label} . {label} a xl:Label; '
                      f'xl:literalForm "{text}"@{language} .' if args.xl
                      else f':c{concept} skos:{name} "{text}"@{language} .')


if __name__ == "__main__":
    main()
