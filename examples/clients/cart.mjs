// Adds an article to a cart with siblings: node cart.mjs HOST:PORT,... CUSTOMER ARTICLE
// A secured ring needs the variables GRAMME_CA (the file ca.pem), GRAMME_USER and GRAMME_SECRET.

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

const [nodes, customer, article] = process.argv.slice(2);
const { GRAMME_CA, GRAMME_USER, GRAMME_SECRET } = process.env;
const ca = GRAMME_CA && readFileSync(GRAMME_CA);
const auth = GRAMME_USER && `${GRAMME_USER}:${GRAMME_SECRET}`;

/** One request. Without a status, the result says whether the node can have received it. */
async function exchange(node, options, body) {
  const all = { ...options, ca, auth, agent: false, signal: AbortSignal.timeout(5000) };
  const request = ca ? https.request(`https://${node}`, all) : http.request(`http://${node}`, all);
  let isSent = false;
  request.on('socket', (socket) => socket.on('connect', () => (isSent = true)));
  request.on('error', () => {}); // It can also fail while the body is read, which then throws.
  try {
    const [response] = await once(request.end(body), 'response');
    return { status: response.statusCode, headers: response.headers, body: await text(response) };
  } catch (error) {
    return { isUnsent: !isSent, headers: {}, body: error.message };
  }
}

/**
 * Tries the nodes in turn, and returns status, headers and body. A write takes effect once.
 * Do not send an increment or a merge patch with it. After an error, the outcome is unknown.
 */
async function send(method, path, own = {}, body = undefined) {
  const nonce = randomBytes(5).toString('hex');
  let attempt = 'first';
  let micros;
  let response;
  for (const pause of [0, 100, 1000, 2000]) {
    await setTimeout(pause);
    for (const node of nodes.split(',')) {
      if (attempt === 'first') micros = Date.now() * 1000;
      const headers = { Accept: 'application/json, */*;q=0.1', ...own };
      if (method !== 'GET') headers['X-Gramme-Write'] = `${micros} ${nonce} ${attempt}`;
      response = await exchange(node, { method, path, headers }, body);
      if (response.status && ![502, 503, 504].includes(response.status)) return response;
      const hasNoEffect = response.isUnsent || response.headers['x-gramme-reason'] === 'not_ready';
      // The node names a time if the key has a later version, or if this clock is wrong.
      const time = attempt !== 'repeat' && response.headers['x-gramme-write-time'];
      if (time) [micros, attempt] = [time, 'corrected'];
      else if (!hasNoEffect) attempt = 'repeat';
    }
  }
  throw new Error(`no node serves the request: ${response.body}`);
}

/** Returns all values of a key, and their context. */
async function read(path) {
  const { status, headers, body } = await send('GET', path);
  const context = headers['x-riak-vclock'];
  if (status === 404) return { values: [], context };
  if (status === 200) return { values: [JSON.parse(body)], context };
  if (status !== 300) throw new Error(`${status} ${body}`);
  const siblings = JSON.parse(body).siblings.filter((each) => !each.deleted);
  return { values: siblings.map((each) => each.value), context };
}

/** Replaces the values that the context covers. */
async function write(path, value, context) {
  const headers = { 'Content-Type': 'application/json' };
  if (context) headers['X-Riak-Vclock'] = context;
  const { status, body } = await send('PUT', path, headers, JSON.stringify(value));
  if (status !== 204) throw new Error(`${status} ${body}`);
}

const key = `/types/siblings/buckets/carts/keys/${encodeURIComponent(customer)}`;
const { values, context } = await read(key);
const cart = [...new Set([...values.flat(), article])].sort();
await write(key, cart, context);
console.log(cart.join(', '));
