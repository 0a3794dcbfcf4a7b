// Adds an article to a cart with siblings: node cart.mjs HOST:PORT CUSTOMER ARTICLE

/** Returns all values of a key, and their context. */
async function read(url) {
  const response = await fetch(url, { headers: { Accept: 'application/json' } });
  const context = response.headers.get('X-Riak-Vclock');
  const body = await response.text();
  if (response.status === 404) return { values: [], context };
  if (response.status === 200) return { values: [JSON.parse(body)], context };
  if (response.status !== 300) throw new Error(`${response.status} ${body}`);
  const siblings = JSON.parse(body).siblings.filter((each) => !each.deleted);
  return { values: siblings.map((each) => each.value), context };
}

/** Replaces the values that the context covers. */
async function write(url, value, context) {
  const headers = { 'Content-Type': 'application/json' };
  if (context) headers['X-Riak-Vclock'] = context;
  const response = await fetch(url, { method: 'PUT', headers, body: JSON.stringify(value) });
  if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
}

const [node, customer, article] = process.argv.slice(2);
const url = `http://${node}/types/siblings/buckets/carts/keys/${encodeURIComponent(customer)}`;
const { values, context } = await read(url);
const cart = [...new Set([...values.flat(), article])].sort();
await write(url, cart, context);
console.log(cart.join(', '));
