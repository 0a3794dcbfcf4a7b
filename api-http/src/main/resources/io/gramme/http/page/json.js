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

/**
 * The fields of a valid object in their order, with the JSON of each value.
 *
 * @param {string} text
 * @returns {Map<string, string>}
 */
export function fields(text) {
  return new Map(members(text).map(([name, , ...value]) => [JSON.parse(name), value.join('')]));
}

/** The JSON of each element of a valid array. @param {string} text */
export function elements(text) {
  return members(text).map((tokens) => tokens.join(''));
}

/** The tokens of each field of an object, or of each element of an array. @param {string} text */
function members(text) {
  const found = [];
  let depth = 0;
  /** @type {string[]} */
  let member = [];
  for (const [token] of text.matchAll(TOKEN)) {
    if (depth === 1 && (token === ',' || nesting(token) < 0)) {
      found.push(member);
      member = [];
    } else if (depth > 0) member.push(token);
    depth += nesting(token);
  }
  return found;
}

/** @param {string} token */
function nesting(token) {
  if (token === '{' || token === '[') return 1;
  return token === '}' || token === ']' ? -1 : 0;
}
