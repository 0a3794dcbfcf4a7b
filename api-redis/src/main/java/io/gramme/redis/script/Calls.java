package io.gramme.redis.script;

import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;

/** The commands of one run of a script. They are all that it can reach. */
interface Calls {

  /** Runs a command. An error is a reply. */
  Reply call(Command command);

  /** The size of the key's value, which the next command can read as a whole. */
  long valueBytes();
}
