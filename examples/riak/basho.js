// Adds the article in the argument to a cart: reads its siblings, merges them, and writes the result.
const Riak = require('basho-riak-client');
const { promisify } = require('node:util');

new Riak.Client(['127.0.0.1:8087'], async (error, client) => {
  if (error) throw error;
  const key = { bucketType: 'siblings', bucket: 'carts', key: 'fay' };
  const read = await promisify(client.fetchValue).call(client, key);

  const stored = read.values
    .filter((each) => !each.isTombstone)
    .flatMap((each) => `${each.value}`.split(','));
  const cart = [...new Set([...stored, process.argv[2]])].sort().join(',');

  const value = new Riak.Commands.KV.RiakObject().setContentType('text/plain').setValue(cart);
  // A new cart has the vclock null, which the library rejects in a write.
  const vclock = read.vclock ?? undefined;
  await promisify(client.storeValue).call(client, { ...key, value, vclock });
  console.log(cart);
  client.stop();
});
