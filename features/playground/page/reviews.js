// The stored reviews of past exams: their list, and one of them.
/** @import {PastExam, Place, Review} from './types.js' */
import {button, dateText, download, h, linkButton, textTable} from './parts.js';
import {EXAM_NOTES, askRecorder, presentRecord} from './record.js';
import {showReport} from './reports.js';

const LIMIT = 'The reviews of your last 50 exams are kept.'; // kMaxReviews in features/labs/learner/past_exams.hpp

/** @typedef {{id: string, title: string, points: number, task: string, debrief: string}} AskedQuestion */

/** @param {PastExam} exam */
function reviewKey({id, seed, finished}) {
  return `${id}-${seed}-${Date.parse(finished) / 1000}`;
}

/**
 * The date of the exam, which leads to its review if that is stored.
 * @param {PastExam} exam
 * @param {Review[]} reviews
 */
export function reviewLink(exam, reviews) {
  const key = reviewKey(exam);
  const isStored = reviews.some((review) => reviewKey(review.exam) === key);
  const date = dateText(exam.finished);
  return isStored ? h('a', {href: '#review=' + encodeURIComponent(key)}, date) : date;
}

/** @param {Place} place */
export async function showReviews(place) {
  /** @type {Review[]} */
  const reviews = (await presentRecord(...EXAM_NOTES)).reviews;
  const rows = reviews.map(({exam, result}) => {
    const {title, learner} = JSON.parse(result);
    return [reviewLink(exam, reviews), learner, title, `${exam.percent} %`];
  });
  const table = rows.length > 0 && textTable([['Finished', 'Learner', 'Exam', 'Result'], ...rows.reverse()]);
  const about = table ? LIMIT : 'You have not finished an exam yet.';
  place.root.replaceChildren(h('div.p-sheet', null, h('h1', null, 'Past exams'), h('p', null, about), table));
}

/**
 * A result has its texts as a terminal shows them, in lines of 80 columns.
 * @param {string} text
 */
function unwrapped(text) {
  return text
    .replace(/\n {5}(?=\S)/g, ' ')
    .replace(/(?<=^\S.{55,})\n(?=\S)/gm, ' ')
    .trimEnd();
}

/** @param {AskedQuestion & {checks: {sentence: string}[]}} question */
function questionReview({id, title, task, debrief, checks}) {
  const [explanation, play] = debrief.split(/^See it happen: .*/m);
  return h(
    'details.p-objective',
    null,
    h('summary', null, `${title}: ${unwrapped(task).split('\n')[0].slice(0, 40)}…`),
    h('p.p-verbatim', null, unwrapped(task)),
    h('p', null, h('b', null, checks[0]?.sentence)),
    h('p.p-verbatim', null, unwrapped(explanation)),
    play !== undefined && h('p', null, linkButton('#question=' + id, 'See it happen ↗', {target: '_blank'})),
  );
}

/**
 * @param {string} result
 * @param {{verdict: string, domains: string[][]}} summary
 */
function mockReview(result, {verdict, domains}) {
  /** @type {{title: string, finished: string, seed: number, tasks: Parameters<typeof questionReview>[0][]}} */
  const {title, finished, seed, tasks} = JSON.parse(result);
  const [wrong, right] = [0, 1].map((points) => tasks.filter((task) => task.points === points).map(questionReview));
  return h(
    'div.p-sheet.p-quiz',
    null,
    h('h1', null, title),
    h('p', null, h('b', null, verdict), h('span.s-faint', null, ` ${dateText(finished)}, seed ${seed}`)),
    textTable(domains),
    wrong.length > 0 && [h('h2', null, `Wrong or not answered: ${wrong.length}`), h('div', null, wrong)],
    right.length > 0 && h('details', null, h('summary', null, `Right: ${right.length}`), right),
  );
}

/**
 * Shows the review that the link names, or else the newest one.
 * @param {Place} place
 */
export async function showReview(place) {
  /** @type {Review[]} */
  const reviews = (await presentRecord(...EXAM_NOTES)).reviews;
  const key = place.link.get('review');
  const review = key ? reviews.find(({exam}) => reviewKey(exam) === key) : reviews.at(-1);
  if (!review) throw new Error(`This browser has no such review. ${LIMIT}`);
  const {exam, result} = review;
  const shown = await askRecorder('review', {result, finished: dateText(exam.finished)});
  const standing = linkButton('#standing=' + exam.id.replace(/^\w+-/, ''), 'Your standing');
  const links = [linkButton('#reviews', 'Past exams'), standing, button('download', '', 'Download the result')];
  place.tools.replaceChildren(...links);
  place.actions.download = () => download('exam.json', result);
  if (shown.html) showReport(place, shown.html, 'Your result');
  else place.root.replaceChildren(mockReview(result, shown));
}
