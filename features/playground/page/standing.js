// The learner's standing in one exam. The engine makes the tables, as it does for `kubeloop exam standing`.
/** @import {Place, Standing} from './types.js' */
import {siteArchives} from './archives.js';
import {callOnce} from './engine.js';
import {h, linkButton, textTable} from './parts.js';
import {EXAM_NOTES, presentRecord} from './record.js';
import {reviewLink} from './reviews.js';

/** @param {Standing} standing */
function nextButton({track, nextLab, nextDomain}) {
  const link = new URLSearchParams(nextLab ? {next: track} : {quiz: track, domain: nextDomain});
  return linkButton('#' + link, nextLab ? 'Next lab' : 'Practice these questions', {class: 's-button p-main'});
}

/** @param {Place} place */
export async function showStanding(place) {
  const {reviews, ...notes} = await presentRecord('labs', 'quiz', ...EXAM_NOTES);
  const track = place.link.get('standing') ?? '';
  /** @type {Standing} */
  const standing = await callOnce(place.left, await siteArchives(), 'standing', {track, notes});
  const {title, passPercent, domains, pastExams, advice, caveat} = standing;
  const [headings, ...rows] = standing.exams;
  const exams = rows.map((row, at) => [reviewLink(pastExams.slice(-rows.length)[at], reviews), ...row.slice(1)]);
  const adviceLines = advice.split('\n').filter(Boolean);
  place.root.replaceChildren(
    h(
      'div.p-sheet',
      null,
      h('h1', null, 'Your standing'),
      h('p', null, `${title} (pass mark: ${passPercent} %)`),
      textTable(domains),
      h('h2', null, 'Past exams'),
      exams.length > 0 ? textTable([headings, ...exams]) : h('p', null, 'You have not finished a practice exam yet.'),
      reviews.length > 0 && h('p', null, h('a', {href: '#reviews'}, 'All reviews')),
      adviceLines.length > 0 && h('h2', null, 'Practice next'),
      adviceLines.map((line) => h('p', null, line)),
      h('p.s-buttons', null, adviceLines.length > 0 && nextButton(standing), linkButton('#labs', 'All exams')),
      h('p.s-faint', null, caveat),
    ),
  );
}
