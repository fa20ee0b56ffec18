// The panel for the chosen line: why it happened, what it caused, and what it changed. Its object is a link into the
// stage, which has the panel for objects.
/** @import {Page} from './page.js' */
/** @import {Line} from './run.js' */
import {counted} from '../model/words.js';
import {h, section} from '../view/elements.js';
import {diffLines} from '../view/step_details.js';
import {titleOf, withArrows} from './lines.js';
import {clockText, placeOf} from './run.js';

const SHOWN_EFFECTS = 6;

/** @param {Line} line */
function causeText({isContinued, cause, because, action, family, marks}) {
  if (isContinued) return 'A timer that this actor had set. Its previous line is:';
  if (cause === 'timer') return 'A timer fired.';
  if (because) return '';
  if (cause) return `Revision ${cause}, which is not in the log.`;
  const isOwnWork = action === 'works on' || marks?.[0][0] === 'work';
  return family === 'user' && !isOwnWork ? 'The scenario, or another user of the cluster.' : '';
}

/** @param {[string, number][]} stages */
function stagesTable(stages) {
  const most = Math.max(1, ...stages.map(([, took]) => took));
  const rows = stages.map(([name, took]) =>
    h(
      'tr',
      null,
      h('th', {scope: 'row'}, name.replace('mutating-admission/', '')),
      h('td.number', null, took < 1000 ? `${took} µs` : `${(took / 1000).toFixed(1)} ms`),
      h('td.bars', {'aria-hidden': 'true'}, h('span.took', {'--share': took / most})),
    ),
  );
  return section('Through the API server', h('table.stages', null, rows));
}

/**
 * @param {Page} page
 * @param {Line} line
 */
export function inspection(page, line) {
  const linkTo = (/** @type {Line} */ other) =>
    h('a.line-link', {href: page.link(placeOf(other))}, h('span.n', null, other.n), h('span', null, titleOf(other)));
  const control = (/** @type {string} */ sign, /** @type {string} */ title, /** @type {() => void} */ onclick) =>
    h('button.step-button', {'aria-label': title, title, onclick}, sign);
  const {marks, action, details, stages, access = -1, rev} = line.write ?? line;
  const write = rev ? page.run.stage.steps.find((step) => step.kind === 'write' && step.rev === rev) : undefined;
  const cause = causeText(line);
  const effects = line.effects.map(linkTo);
  const rest = effects.splice(SHOWN_EFFECTS);
  const rule = page.run.accesses[access];
  return [
    h(
      'div.inspector-bar',
      null,
      h('span.eyebrow', null, `Line ${line.n} · ${line.clock ?? clockText(line.t)}`),
      control('↑', 'Previous line', () => page.move(-1)),
      control('↓', 'Next line', () => page.move(1)),
      control('✕', 'Close', () => page.choose(undefined, false)),
    ),
    h('h2.inspector-title', null, titleOf(line)),
    (cause || line.because) &&
      section(
        line.inferred ? 'Because of (inferred)' : 'Because of',
        cause && h('p', null, cause),
        line.because && linkTo(line.because),
      ),
    effects.length > 0 &&
      section(
        'What followed',
        effects,
        rest.length > 0 && h('details', null, h('summary', null, counted(rest.length, 'more line')), rest),
      ),
    details &&
      !marks &&
      section(
        action === 'decides' ? 'How it decided' : 'In words',
        h('ul.details', null, ...details.map((detail) => h('li', null, withArrows(detail)))),
      ),
    write?.sets &&
      section(
        `What is stored, as revision ${rev}`,
        write.diff && diffLines(write.diff),
        h('p', null, h('a', {href: page.link('object/' + write.about)}, 'History of ' + write.about)),
      ),
    stages && stagesTable(stages),
    rule && section('Who, and by which rule', h('p', null, withArrows(rule))),
    line.write && section('In the raw log', linkTo(line.write)),
  ];
}
