// The panel of a lab: the task, the checks, the hints, and the debrief (features/labs/learner/lab_panel.cpp).
/** @import {Content} from './elements.js' */
import {counted} from '../model/words.js';
import {button, h, section} from './elements.js';

/**
 * Markdown, as the elements that features/labs/results/prose.cpp makes of it.
 * @typedef {string | {tag: string, start?: number, children: Prose[]}} Prose
 */

/**
 * @typedef {object} Question
 * @property {number} number
 * @property {string} ask
 * @property {Prose[]} askProse
 * @property {string[]} choices
 * @property {string} answer
 */

/**
 * @typedef {object} LabCheck
 * @property {boolean} holds
 * @property {boolean} [pending] it has not been judged
 * @property {boolean} [isConstraint]
 * @property {string} text
 * @property {string} detail
 */

/**
 * @typedef {object} Lab
 * @property {string} [title]
 * @property {Prose[]} [task]
 * @property {number} [maxPoints]
 * @property {Question[]} [questions]
 * @property {LabCheck[]} [checks]
 * @property {number} [points]
 * @property {boolean} [solved]
 * @property {{title: string, text: Prose[]}[]} [hints] those that are taken
 * @property {number} [nextHintCost]
 * @property {Prose[]} [debrief]
 * @property {string} [problem]
 */

/**
 * Marks the `code` and the **bold** words of one sentence.
 * @param {string} text
 */
export function inline(text) {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*)/).map((piece, place) => {
    if (place % 2 === 0) return piece;
    return piece.startsWith('`') ? h('code', null, piece.slice(1, -1)) : h('b', null, piece.slice(2, -2));
  });
}

/**
 * @param {Prose | Prose[]} nodes
 * @returns {(HTMLElement | string)[]}
 */
export function prose(nodes) {
  return [nodes].flat().map((node) => {
    if (typeof node === 'string') return node;
    const {tag, start, children} = node;
    if (tag === 'pre') return h('pre.s-output', {tabindex: 0}, prose(children));
    return h(tag + '.s-prose', {start}, prose(children));
  });
}

/** @param {Question} question */
function questionDetails({number, askProse, choices, answer}) {
  return section(
    'Question ' + number,
    prose(askProse),
    choices.map((choice, place) =>
      h(
        'p.s-item',
        null,
        String.fromCharCode(97 + place) + ') ',
        inline(choice),
        choice === answer && h('b', null, ' ← your answer'),
      ),
    ),
    !answer && h('p.s-faint', null, 'Answer with ', h('code', null, `kubeloop lab answer ${number} LETTER`)),
  );
}

/** @param {LabCheck} check */
export function checkItem({holds, pending, text, detail}) {
  const judged = holds ? ['done', 'holds', '✓'] : ['failed', 'fails', '✕'];
  const [state, label, mark] = pending ? ['open', 'not graded', '?'] : judged;
  return h(
    'li',
    {'data-state': state},
    h('span.s-tick', {'aria-label': label}, mark),
    h('span', null, inline(text), detail && h('span.s-faint', null, ` (${detail})`)),
  );
}

/**
 * @param {Lab} lab
 * @param {string} replay the address of that page
 * @param {Content} [keeping] how the learner keeps the result
 */
export function labDetails(lab, replay, keeping) {
  const debrief =
    lab.debrief !== undefined &&
    section(
      lab.solved ? 'Solved' : 'Debrief',
      h('p', null, h('a.s-button', {href: replay, target: '_blank', rel: 'noreferrer'}, 'Replay how it came to this')),
      prose(lab.debrief),
      keeping,
    );
  return [
    h('h2', null, lab.title ?? 'The lab'),
    lab.problem && h('p.s-problem', null, lab.problem),
    !lab.solved && prose(lab.task ?? []),
    lab.questions?.map(questionDetails),
    lab.checks &&
      section(
        `Checks: ${lab.points} of ${counted(lab.maxPoints ?? 0, 'point')}`,
        h(
          'ul.s-work.s-checks',
          {'aria-live': 'polite'},
          lab.checks.map(checkItem),
        ),
      ),
    debrief,
    lab.hints?.map(({title, text}, place) => section(`Hint ${place + 1}: ${title}`, prose(text))),
    !lab.solved &&
      lab.nextHintCost !== undefined &&
      h(
        'p',
        null,
        button('hint', (lab.hints?.length ?? 0) + 1, 'Take a hint for ' + counted(lab.nextHintCost, 'point')),
      ),
  ];
}
