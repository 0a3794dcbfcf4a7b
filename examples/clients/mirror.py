"""A consumer of a change feed: see docs/use/change-feed.md#a-copy-in-sqlite."""

import argparse
import json
import sqlite3
import sys
from base64 import b64decode

from gramme import Ring, Unavailable, expect

parser = argparse.ArgumentParser(description="Keeps a copy of the bucket 'orders' in SQLite.")
parser.add_argument("--once", action="store_true", help="end when no further change can be read")
parser.add_argument("database")
options = parser.parse_args()
ring = Ring()


def get(path, expected=(), **params):
    """Returns the body, or None for an expected status. Without --once, it outlasts any outage."""
    while True:
        try:
            response = ring.send("GET", f"/buckets/orders/{path}", params=params)
            return None if response.status in expected else expect(response, 200).body
        except Unavailable as error:
            if options.once:
                raise
            print(error, file=sys.stderr)


def parse(text):
    """Numbers stay strings, so that they can have any length."""
    return json.loads(text, parse_int=str, parse_float=str)


def column(field):
    """SQLite rejects half of a surrogate pair, which JSON allows."""
    return None if field is None else str(field).encode(errors="backslashreplace").decode()


def store(key, order):
    """Replaces the row of a key. An order is parsed, or bytes, or None for a deleted key."""
    db.execute("DELETE FROM orders WHERE key = ?", (key,))
    if order is None:
        return
    try:
        fields = parse(order) if isinstance(order, bytes) else order
        row = [column(fields.get(name)) for name in ("customer", "country", "quantity", "price")]
    except (ValueError, AttributeError, RecursionError):
        print(f"{key} is not a readable order: its columns stay empty.", file=sys.stderr)
        row = [None] * 4
    db.execute("INSERT INTO orders VALUES (?, ?, ?, ?, ?)", [key] + row)


def order_of(change):
    """The bucket keeps the last write, so a key has at most one sibling."""
    if change["deleted"]:
        return None
    value, encoding = (change["siblings"][0][name] for name in ("value", "value_encoding"))
    if encoding == "json":
        return value if isinstance(value, dict) else b""
    return value.encode() if encoding == "text" else b64decode(value)


def begin():
    """Copies all keys. Returns a cursor from before the list, so that no write is missed."""
    cursor = json.loads(get("changes"))["cursor"]
    db.execute("DELETE FROM orders")
    query = {"r": "quorum", "encoded": "true", "max_results": 1000}
    while True:
        page = json.loads(get("index/$bucket/_", **query))
        for key in page["keys"]:
            store(key, get(f"keys/{key}", expected=[404], pr="quorum"))
        if "continuation" not in page:
            return cursor
        query["continuation"] = page["continuation"]


def follow(cursor):
    """Applies one page. Returns the next cursor, and whether it has the last change for now."""
    wait = 0 if options.once else 10000
    body = get("changes", expected=[410], cursor=cursor, encoded="true", max=1000, wait=wait)
    if body is None:
        print("Changes may be missing: copying all orders again.", file=sys.stderr)
        return begin(), False
    page = parse(body)
    for change in page["changes"]:
        store(change["key"], order_of(change))
    return page["cursor"], page["complete"] or not page["changes"]


db = sqlite3.connect(options.database)
db.executescript("""
    PRAGMA journal_mode = WAL;
    CREATE TABLE IF NOT EXISTS orders (
        key TEXT PRIMARY KEY, customer TEXT, country TEXT, quantity INTEGER, price REAL);
    CREATE TABLE IF NOT EXISTS feed (id INTEGER PRIMARY KEY, cursor TEXT);
""")
is_current = False
while not (options.once and is_current):
    with db:  # One transaction has the rows and their cursor.
        stored = db.execute("SELECT cursor FROM feed").fetchone()
        cursor, is_current = follow(stored[0]) if stored else (begin(), False)
        db.execute("REPLACE INTO feed VALUES (1, ?)", (cursor,))
print(db.execute("SELECT count(*) FROM orders").fetchone()[0], "orders")
