/** Charts of the last minutes: requests, errors and latency. Each line has its name and its current value. */
import { html } from './html.js';
import { duration, latency, short } from './words.js';

/** @typedef {{ name: string, kind: string, values: number[] }} Line - `kind` is its class in the style sheet */

/** @param {{ history: History }} props */
export function Charts({ history }) {
  /** @param {number} perSecond */
  const rate = (perSecond) => `${short(perSecond)}/s`;
  /** @param {number[]} reads @param {number[]} writes */
  const both = (reads, writes) => [
    { name: 'reads', kind: 'solid', values: reads },
    { name: 'writes', kind: 'dashed', values: writes },
  ];
  const errors = [{ name: '5xx', kind: 'errors', values: history.errors_per_second }];
  const time = { steps: history.reads_per_second.length - 1, seconds: history.step_seconds };
  return html`
    <section class="charts" aria-label="Requests of the last minutes">
      <${Chart} title="Requests" show=${rate} floor=${2} ...${time}
                lines=${both(history.reads_per_second, history.writes_per_second)} />
      <${Chart} title="Errors" show=${rate} floor=${2} ...${time} lines=${errors} />
      <${Chart} title="p99 latency" show=${latency} floor=${2000} ...${time}
                lines=${both(history.read_p99_micros, history.write_p99_micros)} />
    </section>`;
}

/**
 * @param {object} props
 * @param {string} props.title
 * @param {(value: number) => string} props.show
 * @param {number} props.floor - the lowest end of the vertical axis
 * @param {number} props.steps - the length of the horizontal axis
 * @param {number} props.seconds - the length of a step
 * @param {Line[]} props.lines
 */
function Chart({ title, show, floor, steps, seconds, lines }) {
  const top = roundedUp(Math.max(floor, ...lines.flatMap(({ values }) => values)));
  return html`
    <figure>
      <figcaption>
        ${title}
        ${lines.map(
          ({ name, kind, values }) => html`
          <span class="key">
            <svg class=${kind} viewBox="0 0 16 4" aria-hidden="true"><path d="M0 2H16"/></svg>
            ${name} <b>${show(values.at(-1) ?? 0)}</b>
          </span>`,
        )}
      </figcaption>
      <div class="axes">
        <small class="values"><span>${show(top)}</span><span>${show(top / 2)}</span><span>0</span></small>
        <svg class="plot" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          <path class="grid" d="M0 0H100M0 50H100M0 100H100M0 0V100"/>
          ${lines.map(({ kind, values }) => html`<path class=${kind} d=${path(values, steps, top)}/>`)}
        </svg>
        <small class="times"><span>${duration(steps * seconds)} ago</span><span>now</span></small>
      </div>
    </figure>`;
}

/**
 * The next number whose half is round too: 2, 4, 6, 8, 10, 20, 40 and so on.
 *
 * @param {number} number - at least 1
 */
function roundedUp(number) {
  const unit = 2 * 10 ** Math.floor(Math.log10(number));
  return Math.ceil(number / unit) * unit;
}

/**
 * A line that ends now, at the right.
 *
 * @param {number[]} values @param {number} steps @param {number} top
 */
function path(values, steps, top) {
  const points = values.map((value, i) => {
    const x = 100 - (100 * (values.length - 1 - i)) / steps;
    return `${x.toFixed(1)} ${(100 - (100 * value) / top).toFixed(1)}`;
  });
  return points.length ? `M${points.join('L')}` : '';
}
