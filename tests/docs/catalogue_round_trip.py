"""Reads a message catalogue as Weblate does, sets every translation again, and prints the file that it would save."""
import sys

from translate.storage.jsonl10n import I18NextV4File

path, language = sys.argv[1:]
store = I18NextV4File()
store.settargetlanguage(language)
with open(path, "rb") as file:
    store.parse(file.read())
for unit in store.units:
    unit.target = unit.target
sys.stdout.buffer.write(bytes(store))
