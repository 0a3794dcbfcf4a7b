/** JSON as text. `JSON.parse` would round large numbers, reorder fields and drop repeated ones. */

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:]+/g;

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
