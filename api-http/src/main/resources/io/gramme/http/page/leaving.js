/** What the user would lose with the current view: typed texts, and the results of changes. */

const QUESTION = 'Your text is not saved. Discard it?';

/** The editors whose text is not saved. @type {Set<object>} */
export const drafts = new Set();
let changes = 0;

/**
 * Keeps the view while a change is in progress. Ending its request would not undo it, and only hide its result.
 *
 * @template T
 * @param {Promise<T>} change
 */
export function changing(change) {
  changes++;
  return change.finally(() => changes--);
}

/** Asks the user, if an editor has a text that is not saved. @param {object} editor */
export function mayClose(editor) {
  return !drafts.has(editor) || confirm(QUESTION);
}

/** Whether another view may replace this one. It asks only once for a text. */
export function mayLeave() {
  if (changes > 0 || (drafts.size > 0 && !confirm(QUESTION))) return false;
  drafts.clear();
  return true;
}

addEventListener('beforeunload', (event) => {
  if (changes > 0 || drafts.size > 0) event.preventDefault();
});
