// The exams as a course: their domains and objectives with the learner's progress, the search, and the next lab.
/** @import {Course, CourseExam, LabEntry, Objective, Place} from './types.js' */
import {siteArchives} from './archives.js';
import {callOnce} from './engine.js';
import {h, linkButton, showMessage} from './parts.js';
import {readRecord} from './record.js';
import {searchLabs} from './search.js';
import {listWorks} from './storage.js';

/** @typedef {Course & {started: Set<string>}} Progress `started`: the labs that have saved work */

// The exam whose page was open last. Without one, the engine takes the learner's usual one.
let chosenTrack = '';

/**
 * @param {Place} place
 * @returns {Promise<Progress>}
 */
export async function loadCourse(place) {
  const course = await callOnce(place.left, await siteArchives(), 'course', {notes: await readRecord('labs', 'quiz')});
  const works = await listWorks().catch(() => []);
  return {...course, started: new Set(works.filter(({task}) => !task).map(({lab}) => lab))};
}

/**
 * @param {LabEntry} lab
 * @param {Progress} progress
 */
function resultText({id, best, isSolved}, {started}) {
  if (isSolved) return `✓ ${best ? `${best} %` : 'with the solution'}`;
  return best !== undefined ? `${best} %` : started.has(id) ? 'started' : '';
}

/**
 * @param {LabEntry[]} labs
 * @param {Progress} progress
 * @param {(lab: LabEntry) => string} [noteOf]
 */
function labTable(labs, progress, noteOf) {
  const headings = ['Lab', 'Level', 'Minutes', 'Best'].map((text) => h('th', null, text));
  const rows = labs.map((lab) => {
    const name = lab.obstacle
      ? [lab.title, h('span.s-faint', null, ` (${lab.obstacle})`)]
      : h('a', {href: '#lab=' + encodeURIComponent(lab.id)}, lab.title);
    const facts = [lab.level, lab.minutes || '', resultText(lab, progress)].map((text) => h('td', null, text));
    return h('tr', null, h('td', null, name, noteOf && h('p.s-faint', null, noteOf(lab))), facts);
  });
  return h('table.p-table', null, h('thead', null, h('tr', null, headings)), h('tbody', null, rows));
}

/**
 * @param {Objective[]} objectives
 * @param {Progress} progress
 */
function labsOf(objectives, {labs}) {
  return labs.filter(({id}) => objectives.some((objective) => objective.labs.includes(id)));
}

/**
 * @param {Objective[]} objectives
 * @param {Progress} progress
 */
function progressBar(objectives, progress) {
  const labs = labsOf(objectives, progress).filter(({obstacle}) => !obstacle);
  const solved = labs.filter(({isSolved}) => isSolved).length;
  const total = (/** @type {'questions' | 'right'} */ key) =>
    objectives.reduce((sum, each) => sum + (each[key] ?? 0), 0);
  const [right, questions] = [total('right'), total('questions')];
  const texts = [
    questions > 0 && `${right} of ${questions} questions`,
    labs.length > 0 && `${solved} of ${labs.length} labs`,
  ];
  const counts = texts.flatMap((text) => (text ? [h('span', null, text)] : []));
  const bar = h('progress', {'value': solved + right, 'max': labs.length + questions || 1, 'aria-hidden': 'true'});
  return h('span.p-done', null, counts.length > 0 ? counts : 'nothing to practice here', bar);
}

/** @param {CourseExam} exam */
function examButtons({track, objectives}) {
  const hasQuestions = objectives.some(({questions}) => questions);
  const main = {class: 's-button p-main'};
  return h(
    'p.s-buttons',
    null,
    hasQuestions && [
      linkButton('#quiz=' + track, 'Practice ten questions', main),
      linkButton('#mock=' + track, 'Mock exam'),
    ],
    objectives.some(({labs}) => labs.length > 0) &&
      linkButton('#next=' + encodeURIComponent(track), 'Next lab', hasQuestions ? {} : main),
    !hasQuestions && linkButton('#exam&track=' + encodeURIComponent(track), 'Practice exam'),
    linkButton('#standing=' + encodeURIComponent(track), 'Your standing'),
  );
}

/**
 * @param {CourseExam[]} exams
 * @param {Progress} progress
 * @param {boolean} hasButtons
 */
function examCards(exams, progress, hasButtons) {
  const card = (/** @type {CourseExam} */ exam) =>
    h(
      'div.p-card',
      null,
      h('h2', null, h('a', {href: '#labs=' + encodeURIComponent(exam.track)}, exam.track.toUpperCase())),
      h('p', null, exam.title),
      progressBar(exam.objectives, progress),
      hasButtons && examButtons(exam),
    );
  return h('div.p-cards', null, exams.map(card));
}

/**
 * @param {CourseExam} exam
 * @param {Progress} progress
 */
function domainSections({track, objectives}, progress) {
  const objectiveDetails = (/** @type {Objective} */ objective) => {
    const {domain, key, title, note, questions, labs} = objective;
    const quiz = '#' + new URLSearchParams({quiz: track, domain, objective: key});
    return h(
      'details.p-objective',
      null,
      h('summary', null, h('span', null, title), progressBar([objective], progress)),
      note && h('p.s-faint', null, note),
      Boolean(questions) && h('p', null, linkButton(quiz, 'Practice these questions')),
      labs.length > 0 && labTable(labsOf([objective], progress), progress),
    );
  };
  const domains = [...new Set(objectives.map(({domain}) => domain))];
  const groups = domains.map((name) => objectives.filter(({domain}) => domain === name));
  return groups.map((own) =>
    h(
      'section.p-domain',
      null,
      h('header', null, h('h2', null, `${own[0].domainTitle} (${own[0].weight}\u00a0%)`), progressBar(own, progress)),
      own.map(objectiveDetails),
    ),
  );
}

/** @param {Place} place */
export async function showLabs(place) {
  const progress = await loadCourse(place);
  const track = place.link.get('labs') ?? '';
  const exam = progress.exams.find((each) => each.track === track);
  if (track && !exam) throw new Error(`There is no exam "${track}".`);
  chosenTrack = track || chosenTrack;
  const objectives = (exam ? [exam] : progress.exams).flatMap((each) =>
    each.objectives.map((objective) => ({...objective, exam: each.track.toUpperCase()})),
  );
  const labs = exam
    ? labsOf(objectives, progress)
    : progress.labs.toSorted((a, b) => Number(b.isOwn) - Number(a.isOwn));
  const trained = (/** @type {LabEntry} */ {id}) => objectives.filter((objective) => objective.labs.includes(id));
  const topicsOf = (/** @type {LabEntry} */ lab) =>
    trained(lab)
      .map((each) => `${each.domainTitle}; ${each.title}`)
      .join('; ');
  const noteOf = (/** @type {LabEntry} */ lab) =>
    trained(lab)
      .map((each) => `${each.exam}: ${each.title}`)
      .join(' · ');
  const about = {
    'aria-label': 'Search',
    'placeholder': 'Search by topic: rbac, network policy, taint …',
    'maxlength': 100,
  };
  const field = /** @type {HTMLInputElement} */ (h('input.p-search', {name: 'words', type: 'search', ...about}));
  const [count, content] = [h('p.s-faint', {role: 'status'}), h('div.p-course', null)];
  const overview = exam
    ? [examButtons(exam), ...domainSections(exam, progress)]
    : [examCards(progress.exams, progress, false), labTable(labs, progress, noteOf)];
  const draw = () => {
    const found = field.value.trim() ? searchLabs(labs, topicsOf, field.value) : undefined;
    count.textContent = found ? `Labs found: ${found.length}` : '';
    content.replaceChildren(...(found ? [labTable(found, progress, noteOf)] : overview));
  };
  field.value = place.link.get('search')?.slice(0, 100) ?? '';
  field.oninput = () => {
    history.replaceState(null, '', '#' + new URLSearchParams({labs: track, search: field.value}));
    draw();
  };
  draw();
  const back = exam && h('p', null, h('a', {href: '#labs'}, 'All exams'));
  place.root.replaceChildren(h('div.p-sheet', null, back, h('h1', null, exam?.title ?? 'Labs'), field, count, content));
  showMessage(Object.values(progress.broken).join('\n'));
}

/** @param {Place} place */
export async function showQuestions(place) {
  const progress = await loadCourse(place);
  const exams = progress.exams.filter(({objectives}) => objectives.some(({questions}) => questions));
  const about = 'The questions are model-written, and are not those of the real exams. Each names its source.';
  place.root.replaceChildren(
    h('div.p-sheet', null, h('h1', null, 'Questions'), h('p', null, about), examCards(exams, progress, true)),
  );
}

/** @param {Place} place */
export async function showNextLab(place) {
  const given = {track: place.link.get('next') || chosenTrack, notes: await readRecord('labs')};
  /** @type {(Record<'id' | 'title' | 'objective' | 'reason', string> & {isRepeat: boolean}) | null} */
  const next = await callOnce(place.left, await siteArchives(), 'nextLab', given);
  if (!next) throw new Error('This exam has no lab that runs in the browser.');
  // Its saved work would open as solved, or with the solution.
  const seed = next.isRepeat ? '&seed=' : '';
  const start = linkButton(`#lab=${encodeURIComponent(next.id)}${seed}`, 'Start this lab', {class: 's-button p-main'});
  place.root.replaceChildren(
    h(
      'div.p-sheet.p-form',
      null,
      h('h1', null, `Next: ${next.title}`),
      h('p', null, h('b', null, 'Objective: '), next.objective),
      h('p', null, next.reason),
      h('p.s-buttons', null, start, linkButton('#labs=' + encodeURIComponent(given.track), 'Choose another')),
    ),
  );
  start.focus();
}
