// Adds an article to a cart with siblings: node cart.mjs CUSTOMER ARTICLE

import { keyPath, Ring } from './gramme.mjs';

if (process.argv.length !== 4) {
  console.error('Usage: GRAMME_NODE=HOST:PORT,... node cart.mjs CUSTOMER ARTICLE');
  process.exit(1);
}
const [customer, article] = process.argv.slice(2);
const ring = new Ring();
const key = keyPath('siblings', 'carts', customer);
const { values, context } = await ring.read(key);
const cart = [...new Set([...values.flat(), article])].sort();
await ring.write(key, cart, context);
console.log(cart.join(', '));
ring.close();
