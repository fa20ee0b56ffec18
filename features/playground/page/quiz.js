// Multiple-choice questions: a round of practice, and a mock exam. The note "quiz" has the format of quiz.json.
/** @import {MockExam, Place, QuizQuestion} from './types.js' */
import {inline} from '../../web/stage/page/view/lab_details.js';
import {callOnce} from './engine.js';
import {button, choiceField, clockText, fieldValue, h, linkButton, morph, seedOf, showMessage} from './parts.js';
import {EXAM_NOTES, askRecorder, changeRecord, nameField, readRecord, writeResult} from './record.js';
import {showReport} from './reports.js';
import {SITE, changeNote, readNote} from './storage.js';

const MAIN = {class: 's-button p-main'};

/**
 * Shows a page, and moves the focus to its heading.
 * @param {Place} place
 * @param {string} title
 * @param {import('../../web/stage/page/view/elements.js').Content[]} content
 */
function showSheet(place, title, ...content) {
  const heading = h('h1', {tabindex: -1}, title);
  place.root.replaceChildren(h('div.p-sheet.p-quiz', null, heading, ...content));
  heading.focus();
}

/**
 * @param {QuizQuestion} question
 * @param {number} [chosen]
 */
function explanation({key, choices, source, scenario}, chosen) {
  const items = choices.map(({text, why, is_right: isRight}, index) =>
    h(
      'li',
      {'data-state': isRight ? 'right' : index === chosen && 'wrong'},
      h('b', null, isRight ? '✓ ' : '✕ ', inline(text), index === chosen && ' (your answer)'),
      h('p', null, inline(why)),
    ),
  );
  const outside = {target: '_blank', rel: 'noreferrer'};
  const links = [
    source.startsWith('https://') && linkButton(source, 'Read the source ↗', outside),
    scenario && linkButton('#question=' + key, 'See it happen ↗', outside),
  ];
  return [h('ul.p-explanation', null, items), h('p.s-buttons', null, links)];
}

/** @typedef {{link: string, round: QuizQuestion[], right: number, wrong: number}} Round */

/**
 * The round lasts as long as its tab. Without that storage, a reload begins a new one.
 * @param {Round} round
 */
function keepRound(round) {
  try {
    sessionStorage.setItem(SITE, JSON.stringify(round));
  } catch {
    // The answers are saved elsewhere.
  }
}

/**
 * @param {string} link
 * @returns {Round | undefined}
 */
function unfinishedRound(link) {
  try {
    const kept = JSON.parse(sessionStorage.getItem(SITE) ?? '{}');
    return kept.link === link && kept.round.length > 0 ? kept : undefined;
  } catch {
    return undefined;
  }
}

/** @param {Place} place */
export async function showPractice(place) {
  const [track, domain, objective] = ['quiz', 'domain', 'objective'].map((name) => place.link.get(name) ?? '');
  const link = String(place.link);
  /** @type {Omit<Round, 'link'>} */
  let {round, right, wrong} = unfinishedRound(link) ?? {round: [], right: 0, wrong: 0};
  const ask = () => {
    keepRound({link, round, right, wrong});
    const progress = linkButton('#labs=' + encodeURIComponent(track), 'Your progress');
    if (round.length === 0)
      return showSheet(
        place,
        `${right} right, ${wrong} wrong`,
        h('p.s-buttons', null, button('round', '', 'Another round', MAIN), progress),
      );
    const choices = round[0].choices.map(({text}, index) =>
      h('button.p-choice', {'data-do': 'choose', 'data-with': index}, inline(text)),
    );
    const question = h('p.p-ask', null, inline(round[0].ask));
    const others = h('p.s-buttons', null, button('skip', '', 'Skip'), progress);
    showSheet(
      place,
      `${track.toUpperCase()}: ${round.length} to go`,
      question,
      h('div.p-choices', null, choices),
      others,
    );
  };
  place.actions.round = async () => {
    const seed = seedOf(place.link.get('seed'));
    round = await askRecorder('drawRound', {notes: await readRecord('quiz'), track, domain, objective, seed});
    [right, wrong] = [0, 0];
    ask();
  };
  place.actions.choose = (index) => {
    const [question] = round.splice(0, 1);
    const isRight = question.choices[Number(index)].is_right;
    changeRecord(['quiz'], 'recordAnswer', {key: question.key, isRight}).catch((error) =>
      showMessage(`Your answer is not saved: ${error.message}`),
    );
    if (isRight) ++right;
    else ++wrong;
    // Its choices come back in another order.
    if (!isRight) round.push({...question, choices: [...question.choices.slice(1), question.choices[0]]});
    keepRound({link, round, right, wrong});
    const [choices, links] = explanation(question, Number(index));
    links.prepend(button('next', '', 'Next', MAIN));
    const verdict = isRight ? 'Right' : 'Wrong. This question will come back.';
    showSheet(place, verdict, h('p.p-ask', null, inline(question.ask)), choices, links);
  };
  place.actions.skip = () => (round.shift(), ask());
  place.actions.next = ask;
  if (round.length === 0) return place.actions.round('');
  await askRecorder('mergeRecords', {notes: {}, added: {}}); // so that the first answer is saved at once
  ask();
}

/** @param {Place} place */
export async function showQuestionScenario(place) {
  const question = place.link.get('question');
  showReport(place, await callOnce(place.left, [], 'runScenarios', {question}), 'Scenario');
}

/**
 * @param {Place} place
 * @param {string} track
 */
function showMockForm(place, track) {
  const about =
    'You have 90 minutes for 60 questions, and get no feedback until you finish. ' +
    'The time runs on while the page is closed.';
  const seed = h('input', {name: 'seed', placeholder: 'random', inputmode: 'numeric'});
  showSheet(
    place,
    `Mock exam: ${track.toUpperCase()}`,
    h('p', null, about),
    h('label', null, 'Seed, to give a class the same questions ', seed),
    h('p', null, button('start', '', 'Start the exam', MAIN)),
  );
  place.actions.start = async () => {
    await changeRecord(['quiz'], 'beginMockExam', {track, seed: seedOf(fieldValue(place.root, 'seed'))});
    await showMockExam(place);
  };
}

/**
 * @param {Place} place
 * @param {MockExam} exam
 */
async function finishMockExam(place, exam) {
  const quiz = await readNote('quiz');
  if (quiz?.exam?.started !== exam.started) throw new Error('Another tab has ended this exam.');
  const seconds = Math.min(Date.now() / 1000, exam.ends) - exam.started;
  const result = await writeResult(place, [], {learner: fieldValue(place.root, 'learner'), seconds, notes: {quiz}});
  await changeRecord(['quiz', ...EXAM_NOTES], 'recordExam', {result, started: exam.started});
  location.hash = '#exam=result';
}

/**
 * @param {MockExam} exam
 * @param {boolean} isOver
 * @param {string} learner
 */
function mockOverview({questions}, isOver, learner) {
  const open = questions.flatMap(({answer}, index) => (answer ? [] : [index]));
  const numbers = questions.map(({answer}, index) =>
    button('page', index, `${index + 1}${answer ? ' ✓' : ''}`, {disabled: isOver}),
  );
  return [
    h('p', null, `You have answered ${questions.length - open.length} of ${questions.length} questions.`),
    h('p', null, nameField(learner)),
    h('p', null, button('finish', '', 'Finish, and grade my answers', MAIN)),
    h('p', null, button('abandon', '', 'Abandon the exam')),
    h('p.s-buttons', null, numbers),
  ];
}

/** @param {MockExam} exam */
function mockQuestion({questions, page}) {
  const {question, answer} = questions[page];
  const chosen = answer.charCodeAt(0) - 'a'.charCodeAt(0);
  const choices = question.choices.map(({text}, index) => choiceField('answer', index, inline(text), index === chosen));
  const moves = [
    button('page', page + 1, 'Next', MAIN),
    page > 0 && button('page', page - 1, 'Back'),
    button('page', questions.length, 'Overview and finish'),
  ];
  return [
    h('fieldset.p-choices', null, h('legend.p-ask', null, inline(question.ask)), choices),
    h('p.s-buttons', null, moves),
  ];
}

/** @param {Place} place */
export async function showMockExam(place) {
  /** @type {MockExam | undefined} */
  const exam = (await readNote('quiz'))?.exam;
  if (!exam) return showMockForm(place, place.link.get('mock') || 'kcna');
  const learner = (await readNote('learner')) ?? '';
  place.left.throwIfAborted();
  const timeLeft = () => Math.max(0, exam.ends * 1000 - Date.now());
  const change = (/** @type {(exam: MockExam) => unknown} */ edit) => {
    edit(exam);
    return changeNote('quiz', (stored) => (stored?.exam?.started === exam.started && edit(stored.exam), stored));
  };
  const draw = () => {
    const [count, isOver] = [exam.questions.length, timeLeft() === 0];
    if (isOver || exam.page >= count)
      return showSheet(place, isOver ? 'The time is up' : 'Overview', mockOverview(exam, isOver, learner));
    showSheet(place, `${exam.track.toUpperCase()}: question ${exam.page + 1} of ${count}`, mockQuestion(exam));
  };
  const tick = () => {
    morph(
      place.tools,
      h('div', null, h('span.p-clock', {role: 'timer'}, h('b', null, clockText(timeLeft())), ' left')),
    );
    if (timeLeft() > 0) return;
    clearInterval(timer);
    draw();
  };
  const timer = setInterval(tick, 500);
  place.left.addEventListener('abort', () => clearInterval(timer));
  place.root.onchange = ({target}) => {
    if (!(target instanceof HTMLInputElement) || target.type !== 'radio' || timeLeft() === 0) return;
    const {page} = exam;
    change(({questions}) => (questions[page].answer = target.value)).catch((error) =>
      showMessage(`Your answer is not saved: ${error.message}`),
    );
  };
  place.actions.page = (page) => {
    const saved = change((stored) => (stored.page = Number(page)));
    draw();
    return saved;
  };
  place.actions.finish = () => finishMockExam(place, exam);
  place.actions.abandon = async () => {
    if (!confirm('Delete this exam and your answers in it, without a result?')) return;
    await changeNote('quiz', (stored) => (stored?.exam?.started === exam.started && delete stored.exam, stored));
    location.hash = '#questions';
  };
  draw();
  tick();
}
