/**
 * The command that prints the change feed of a bucket as JSON Lines.
 *
 * <p>Main types: {@link io.gramme.cli.feed.FeedCommand}, {@code FeedRun} (one call), {@code
 * CursorFile}. The rule of the package: the stored cursor is never ahead of the output.
 */
package io.gramme.cli.feed;
