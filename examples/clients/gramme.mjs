// Requests to a ring, with the HTTP client of Node.js. Copy this file; docs/use/clients.md explains
// it. The settings are the variables GRAMME_NODE, GRAMME_CA, GRAMME_USER and GRAMME_SECRET_FILE.

import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

// In milliseconds of silence: a node then receives a ping, and then no further request.
const PING_AFTER = 500;
const AVOID_AFTER = 1000;
const LATER = ['repeat', 'raised']; // The attempts that follow one which may have an effect.
const TICK = 50;
const NAMED_KEY = /^(\/types\/[^/]+)?\/buckets\/[^/]+\/(keys|datatypes|counters)\/[^/?]/;

const now = () => performance.now();
const describe = ({ status, body }) => `${status} ${body}`.trim();

/** No node has served the request in time. Nothing has changed. */
export class Unavailable extends Error {}

/** The write takes effect at most once, perhaps later. Read the key. */
export class OutcomeUnknown extends Error {}

export function keyPath(...typeBucketKey) {
  const [type, bucket, key] = typeBucketKey.map(encodeURIComponent);
  return `/types/${type}/buckets/${bucket}/keys/${key}`;
}

/** Returns the response, or throws if it has another status. */
export function expect(response, ...statuses) {
  if (!statuses.includes(response.status)) throw new Error(describe(response));
  return response;
}

/** The kept connections to all nodes. A program needs only one. */
export class Ring {
  #nodes;
  #deadline;

  /** Both limits are in milliseconds. After the deadline, a request begins no further attempt. */
  constructor({ variables = process.env, connectTimeout = 2000, deadline = 10_000 } = {}) {
    const { GRAMME_CA: ca, GRAMME_USER: user, GRAMME_SECRET_FILE: secret } = variables;
    const listed = variables.GRAMME_NODE || '127.0.0.1:8098';
    const isTls = listed.includes('https://') || (!listed.includes('http://') && (ca || user));
    if (user && !(isTls && secret)) {
      throw new Error('GRAMME_USER needs https and GRAMME_SECRET_FILE');
    }
    const auth = user && `${user}:${readFileSync(secret, 'utf8').replace(/[\r\n]+$/, '')}`;
    const trust = ca ? { ca: readFileSync(ca) } : {};
    this.#nodes = listed.split(',').map((each) => {
      const url = new URL(`${isTls ? 'https' : 'http'}://${each.split('://').at(-1).trim()}`);
      const agent = new (isTls ? https : http).Agent({ keepAlive: true, ...trust });
      return new Node(url, { agent, auth }, connectTimeout);
    });
    this.#deadline = deadline;
  }

  /** Returns all JSON values of a key, and their context. */
  async read(path) {
    const response = await this.send('GET', path);
    const context = response.headers['x-riak-vclock'];
    if (response.headers['x-gramme-reason'] === 'not_found') return { values: [], context };
    const document = JSON.parse(expect(response, 200, 300).body);
    if (response.status === 200) return { values: [document], context };
    return { values: document.siblings.filter((it) => !it.deleted).map((it) => it.value), context };
  }

  /** Stores JSON in place of the values that the context covers. */
  async write(path, value, context) {
    const headers = { 'Content-Type': 'application/json' };
    if (context) headers['X-Riak-Vclock'] = context;
    expect(await this.send('PUT', path, { headers, body: JSON.stringify(value) }), 204);
  }

  /**
   * Returns status, headers and body of a node that serves the request. A body is text or bytes.
   * A write takes effect at most once. The node rejects a retry that could repeat its effect.
   */
  async send(method, path, { headers: own, body, params: given } = {}) {
    const params = { timeout: 5000, ...given };
    const target = `${path}${path.includes('?') ? '&' : '?'}${new URLSearchParams(params)}`;
    const waiting = Number(params.wait ?? 0);
    const millis = waiting + Number(params.timeout);
    const end = now() + waiting + this.#deadline;
    const isWrite = !['GET', 'HEAD'].includes(method);
    const hasIdentity = isWrite && NAMED_KEY.test(path);
    const nonce = randomBytes(5).toString('hex');
    const [pauses, failures] = [new Map(), new Map()];
    let attempt = 'first';
    let micros;
    while (attempt !== 'repeat' || hasIdentity) {
      const node = await this.#choose(pauses, end);
      if (!node) break;
      if (attempt === 'first') micros = Date.now() * 1000;
      const headers = { Accept: 'application/json, */*;q=0.1', ...own };
      if (hasIdentity) headers['X-Gramme-Write'] = `${micros} ${nonce} ${attempt}`;
      const response = await node.exchange({ method, path: target, headers }, body, millis);
      const { status, headers: got = {} } = response;
      const reason = got['x-gramme-reason'];
      if (reason === 'not_repeated' || (status && ![408, 500, 502, 503, 504].includes(status))) {
        if (got['x-gramme-write-time'] && attempt !== 'raised') {
          // The write is stored, and has lost against one from a faster clock.
          [micros, attempt] = [got['x-gramme-write-time'], 'raised'];
          continue;
        }
        if (!LATER.includes(attempt) || status < 400 || reason === 'not_found') return response;
        throw new OutcomeUnknown(describe(response)); // It is true only of this attempt.
      }
      if (got['x-gramme-write-time'] && attempt === 'first') {
        // The key has a later version, or this clock is wrong.
        [micros, attempt] = [got['x-gramme-write-time'], 'corrected'];
        continue;
      }
      failures.set(node, response.failure ?? describe(response));
      pauses.set(node, now() + 1000 * Math.max(1, Number(got['retry-after']) || 1));
      const isRejected =
        reason === 'not_ready' || (got['retry-after'] && got['x-gramme-consistent']);
      if (isWrite && !response.isUnsent && !isRejected && attempt !== 'raised') attempt = 'repeat';
    }
    const causes = this.#nodes.map((it) => `${it.url.origin}: ${failures.get(it) ?? it.failure}`);
    throw new (LATER.includes(attempt) ? OutcomeUnknown : Unavailable)(causes.join('; '));
  }

  /** Ends the connections. Otherwise the ping of a dead host delays the end of the program. */
  close() {
    for (const node of this.#nodes) node.close();
  }

  /** Waits for any node that has just responded, so a dead one delays nothing. */
  async #choose(pauses, end) {
    while (now() < end) {
      const pings = this.#nodes.map((it) => it.ping()).filter(Boolean);
      const live = this.#nodes.filter((it) => now() - it.responded < AVOID_AFTER);
      const ready = live.filter((it) => (pauses.get(it) ?? 0) <= now());
      if (ready.length) return ready[randomInt(ready.length)];
      await Promise.race([...pings, sleep(TICK)]);
    }
    return undefined;
  }
}

class Node {
  responded = -Infinity;
  failure = 'no response';
  #pinged = -Infinity;
  #ping;
  #options;
  #timeout;

  constructor(url, options, timeout) {
    this.url = url;
    this.#options = options;
    this.#timeout = timeout;
  }

  /** Pings a silent node in the background. Returns the ping that is on its way, if any. */
  ping() {
    if (!this.#ping && now() - Math.max(this.responded, this.#pinged) > PING_AFTER) {
      this.#pinged = now();
      this.#ping = this.exchange({ path: '/ping' }, undefined, 0).then(() => {
        this.#ping = undefined;
      });
    }
    return this.#ping;
  }

  /** Returns a response, or a failure and whether the node cannot have received the request. */
  async exchange(options, body, millis) {
    const isTls = this.url.protocol === 'https:';
    const request = (isTls ? https : http).request(this.url, { ...this.#options, ...options });
    let isUnsent = true;
    request.on('socket', (socket) => {
      if (request.reusedSocket) isUnsent = false;
      else socket.once(isTls ? 'secureConnect' : 'connect', () => (isUnsent = false));
    });
    request.on('error', () => {}); // It can also fail while the body is read, which then throws.
    request.end(body);
    const watch = this.#watch(request, millis);
    try {
      const [got] = await once(request, 'response');
      const response = { status: got.statusCode, headers: got.headers, body: await buffer(got) };
      this.responded = now();
      return response;
    } catch (error) {
      [this.responded, this.failure] = [-Infinity, error.message || error.code];
      return { failure: this.failure, isUnsent };
    } finally {
      clearInterval(watch);
    }
  }

  /** A kept connection does not show that its host has died, but the pings do. */
  #watch(request, millis) {
    const end = now() + millis + this.#timeout;
    let alive = now();
    return setInterval(() => {
      alive = Math.max(alive, this.responded);
      if (now() < Math.min(end, alive + this.#timeout)) this.ping();
      else request.destroy(new Error('no response in time'));
    }, TICK);
  }

  close() {
    this.#options.agent.destroy();
  }
}
