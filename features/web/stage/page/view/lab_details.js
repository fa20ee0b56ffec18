// The panel of a lab: the task, the checks, the hints, and at the end the debrief (features/labs/learner/lab_panel.cpp).
/** @import {Content} from './elements.js' */
import {counted} from '../model/words.js';
import {button, h, section} from './elements.js';

/**
 * @typedef {object} Question
 * @property {number} number
 * @property {string} ask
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
 * @property {string} [task]
 * @property {number} [maxPoints]
 * @property {Question[]} [questions]
 * @property {LabCheck[]} [checks]
 * @property {number} [points]
 * @property {boolean} [solved]
 * @property {Record<'title' | 'text', string>[]} [hints] those that are taken
 * @property {number} [nextHintCost]
 * @property {string} [debrief]
 * @property {string} [problem]
 */

/** @param {string} text */
export function inline(text) {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*)/).map((piece, place) => {
    if (place % 2 === 0) return piece;
    return piece.startsWith('`') ? h('code', null, piece.slice(1, -1)) : h('b', null, piece.slice(2, -2));
  });
}

/**
 * The little Markdown that labs use: headings, paragraphs, lists and code.
 * @param {string} text
 */
export function prose(text) {
  return text.split(/^```.*$/m).flatMap((piece, place) => {
    if (place % 2) return [h('pre.s-output', {tabindex: 0}, piece.replace(/^\n/, '').trimEnd())];
    return piece
      .replace(/^#+ .*$/gm, '\n$&\n')
      .split(/\n\s*\n/)
      .filter((block) => block.trim())
      .map((block) => {
        if (/^\n*#+ /.test(block)) return h('h3', null, block.replace(/^\n*#+ /, ''));
        if (/^\n* {4}/.test(block))
          return h('pre.s-output', {tabindex: 0}, block.replace(/^\n+/, '').replace(/^ {4}/gm, ''));
        return h(
          'div',
          null,
          block
            .trim()
            .split(/\n(?=[-*] |\d+\. )/)
            .map((item) =>
              h(/^([-*]|\d+\.) /.test(item) ? 'p.s-item' : 'p', null, inline(item.replace(/^[-*] /, '• '))),
            ),
        );
      });
  });
}

/** @param {Question} question */
function questionDetails({number, ask, choices, answer}) {
  return section(
    'Question ' + number,
    prose(ask),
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
    !lab.solved && prose(lab.task ?? ''),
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
