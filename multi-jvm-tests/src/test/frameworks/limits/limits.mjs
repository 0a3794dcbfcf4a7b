/** Runs one limiter or lock at several ports at once: node limits.mjs LIBRARY PORT... */
import assert from 'node:assert/strict';
import { promisify } from 'node:util';
import AsyncLimiter from 'async-ratelimiter';
import Redis from 'ioredis';
import { RateLimiterRedis, RateLimiterRes } from 'rate-limiter-flexible';
import Limiter from 'ratelimiter';
import { Semaphore } from 'redis-semaphore';
import Redlock from 'redlock';

const [id, ...ports] = process.argv.slice(2);
const clients = ports.map((port) => new Redis(Number(port), '127.0.0.1'));
const ATTEMPTS = 30;
const max = 10;
const duration = 600_000;

/** The number of concurrent attempts that return true. */
async function admitted(attempt) {
  const all = Array.from({ length: ATTEMPTS }, (_, i) => attempt(clients[i % clients.length]));
  return (await Promise.all(all)).filter(Boolean).length;
}

const libraries = {
  async 'rate-limiter-flexible'() {
    const attempt = (storeClient) =>
      new RateLimiterRedis({ storeClient, points: max, duration: 600 })
        .consume(id)
        .catch((refusal) => assert(refusal instanceof RateLimiterRes, refusal));
    assert.equal(await admitted(attempt), max);
  },

  async ratelimiter() {
    const get = promisify((db, done) => new Limiter({ id, db, max, duration }).get(done));
    assert.equal(await admitted(async (db) => (await get(db)).remaining > 0), max);
  },

  async 'async-ratelimiter'() {
    const get = (db) => new AsyncLimiter({ id, db, max, duration }).get();
    assert.equal(await admitted(async (db) => (await get(db)).remaining > 0), max);
  },

  async 'redis-semaphore'() {
    const held = [];
    const attempt = async (db) => {
      const permit = new Semaphore(db, id, max, { lockTimeout: duration, acquireAttemptsLimit: 1 });
      return (await permit.tryAcquire()) && held.push(permit);
    };
    assert.equal(await admitted(attempt), max);
    await held.pop().release();
    assert.equal(await admitted(attempt), 1);
    await Promise.all(held.map((permit) => permit.release()));
  },

  /** The release follows the write in one pipeline. */
  async redlock() {
    await admitted(async (db) => {
      const lock = await new Redlock([db], { retryCount: 600 }).lock(`${id}:lock`, duration);
      const count = Number(await db.get(id));
      await Promise.all([db.set(id, count + 1), lock.unlock()]);
    });
    assert.equal(Number(await clients[0].get(id)), ATTEMPTS);
  },
};

await libraries[id]();
await Promise.all(clients.map((client) => client.quit()));
