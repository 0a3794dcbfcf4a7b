/** Deletes a key, or all of its siblings but one. Neither discards a version that the user has not seen. */
import { Action } from './action.js';
import { open } from './address.js';
import { CHANGED, kept, readOne, write } from './batch.js';
import { html } from './html.js';
import { Failure } from './requests.js';

/** @typedef {import('./editor.js').Props} Props */

/** @param {Props} props @param {object} change */
async function replace({ address, context = '' }, change) {
  if (!(await write(address, context, change))) throw new Failure(CHANGED);
  open(address);
}

/** @param {Props} props */
export function Delete(props) {
  return html`
    <${Action} title="Delete" may=${props.may} needs="delete" question="Delete this key?" run=${() => replace(props, { delete: true })} />`;
}

/** Replaces all siblings by one of them. @param {Props} props */
export function Keep(props) {
  const run = async () => {
    const { siblings } = await readOne(props.address);
    const sibling = siblings.find((each) => !each.deleted && each.vtag === props.tag);
    if (!sibling) throw new Failure(CHANGED);
    await replace(props, kept(sibling));
  };
  return html`
    <${Action} title="Keep this one" may=${props.may} needs="put" run=${run}
               question="Discard the other siblings, with their index entries and metadata?" />`;
}
