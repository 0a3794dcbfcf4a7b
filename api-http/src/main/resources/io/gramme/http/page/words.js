/** Numbers as text. */

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
/** The units of a lifetime, longest first. @type {Record<string, number>} */
export const SECONDS = { day: 86400, hour: 3600, minute: 60, second: 1 };

/** @param {number} number */
export function bytes(number) {
  const power = number < 1 ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log10(number) / 3));
  return `${short(number / 1000 ** power)} ${UNITS[power]}`;
}

/** @param {number} micros - 0 if there was no request */
export function latency(micros) {
  if (!micros) return '–';
  return micros < 1e6 ? `${short(micros / 1000)} ms` : `${short(micros / 1e6)} s`;
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 90) return `${Math.round(seconds)} s`;
  if (seconds < 5400) return `${Math.round(seconds / 60)} min`;
  if (seconds < 129600) return `${Math.round(seconds / 3600)} h`;
  return `${Math.round(seconds / 86400)} days`;
}

/** A setting must not be rounded. @param {number} seconds */
export function exactDuration(seconds) {
  const unit = Object.keys(SECONDS).find((each) => seconds % SECONDS[each] === 0) ?? 'second';
  return count(seconds / SECONDS[unit], unit);
}

/** @param {number} number @param {string} noun */
export function count(number, noun) {
  return `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;
}

/**
 * One decimal below ten, none from ten on.
 *
 * @param {number} number
 */
export function short(number) {
  return number < 9.95
    ? String(Math.round(number * 10) / 10)
    : Math.round(number).toLocaleString('en');
}

/**
 * The beginning of a text. It copies the characters, because a slice would keep the whole response in memory.
 *
 * @param {string} text @param {number} limit - characters
 */
export function shortened(text, limit) {
  const characters = [...text.slice(0, 2 * limit + 1)];
  if (characters.length > limit) characters.splice(limit, characters.length, '…');
  return characters.join('');
}
