"""Adds an article to a cart with siblings: python3 cart.py HOST:PORT,... CUSTOMER ARTICLE

A secured ring needs the variables GRAMME_CA (the file ca.pem), GRAMME_USER and GRAMME_SECRET.
"""

import json
import secrets
import ssl
import sys
import time
from base64 import b64encode
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from os import environ
from urllib.parse import quote

nodes, customer, article = sys.argv[1:]
common = {"Accept": "application/json, */*;q=0.1"}
if "GRAMME_USER" in environ:
    login = f"{environ['GRAMME_USER']}:{environ['GRAMME_SECRET']}"
    common["Authorization"] = "Basic " + b64encode(login.encode()).decode()


def connection_to(node):
    if "GRAMME_CA" not in environ:
        return HTTPConnection(node, timeout=5)
    trust = ssl.create_default_context(cafile=environ["GRAMME_CA"])
    return HTTPSConnection(node, timeout=5, context=trust)


def send(method, path, headers, body=None):
    """Tries the nodes in turn, and returns status, headers and body. A write takes effect once.

    Do not send an increment or a merge patch with it. After an error, the outcome is unknown.
    """
    nonce, attempt = secrets.token_hex(5), "first"
    for pause in (0, 0.1, 1, 2):
        time.sleep(pause)
        for node in nodes.split(","):
            if attempt == "first":
                micros = time.time_ns() // 1000
            identity = {} if method == "GET" else {"X-Gramme-Write": f"{micros} {nonce} {attempt}"}
            connection, before = connection_to(node), attempt
            try:
                connection.connect()
                attempt = "repeat"  # From here on, this attempt may have an effect.
                connection.request(method, path, body, {**common, **identity, **headers})
                response = connection.getresponse()
                failure = content = response.read()
            except (OSError, HTTPException) as error:
                failure = error
                continue
            finally:
                connection.close()
            if response.status not in (502, 503, 504):
                return response.status, response.headers, content
            if response.headers["X-Gramme-Write-Time"] and before != "repeat":
                # The key has a later version, or this clock is wrong.
                micros, attempt = response.headers["X-Gramme-Write-Time"], "corrected"
            elif response.headers["X-Gramme-Reason"] == "not_ready":
                attempt = before
    raise RuntimeError(f"no node serves the request: {failure}")


def read(path):
    """Returns all values of a key, and their context."""
    status, headers, body = send("GET", path, {})
    context = headers["X-Riak-Vclock"]
    if status == 404:
        return [], context
    if status == 200:
        return [json.loads(body)], context
    if status != 300:
        raise RuntimeError(f"{status} {body}")
    return [each["value"] for each in json.loads(body)["siblings"] if not each["deleted"]], context


def write(path, value, context):
    """Replaces the values that the context covers."""
    headers = {"Content-Type": "application/json"}
    if context:
        headers["X-Riak-Vclock"] = context
    status, _, body = send("PUT", path, headers, json.dumps(value).encode())
    if status != 204:
        raise RuntimeError(f"{status} {body}")


key = f"/types/siblings/buckets/carts/keys/{quote(customer, safe='')}"
carts, context = read(key)
cart = sorted({article}.union(*carts))
write(key, cart, context)
print(", ".join(cart))
