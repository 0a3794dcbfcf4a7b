"""Adds an article to a cart with siblings: python3 cart.py HOST:PORT CUSTOMER ARTICLE"""

import json
import sys
from urllib.error import HTTPError
from urllib.parse import quote
from urllib.request import Request, urlopen


def read(url):
    """Returns all values of a key, and their context."""
    try:
        response = urlopen(Request(url, headers={"Accept": "application/json"}), timeout=10)
    except HTTPError as error:  # urllib raises it for 300 and 404 too
        if error.code not in (300, 404):
            raise
        response = error
    with response:
        context = response.headers["X-Riak-Vclock"]
        if response.code == 404:
            return [], context
        body = json.load(response)
        if response.code == 200:
            return [body], context
        return [each["value"] for each in body["siblings"] if not each["deleted"]], context


def write(url, value, context):
    """Replaces the values that the context covers."""
    headers = {"Content-Type": "application/json"}
    if context:
        headers["X-Riak-Vclock"] = context
    urlopen(Request(url, json.dumps(value).encode(), headers, method="PUT"), timeout=10).close()


node, customer, article = sys.argv[1:]
url = f"http://{node}/types/siblings/buckets/carts/keys/{quote(customer, safe='')}"
carts, context = read(url)
cart = sorted({article}.union(*carts))
write(url, cart, context)
print(", ".join(cart))
