"""Sells one piece from a stock in a consistent type: python3 stock.py ARTICLE"""

import random
import sys
import time

from gramme import Ring, expect, key_path


def sell(ring, key):
    for attempt in range(20):
        stock = expect(ring.send("GET", key), 200)
        left = int(stock.body) - 1
        if left < 0:
            return "sold out"
        headers = {"Content-Type": "application/json", "If-Match": stock.headers["ETag"]}
        if expect(ring.send("PUT", key, headers, str(left)), 204, 412).status == 204:
            return f"sold, {left} left"
        time.sleep(random.random() * attempt / 50)  # Another sale came first.
    raise RuntimeError("not sold: too many sales compete")


print(sell(Ring(), key_path("names", "stock", sys.argv[1])))
