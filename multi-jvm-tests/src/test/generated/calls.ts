// The calls of GeneratedClientsTest. The arguments are a URL, a bucket and the values.

import { BucketsApi, Configuration, FeedsApi, IndexesApi, KeysApi } from './index';

declare const process: { argv: string[] };

const [basePath, bucket, values] = process.argv.slice(2);
const configuration = new Configuration({ basePath });
const keys = new KeysApi(configuration);
const buckets = new BucketsApi(configuration);
const indexes = new IndexesApi(configuration);
const feeds = new FeedsApi(configuration);

function expect(expected: unknown, actual: unknown) {
  const [wanted, found] = [JSON.stringify(expected), JSON.stringify(actual)];
  if (wanted !== found) throw new Error(`${found} instead of ${wanted}`);
}

async function main() {
  await buckets.createType({ type: bucket, properties: { props: { datatype: 'map' } } });
  await buckets.setProperties({ bucket, properties: { props: { gramme_changes: true } } });
  expect(true, (await buckets.listTypes()).types.includes(bucket));
  expect(true, (await buckets.getProperties({ bucket })).props.gramme_changes);
  const index = { bucket, index: 'city_bin' };
  await indexes.declareIndex({ ...index, declaration: { field: '/city' } });
  while (!(await indexes.getIndex(index)).built) await new Promise((end) => setTimeout(end, 100));
  let { cursor } = await feeds.getChanges({ bucket });

  for (const [key, body] of Object.entries(JSON.parse(values))) {
    await keys.putValue({ bucket, key, body });
    expect(body, await keys.getValue({ bucket, key }));
  }

  for (const type of ['default', 'strict']) {
    await keys.putValueOfType({ type, bucket, key: 'renewed', body: [1], xGrammeExpiresIn: 100 });
    await keys.renewValueOfType({ type, bucket, key: 'renewed', xGrammeExpiresIn: 5000 });
  }
  const patched = { type: 'strict', bucket, key: 'patched' };
  await keys.putValueOfType({ ...patched, body: { a: 1, b: 2 } });
  await keys.patchValueOfType({ ...patched, requestBody: { b: null, c: 3 } });

  const write = [
    { key: 'batched', value: { n: null } },
    { key: 'deleted', _delete: true },
  ];
  await keys.batch({ bucket, batch: { write } });
  const read = await keys.batch({ bucket, batch: { get: ['batched'] } });
  expect({ n: null }, read.results[0].siblings?.[0].value);

  const requestBody = { update: { tea_counter: 2 } };
  await keys.updateDataType({ type: bucket, bucket, key: 'cart', requestBody });
  const carts = await keys.batchOfType({ type: bucket, bucket, batch: { get: ['cart'] } });
  expect({ tea_counter: 2 }, carts.results[0].value);
  await keys.addToCounter({ bucket: 'counters', key: bucket, body: '-3' });
  expect('-3', await keys.getCounter({ bucket: 'counters', key: bucket }));

  expect(1, (await indexes.queryTerm({ ...index, term: 'Oslo', count: true })).count);
  const range = await indexes.queryRange({ ...index, from: 'A', to: 'Z', values: true });
  expect('Oslo', range.results?.[0].term);

  const seen = new Set<string>();
  while (!seen.has('batched false') || !seen.has('deleted true')) {
    const page = await feeds.getChanges({ bucket, cursor, wait: 1000 });
    for (const change of page.changes) seen.add(`${change.key} ${change.deleted}`);
    cursor = page.cursor;
  }
}

main();
