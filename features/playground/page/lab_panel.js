// The panel of a lab: the task, then the failing checks and the latest hint in the room that it leaves, then buttons.
/** @import {LabNews} from './types.js' */
import {counted} from '../../web/stage/page/model/words.js';
import {section} from '../../web/stage/page/view/elements.js';
import {checkItem} from '../../web/stage/page/view/lab_details.js';
import {button, h, linkButton} from './parts.js';
import {nameField} from './record.js';
import {copyableProse, taskDetails} from './task.js';

/**
 * @param {string} key
 * @param {string} summary
 * @param {import('../../web/stage/page/view/elements.js').Content[]} content
 */
function folded(key, summary, ...content) {
  return h('details', {'data-key': key}, h('summary', null, summary), ...content);
}

/**
 * @param {LabNews} lab
 * @param {string} learner
 */
function resultButtons(lab, learner) {
  return h(
    'p.s-buttons',
    {'data-key': 'result'},
    nameField(learner),
    button('result', '', 'Download the result', {'data-key': 'result'}),
    !lab.solved && lab.solution === undefined && button('solution', '', 'Show solution', {'data-key': 'solution'}),
  );
}

/**
 * @param {string} script
 * @param {string | undefined} transcript "" if it cannot be made
 */
function solutionPart(script, transcript) {
  const output = (/** @type {string} */ text) => h('pre.s-output', null, text);
  const shown = transcript === undefined ? h('p', null, 'Running the solution …') : output(transcript || script);
  return [
    h('section.s-section', {'data-key': 'transcript'}, h('h3', null, 'Solution'), shown),
    h('section', {'data-key': 'solution'}, folded('script', 'The solution as a script', output(script))),
  ];
}

/** @param {LabNews} lab */
function taskPart(lab) {
  const replay = linkButton(location.hash + '&replay', 'Replay how it came to this', {target: '_blank'});
  const verbatim = (/** @type {string} */ key, /** @type {string} */ title, /** @type {string} */ text) =>
    h('section.s-section', {'data-key': key}, h('h3', null, title), h('pre.s-output', null, text));
  return h(
    'div.s-details.p-task',
    {'role': 'group', 'tabindex': 0, 'aria-label': 'Text of the task'},
    h('h2', null, lab.title),
    lab.story && verbatim('story', 'What happened', lab.story.replace(/\n+Timeline: [^]*/, '')),
    lab.debrief !== undefined && section(lab.solved ? 'Solved' : 'Debrief', copyableProse(lab.debrief), replay),
    lab.solved ? folded('task', 'The task', ...taskDetails(lab)) : taskDetails(lab).flat(),
    lab.solution !== undefined && solutionPart(lab.solution, lab.transcript),
  );
}

/**
 * @param {LabNews} lab
 * @param {string} learner
 */
function progressPart(lab, learner) {
  const {checks = [], hints = [], problem, points, maxPoints = 0, hasPlay, sawPlay, solved} = lab;
  const list = (/** @type {typeof checks} */ some) => h('ul.s-work.s-checks', null, some.map(checkItem));
  const open = checks.filter(({holds, pending}) => !holds && !(pending && hasPlay && !sawPlay));
  const holding = checks.filter(({holds}) => holds);
  const constraints = holding.filter(({isConstraint}) => isConstraint).length;
  const summary = [
    holding.length > constraints && counted(holding.length - constraints, 'check') + ' passed',
    constraints > 0 && counted(constraints, 'constraint') + ' kept',
  ];
  return h(
    'div.s-details.p-progress',
    {'role': 'group', 'tabindex': 0, 'aria-label': 'Checks and hints'},
    problem && h('p.s-problem', null, problem),
    points !== undefined && h('h3', null, `Checks: ${points} of ${counted(maxPoints, 'point')}`),
    h('div', {'aria-live': 'polite'}, list(open)),
    holding.length > 0 && folded('holding', '✓ ' + summary.filter(Boolean).join(', '), list(holding)),
    hints.map(({title, text}, index) => {
      const heading = `Hint ${index + 1}: ${title}`;
      if (index < hints.length - 1 || solved) return folded('hint ' + index, heading, copyableProse(text));
      return h('section.s-section.p-hint', {'data-key': index}, h('h3', null, heading), copyableProse(text));
    }),
    resultButtons(lab, learner),
    !solved && h('p.s-faint', {'data-key': 'tips'}, 'A click copies a command. To wait less, skip ahead with +5 min.'),
  );
}

/**
 * Without a prediction, a check that is pending and does not hold belongs to a later step.
 * @param {LabNews} lab
 */
function isStepDone({checks = [], hasPlay}) {
  const open = checks.filter(({holds}) => !holds);
  return !hasPlay && open.length > 0 && open.every(({pending}) => pending);
}

/**
 * @param {LabNews} lab
 * @param {string} again the link to the same lab with another seed
 */
function scoreBar(lab, again) {
  const {solved, points, maxPoints, nextHintCost, hints = [], hasPlay, sawPlay, questions = []} = lab;
  const isOver = solved || sawPlay;
  const isAnswered = questions.every(({answer}) => answer);
  const play = isAnswered ? 'Play' : 'Answer, then play';
  return h(
    'p.s-buttons.p-score',
    {'data-solved': solved},
    // It is there before the first grade too, so that the buttons do not move under the pointer.
    h('b', {role: 'status'}, points !== undefined && `${solved ? 'Solved: ' : ''}${points} of ${maxPoints}`),
    !solved &&
      nextHintCost !== undefined &&
      button('hint', hints.length + 1, `Hint for ${counted(nextHintCost, 'point')}`, {'data-key': 'hint'}),
    !isOver && hasPlay && button('predict', '', play, {class: 's-button p-main', disabled: !isAnswered}),
    isStepDone(lab)
      ? button('step', '', 'Next step', {'class': 's-button p-main', 'data-key': 'step'})
      : !solved && !hasPlay && button('check', '', 'Check now', {'data-key': 'check'}),
    isOver && linkButton('#next', 'Next lab', {class: 's-button p-main'}),
    (isOver || lab.solution !== undefined) && linkButton(again, 'Again with other names'),
  );
}

/**
 * @param {LabNews} lab
 * @param {string} learner
 * @param {string} again
 */
export function labPanel(lab, learner, again) {
  return h('div', null, taskPart(lab), progressPart(lab, learner), scoreBar(lab, again));
}
