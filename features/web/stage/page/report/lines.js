// The rows of the story, each with its part of the sequence diagram, or those of the raw log, as a plain list.
/** @import {Line, Row, Run} from './run.js' */
import {counted, lengthText} from '../model/words.js';
import {h} from '../view/elements.js';
import {chainOf, clockText, placeOf, rowsOfLog} from './run.js';
import {laneHeads, laneMarks} from './sequence.js';

const ROWS_AT_ONCE = 500;

/** @param {string} text */
export function withArrows(text) {
  return text.replaceAll(' -> ', ' → ');
}

/** @param {Line} line */
export function titleOf(line) {
  if (line.marks) return [h('span', {class: line.isTrouble && 'refused'}, line.object)];
  return [
    h('span.who', {'data-family': line.family}, line.who),
    ' ',
    h('b.verb', {'data-verb': line.code ? 'refused' : line.action}, line.action + ' '),
    h('span.object', null, line.object),
    Boolean(line.rev) && h('span.rev', null, ` → rev ${line.rev}`),
    Boolean(line.code) && h('span.refused', null, ` refused: ${line.code}`),
  ];
}

/** @param {Line} line */
function wordsOf(line) {
  const all = line.details ?? [];
  if (line.marks) return h('span.words.told', null, titleOf(line), all.length > 0 && h('code', null, all.join('\n')));
  // The last detail of a decision is its result, so it is shown first.
  const details = line.action === 'decides' ? [...all.slice(-1), ...all.slice(0, -1)] : all;
  const gist = h('span.gist', null, withArrows(details.join(' · ')));
  return h('span.words', null, h('span.sentence', null, titleOf(line)), gist);
}

export class LineList {
  /**
   * @param {Run} run
   * @param {(line: Line) => void} onClick
   */
  constructor(run, onClick) {
    this.run = run;
    this.onClick = onClick;
    this.element = h('div.diagram', {'--count': run.story.lanes.length});
    /** @type {Row[]} */
    this.rows = [];
    this.first = 0;
    /** @type {Line | undefined} */
    this.chosen = undefined;
    /** @type {HTMLElement[]} of the rows from `first` on */
    this.drawn = [];
  }

  /**
   * @param {Line[]} lines
   * @param {boolean} isRaw
   */
  show(lines, isRaw) {
    this.isRaw = isRaw;
    this.rows = isRaw ? rowsOfLog(lines, this.run.steps) : lines.map((line) => ({line}));
    this.drawFrom(0);
  }

  /** @param {number} first */
  drawFrom(first) {
    const {question, given, lanes, ending, answer} = this.run.story;
    const end = first + ROWS_AT_ONCE;
    const more = (/** @type {number} */ count, /** @type {string} */ noun, /** @type {number} */ index) =>
      count > 0 && h('button.more', {onclick: () => this.reveal(index, true)}, counted(count, noun));
    const note = (/** @type {string} */ kind, /** @type {string} */ text) => text && h(kind, null, text);
    this.first = first;
    this.drawn = this.rows.slice(first, end).map((row) => this.drawRow(row));
    const all = h(
      'div',
      {'data-raw': this.isRaw},
      !this.isRaw && [note('p.point', question), note('p.quiet', given), laneHeads(lanes)],
      more(first, 'earlier row', first - 1),
      h('ol.rows', null, this.drawn),
      more(this.rows.length - end, 'later row', end),
      !this.isRaw && end >= this.rows.length && [note('p.quiet', ending), note('p.point', answer)],
    );
    this.element.replaceChildren(all);
    this.mark(this.chosen);
  }

  /** @param {Row} row */
  drawRow({line, step = 0, pause}) {
    if (pause) return h('li.pause', null, lengthText(pause / 1e6) + ' pass');
    if (!line) {
      const {text, verdict, from} = this.run.steps[step - 1];
      const parts = [h('b', null, `Step ${step}`), h('span.gist', null, text), h('span.t', null, clockText(from))];
      return h('li.step-row', {'data-state': verdict !== 'passed' && 'failed'}, parts);
    }
    const parts = [
      h('span.n', null, line.n),
      h('span.t', null, line.clock ?? clockText(line.t)),
      line.marks && laneMarks(this.run.story.lanes, line.marks, line.family),
      wordsOf(line),
    ];
    return h('li.row', {id: placeOf(line)}, h('button.hit', {onclick: () => this.onClick(line)}, parts));
  }

  /**
   * Marks a line, its causes and its effects. Only attributes change, so the rows keep the focus.
   * @param {Line | undefined} chosen
   */
  mark(chosen) {
    this.chosen = chosen;
    const {before, after} = chainOf(chosen);
    this.drawn.forEach((element, index) => {
      const {line} = this.rows[this.first + index];
      if (!line) return;
      element.classList.toggle('is-chosen', line === chosen);
      element.classList.toggle('is-before', before.has(line));
      element.classList.toggle('is-after', after.has(line));
      element.firstElementChild?.setAttribute('aria-current', String(line === chosen));
    });
  }

  /**
   * Scrolls to a row, if there is one with that index.
   * @param {number} index
   * @param {boolean} hasFocus
   */
  reveal(index, hasFocus) {
    if (index < 0) return;
    if (!this.drawn[index - this.first]) this.drawFrom(index - (index % ROWS_AT_ONCE));
    const element = this.drawn[index - this.first];
    element.scrollIntoView({block: this.rows[index].line ? 'nearest' : 'start'});
    if (hasFocus) element.querySelector('button')?.focus({preventScroll: true});
  }
}
