// Adds the article in the argument to a cart: reads its siblings, merges them, and writes the result.
const Riak = require('no-riak');

const client = new Riak.Client({ connectionString: '127.0.0.1:8087' });
const key = { type: 'siblings', bucket: 'carts', key: 'fay' };
client.get(key).then(async (read) => {
  const stored = (read?.content ?? [])
    .filter((each) => !each.deleted)
    .flatMap((each) => `${each.value}`.split(','));
  const cart = [...new Set([...stored, process.argv[2]])].sort().join(',');

  await client.put({
    ...key,
    content: { value: cart, content_type: 'text/plain' },
    vclock: read?.vclock,
  });
  console.log(cart);
  await client.end();
});
