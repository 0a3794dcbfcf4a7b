/** A stored text in the form for a field, and back. What the user has not changed keeps its characters. */
import { compact, formatted, isJson } from './json.js';

const MAX_FORMATTED = 64 * 1000; // characters; the field colors no more
const MARK = '\ufeff';

/** @param {string} json */
export function indented(json) {
  const lines = formatted(json, MAX_FORMATTED);
  return lines.length > MAX_FORMATTED ? json : lines;
}

export class Layout {
  /** @param {string} stored @param {boolean} [isDocument] - whether its content type is JSON */
  constructor(stored, isDocument = false) {
    this.mark = stored.startsWith(MARK) ? MARK : '';
    this.body = stored.slice(this.mark.length);
    const json = this.body.trim();
    // Only JSON without any layout gets one, because only that step can be undone exactly.
    const lines = isDocument && isJson(this.body) && compact(json) === json ? indented(json) : json;
    this.isIndented = lines !== json;
    /** What the field shows. A field ends each line with \n. */
    this.text = this.isIndented ? lines : this.body.replace(/\r\n?/g, '\n');
  }

  /** The text to store for that of the field. @param {string} text */
  stored(text) {
    if (!this.isIndented) return this.mark + withLineEnds(text, this.body);
    if (!isJson(text)) return this.mark + text;
    return this.mark + this.body.replace(/\S(.*\S)?/s, () => compact(text));
  }
}

/**
 * Each line that remains has its earlier end, and each other line that of the line in its place.
 *
 * @param {string} text @param {string} before
 */
function withLineEnds(text, before) {
  if (!before.includes('\r')) return text;
  const [lines, old] = [text.split('\n'), before.split(/\r\n?|\n/)];
  const ends = before.match(/\r\n?|\n/g) ?? [];
  const places = placesIn(old, lines);
  let place = -1;
  return lines
    .map((line, i) => {
      place = places[i] ?? place + 1;
      return i === lines.length - 1 ? line : line + (ends[place] ?? ends.at(-1));
    })
    .join('');
}

/** The earlier number of each line that is not new. It takes linear time. @param {string[]} old @param {string[]} lines */
function placesIn(old, lines) {
  /** @type {(number | undefined)[]} */
  const places = lines.map(() => undefined);
  let [from, end, oldEnd] = [0, lines.length, old.length];
  for (; from < Math.min(end, oldEnd) && lines[from] === old[from]; from++) places[from] = from;
  while (from < Math.min(end, oldEnd) && lines[end - 1] === old[oldEnd - 1])
    places[--end] = --oldEnd;
  /** The numbers of the other earlier lines by their text, the first one last. @type {Map<string, number[]>} */
  const moved = new Map();
  for (let i = oldEnd - 1; i >= from; i--) {
    if (end === oldEnd && lines[i] === old[i]) places[i] = i;
    else if (!moved.get(old[i])?.push(i)) moved.set(old[i], [i]);
  }
  for (let i = from; i < end; i++) places[i] ??= moved.get(lines[i])?.pop();
  return places;
}
