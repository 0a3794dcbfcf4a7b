"""Adds an article to a cart with siblings: python3 cart.py CUSTOMER ARTICLE"""

import sys

from gramme import Ring, key_path

if len(sys.argv) != 3:
    sys.exit("Usage: GRAMME_NODE=HOST:PORT,... python3 cart.py CUSTOMER ARTICLE")
customer, article = sys.argv[1:]
ring = Ring()
key = key_path("siblings", "carts", customer)
carts, context = ring.read(key)
cart = sorted({article}.union(*carts))
ring.write(key, cart, context)
print(", ".join(cart))
