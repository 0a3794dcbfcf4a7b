"""Prints a session, and counts the view: python3 view.py ID"""

import sys

from gramme import Ring, key_path

session, ring = sys.argv[1], Ring()
renewal = {"X-Gramme-Expires-In": "1800"}
increment = {"X-Gramme-Expires-In": "60", "Content-Type": "application/vnd.gramme.increment"}
key = key_path("shop", "sessions", session)
viewed = ring.send("PATCH", key, renewal, params={"returnbody": "true"})
print(viewed.status, viewed.body.decode())
counted = ring.send("PATCH", key_path("shop", "requests", session), increment, "1")
print(counted.status, counted.body.decode())
