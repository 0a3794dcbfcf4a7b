"""Prints a session, and counts the view: python3 view.py ID"""

import sys

from gramme import OutcomeUnknown, Ring, Unavailable, key_path

session, ring = sys.argv[1], Ring()
renewal = {"X-Gramme-Expires-In": "1800"}
increment = {"X-Gramme-Expires-In": "60", "Content-Type": "application/vnd.gramme.increment"}
key = key_path("shop", "sessions", session)
try:
    viewed = Ring(deadline=2).send("PATCH", key, renewal, params={"returnbody": "true"})
except (Unavailable, OutcomeUnknown):
    # A renewal needs a majority. Outside a consistent type, a read does not.
    viewed = ring.send("GET", key)
print(viewed.status, viewed.body.decode())
counted = ring.send("PATCH", key_path("shop", "requests", session), increment, "1")
print(counted.status, counted.body.decode())
