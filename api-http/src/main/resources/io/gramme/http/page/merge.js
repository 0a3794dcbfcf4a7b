/** What a save keeps of the versions that it replaces: entries, metadata, links and the lifetime. */
import { secondsLeft } from './batch.js';
import { html } from './html.js';

/** @typedef {import('./batch.js').StoredSibling} StoredSibling */

/** Of the texts of one name, the first stays. @param {StoredSibling[]} values */
function metadataOf(values) {
  /** @type {Map<string, [string, string]>} */
  const kept = new Map();
  /** @type {Set<string>} */
  const lost = new Set();
  for (const [name, text] of values.flatMap((each) => Object.entries(each.metadata ?? {}))) {
    const first = kept.get(name.toLowerCase());
    if (!first) kept.set(name.toLowerCase(), [name, text]);
    else if (first[1] !== text) lost.add(`${name}: ${text}`);
  }
  return { kept: Object.fromEntries(kept.values()), lost: [...lost] };
}

/** @param {StoredSibling[]} values */
function indexesOf(values) {
  /** @type {Map<string, string[]>} */
  const indexes = new Map();
  for (const [name, terms] of values.flatMap((each) => Object.entries(each.indexes ?? {})))
    indexes.set(name, [...new Set([...(indexes.get(name) ?? []), ...terms])]);
  return Object.fromEntries(indexes);
}

/** The fields of a write. Without values, the bucket decides the lifetime. @param {StoredSibling[]} values */
export function merged(values) {
  if (!values.length) return {};
  const links = values.flatMap((each) => each.links ?? []);
  const lifetimes = values.map(secondsLeft);
  return {
    metadata: metadataOf(values).kept,
    indexes: indexesOf(values),
    links: [...new Map(links.map((link) => [`${link.url} ${link.tag}`, link])).values()],
    expires_in: lifetimes.includes(0) ? 0 : Math.max(...lifetimes),
    // The node rejects a write with this field, which would lose the entries.
    omits_entries: values.some((each) => each.omits_entries) || undefined,
  };
}

/** Says what a merge keeps and drops. @param {{ values: StoredSibling[] }} props */
export function Merge({ values }) {
  const { lost } = metadataOf(values);
  const end = values.every(secondsLeft) ? 'expires with the last of them' : 'does not expire';
  return html`
    <small>Your text replaces all siblings. It gets their index entries, links and metadata, and ${end}.</small>
    ${lost.map((entry) => html`<small class="lost">A name has one text, so the save drops the metadata “${entry}”.</small>`)}`;
}
