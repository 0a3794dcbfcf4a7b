// Runs the tests that the package no-riak contains: node no-riak-suite.js HOST:PORT...
// The other files of that package test search and MapReduce, or need other hosts or Riak's commands.
const Mocha = require('mocha');
const Riak = require('no-riak');

const FILES = ['kv', 'buckets', '2i', 'other', 'crdt/counter', 'crdt/set', 'crdt/map'];
const OTHER_HOST = 'unreachable host';

// The tests create their clients without an address. Each client uses all given nodes in turn.
const connectionString = process.argv.slice(2).join(',');
Riak.Client = class extends Riak.Client {
  constructor(options) {
    super({ ...options, connectionString });
  }
};

require('no-riak/test/globals');
const mocha = new Mocha({ timeout: 30_000, useColors: false }).grep(OTHER_HOST).invert();
for (const file of FILES) mocha.addFile(require.resolve(`no-riak/test/${file}`));
mocha.run((failures) => process.exit(failures === 0 ? 0 : 1));
