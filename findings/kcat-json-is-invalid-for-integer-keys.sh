#!/usr/bin/env bash
# kcat 1.7.1: with -J, a record whose key is a 32-bit integer can come out as invalid JSON.
#
# kcat escapes the bytes below 0x20, but copies those above 0x7f as they are, and exits with 0. So the output is valid
# for the keys 0 to 127, and not for 200. A strict parser rejects it. A lenient one reads 200 and 201 as the same key,
# which makes a count per key wrong.
#
# Output seen: "key 100: valid JSON", "key 200: not UTF-8", "key 201: not UTF-8", "3 keys written, 2 read leniently".
#
# Needs micromamba and Python 3.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --quiet --yes --prefix "$folder/env" --channel conda-forge kafkacat=1.7.1 >/dev/null

# A producer that waits for input keeps librdkafka's mock broker running.
mkfifo input
env/bin/kcat -P -b unused -t idle -X test.mock.num.brokers=1 -d mock <input 2>mock.log &
exec 3>input
for _ in {1..50}; do
  broker=$(grep -oE -m1 '127\.0\.0\.1:[0-9]+' mock.log | head -n 1) && break
  sleep 0.2
done

printf '\0\0\0\x64:a\n\0\0\0\xc8:b\n\0\0\0\xc9:c\n' | env/bin/kcat -P -b "$broker" -t orders -p 0 -K:
env/bin/kcat -C -b "$broker" -t orders -p 0 -e -q -J >records.json

python3 - <<'PYTHON'
import json

lines = open("records.json", "rb").read().splitlines()
results = []
for key, line in zip([100, 200, 201], lines):
    try:
        json.loads(line)
        results.append("valid JSON")
    except UnicodeDecodeError:
        results.append("not UTF-8")
    print(f"key {key}: {results[-1]}")
distinct = {json.loads(line.decode(errors="replace"))["key"] for line in lines}
print(f"{len(lines)} keys written, {len(distinct)} read leniently")
assert results == ["valid JSON", "not UTF-8", "not UTF-8"] and len(distinct) == 2
PYTHON
