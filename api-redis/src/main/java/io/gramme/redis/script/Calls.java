package io.gramme.redis.script;

import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;

/** The commands of one run of a script. They are all that it can reach. */
interface Calls {

  /** Runs a command. An error is a reply. */
  Reply call(Command command);

  /** The bytes of the value that a command would read beside its reply. */
  long workBytes(Command command);
}
