// What a lab and the task of an exam both show: the text, whose commands a click copies, and the questions.
/** @import {Content} from '../../web/stage/page/view/elements.js' */
/** @import {Prose, Question} from '../../web/stage/page/view/lab_details.js' */
/** @import {LabNews} from './types.js' */
/** @import {Workbench} from './workbench.js' */
import {inline, prose} from '../../web/stage/page/view/lab_details.js';
import {choiceField, h, showMessage} from './parts.js';

/** @param {Prose[]} text */
export function copyableProse(text) {
  const root = h('div.p-prose', null, prose(text));
  for (const code of root.querySelectorAll('code, pre')) {
    const kind = code.tagName === 'PRE' ? 'button.p-copy.s-output' : 'button.p-copy';
    code.replaceWith(h(kind, {'data-do': 'copy', 'data-with': code.textContent, 'title': 'Copy'}, code.textContent));
  }
  return root;
}

/**
 * @param {Question} question
 * @param {boolean} isFinal
 */
function questionField({number, ask, choices, answer}, isFinal) {
  return h(
    'fieldset.p-choices',
    {'data-key': number, 'disabled': isFinal},
    h('legend', null, h('b', null, `Question ${number}: `), inline(ask)),
    choices.map((choice, index) => choiceField(String(number), index, inline(choice), choice === answer)),
  );
}

/**
 * @param {LabNews} lab
 * @returns {Content[]}
 */
export function taskDetails(lab) {
  return [
    copyableProse(lab.task ?? []),
    ...(lab.questions ?? []).map((question) => questionField(question, lab.sawPlay === true)),
  ];
}

/**
 * Makes the buttons of taskDetails() work.
 * @param {Workbench} bench
 */
export function connectTask(bench) {
  const {place, side, session, terminals} = bench;
  place.actions.copy = (text) => {
    // Unlike navigator.clipboard, this also works on a site without HTTPS.
    const field = Object.assign(document.createElement('textarea'), {value: text, className: 'out-of-sight'});
    side.append(field);
    field.select();
    terminals.status.textContent = document.execCommand('copy') ? 'Copied. Ctrl+V pastes it.' : 'Copying has failed.';
    field.remove();
    terminals.focus();
  };
  side.addEventListener('change', async ({target}) => {
    if (!(target instanceof HTMLInputElement) || target.type !== 'radio' || bench.isLocked) return;
    if (terminals.hasOldEngine) return terminals.run(`kubeloop lab answer ${target.name} ${target.value}`);
    const {problem} = await session.request('answer', {number: target.name, choice: target.value});
    if (problem) showMessage(problem);
  });
}
