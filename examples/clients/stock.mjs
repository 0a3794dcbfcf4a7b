// Sells one piece from a stock in a consistent type: node stock.mjs ARTICLE

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, keyPath, Ring } from './gramme.mjs';

async function sell(ring, key) {
  for (let attempt = 0; attempt < 20; attempt++) {
    const stock = expect(await ring.send('GET', key), 200);
    const left = JSON.parse(stock.body) - 1;
    if (left < 0) return 'sold out';
    const headers = { 'Content-Type': 'application/json', 'If-Match': stock.headers.etag };
    const sale = await ring.send('PUT', key, { headers, body: `${left}` });
    if (expect(sale, 204, 412).status === 204) return `sold, ${left} left`;
    await sleep(Math.random() * attempt * 20); // Another sale came first.
  }
  throw new Error('not sold: too many sales compete');
}

const ring = new Ring();
console.log(await sell(ring, keyPath('names', 'stock', process.argv[2])));
ring.close();
