package io.gramme.redis.script;

/** A compiled statement or block. */
interface Statement {

  /** The way in which a statement ends. The values of a return are in the frame. */
  enum Exit {
    NEXT,
    BREAK,
    RETURN
  }

  Exit run(Frame frame);
}
