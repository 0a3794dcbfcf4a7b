"""Prints a session, and counts the view: python3 view.py ID HOST:PORT..."""

import sys
import time
from http.client import HTTPConnection, HTTPException

session, *nodes = sys.argv[1:]


def send(method, path, headers, body=None, idempotent=False):
    """Returns status and body. Raises an error if the outcome is unknown, or if no node serves."""
    for pause in (0, 1, 2):
        time.sleep(pause)
        for node in nodes:
            connection, is_unknown = HTTPConnection(node, timeout=15), False
            try:
                connection.connect()
                is_unknown = True
                connection.request(method, path, body, headers)
                response = connection.getresponse()
                if response.status not in (502, 503, 504):
                    return response.status, response.read().decode()
                is_unknown = response.status != 503 or not response.getheader("Retry-After")
            except (OSError, HTTPException):
                pass
            finally:
                connection.close()
            if is_unknown and not idempotent:
                raise RuntimeError("the outcome is unknown")
    raise RuntimeError("no node serves the request")


shop = "/types/shop/buckets"
renewal = {"X-Gramme-Expires-In": "1800"}
increment = {"X-Gramme-Expires-In": "60", "Content-Type": "application/vnd.gramme.increment"}
print(*send("PATCH", f"{shop}/sessions/keys/{session}?returnbody=true", renewal, idempotent=True))
print(*send("PATCH", f"{shop}/requests/keys/{session}", increment, "1"))
