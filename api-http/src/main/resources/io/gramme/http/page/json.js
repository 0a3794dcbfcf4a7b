/** JSON as text. `JSON.parse` would round large numbers, reorder fields and drop repeated ones. */

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:]+/g;
/** As `TOKEN`, for a text that may be invalid. */
const WORD = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|[{}[\],:]|[^ \t\r\n{}[\],:"]+/g;
const VALUE = 'a value';
const NAME = 'a name in double quotation marks';
const COLON = 'a colon';
const END = 'the end of the text';

/** @param {string} text */
export function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * The first place at which a text is no JSON. Not all errors of `JSON.parse` name one.
 *
 * @param {string} text
 * @returns {{ line: number, column: number, expected: string } | undefined}
 */
export function faultOf(text) {
  /** The brackets that must follow, innermost last. @type {string[]} */
  const closing = [];
  let expected = VALUE;
  let previous = '';
  const afterValue = () => (closing.length ? `a comma or ${closing.at(-1)}` : END);
  /** @param {number} index */
  const faultAt = (index, needed = expected) => {
    const lines = text.slice(0, index).split('\n');
    const column = [...lines[lines.length - 1]].length + 1;
    return { line: lines.length, column, expected: needed };
  };
  for (const { 0: word, index } of text.matchAll(WORD)) {
    const hasValue = closing.length > 0 && expected === afterValue();
    if (word === closing.at(-1) && (hasValue || nesting(previous) > 0)) {
      closing.pop();
      expected = afterValue();
    } else if (expected === VALUE && nesting(word) > 0) {
      closing.push(word === '{' ? '}' : ']');
      expected = word === '{' ? NAME : VALUE;
    } else if (hasValue && word === ',') expected = closing.at(-1) === '}' ? NAME : VALUE;
    else if (expected === COLON && word === ':') expected = VALUE;
    else if (expected === VALUE && isJson(word)) expected = afterValue();
    else if (word[0] !== '"' || (expected !== NAME && expected !== VALUE)) return faultAt(index);
    else if (isJson(word)) expected = COLON;
    else return faultAt(index, 'a string that ends in its line, with valid escapes and no tab');
    previous = word;
  }
  return expected === END ? undefined : faultAt(text.trimEnd().length);
}

/**
 * Valid JSON with one field or element in each line. Only white space changes.
 *
 * @param {string} text
 * @param {number} limit - characters after which the result ends
 */
export function formatted(text, limit) {
  let result = '';
  let depth = 0;
  const line = () => `\n${'  '.repeat(depth)}`;
  for (const [token] of text.matchAll(TOKEN)) {
    if (result.length > limit) break;
    depth += nesting(token);
    if (nesting(token) > 0 || token === ',') result += token + line();
    else if (nesting(token) < 0) result += line() + token;
    else result += token === ':' ? ': ' : token;
  }
  return result;
}

/** Valid JSON without white space between its tokens. @param {string} text */
export function compact(text) {
  // The brackets of an empty object or array are one token.
  return Array.from(text.matchAll(TOKEN), ([token]) => token.replace(/^([{[])\s+/, '$1')).join('');
}

/**
 * The fields of a valid object in their order, with the compact JSON of each value.
 *
 * @param {string} text
 * @returns {Map<string, string>}
 */
export function fields(text) {
  return new Map([...exactFields(text)].map(([name, json]) => [name, compact(json)]));
}

/** The compact JSON of each element of a valid array. @param {string} text */
export function elements(text) {
  return parts(text).map(compact);
}

/** As `fields`, with all white space in and around each value. @param {string} text @returns {Map<string, string>} */
export function exactFields(text) {
  const all = parts(text);
  return new Map(all.flatMap((name, i) => (i % 2 ? [] : [[JSON.parse(name), all[i + 1]]])));
}

/** The exact text of each element of a valid array, or of each name and value of an object. @param {string} text */
export function parts(text) {
  const found = [];
  let [depth, from] = [0, 0];
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    const isEnd = depth === 1 && (token === ',' || token === ':' || nesting(token) < 0);
    if (isEnd) found.push(text.slice(from, index));
    if (isEnd || depth === 0) from = index + 1;
    depth += nesting(token);
  }
  return found;
}

/** @param {string} token */
function nesting(token) {
  if (token === '{' || token === '[') return 1;
  return token === '}' || token === ']' ? -1 : 0;
}
