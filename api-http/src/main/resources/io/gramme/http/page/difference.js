/** The operations that turn one value of a map into another. All are JSON as text, so that counters keep their digits. */
import { FIELD } from './datatypes.js';
import { fields } from './json.js';
import { Failure } from './requests.js';

/**
 * @typedef {object} Kind
 * @property {string} needs - its values in words
 * @property {(json: string) => boolean} accepts
 * @property {(after: string, before?: string) => string} operation - empty if nothing changes
 */

/** @type {Record<string, Kind>} */
const KINDS = {
  counter: {
    needs: 'a whole number',
    accepts: (json) => /^-?\d+$/.test(json),
    operation: (after, before = '0') => String(BigInt(after) - BigInt(before)),
  },
  register: {
    needs: 'a text in quotation marks',
    accepts: (json) => json.startsWith('"'),
    operation: (after) => JSON.stringify(exact(JSON.parse(after))),
  },
  flag: {
    needs: 'true or false',
    accepts: (json) => json === 'true' || json === 'false',
    operation: (after) => (after === 'true' ? '"enable"' : '"disable"'),
  },
  set: {
    needs: 'a list of texts',
    accepts: (json) =>
      json.startsWith('[') && [...JSON.parse(json)].every((each) => typeof each === 'string'),
    operation: setOperation,
  },
  map: { needs: 'an object', accepts: (json) => json.startsWith('{'), operation: mapOperation },
};

/**
 * Empty if nothing changes. Throws a `Failure`.
 *
 * @param {string} after @param {string} [before] - absent for a new map
 */
export function mapOperation(after, before) {
  const [next, old] = [fields(after), fields(before ?? '{}')];
  const updates = [...next].flatMap(([name, json]) => {
    const operation = json !== old.get(name) && kindOf(name, json).operation(json, old.get(name));
    return operation ? [`${JSON.stringify(exact(name))}:${operation}`] : [];
  });
  const removed = without(old.keys(), next.keys());
  if (before && !updates.length && !removed.length) return '';
  return `{"update":{${updates.join(',')}},"remove":${JSON.stringify(removed)}}`;
}

/** @param {string} after @param {string} [before] */
function setOperation(after, before) {
  const [next, old] = [JSON.parse(after), JSON.parse(before ?? '[]')];
  const [added, removed] = [without(next, old), without(old, next)];
  if (before && !added.length && !removed.length) return '';
  return JSON.stringify({ add_all: added, remove_all: removed });
}

/** @param {string} name @param {string} json */
function kindOf(name, json) {
  const suffix = FIELD.exec(name)?.[2] ?? '';
  if (!Object.hasOwn(KINDS, suffix))
    throw new Failure(`The name “${name}” must end with _counter, _register, _flag, _set or _map.`);
  const kind = KINDS[suffix];
  if (!kind.accepts(json)) throw new Failure(`The field “${name}” needs ${kind.needs}.`);
  return kind;
}

/** @param {Iterable<string>} texts @param {Iterable<string>} others */
function without(texts, others) {
  const excluded = new Set(others);
  return [...texts].filter((text) => !excluded.has(text)).map(exact);
}

/** JSON shows a byte that is no UTF-8 as U+FFFD and two digits, which would name other bytes. @param {string} text */
function exact(text) {
  if (/\ufffd[\da-f]{2}/i.test(text))
    throw new Failure(`“${text}” has bytes that are no text, so the console cannot change it.`);
  return text;
}
