// The learner's standing in one exam. The engine makes the tables, as it does for `kubeloop exam standing`.
/** @import {Place, Standing} from './types.js' */
import {siteArchives} from './archives.js';
import {callOnce} from './engine.js';
import {h, linkButton} from './parts.js';
import {labRecords} from './results.js';
import {readNote} from './storage.js';

/** @param {string[][]} table the first row has the headings, in capitals */
function standingTable([headings, ...rows]) {
  const head = headings.map((text) => h('th', null, text[0] + text.slice(1).toLowerCase()));
  const cells = (/** @type {string[]} */ row) => row.map((text) => h('td', null, text));
  const body = rows.map((row) => h('tr', null, cells(row)));
  return h('table.p-table.p-standing', null, h('thead', null, h('tr', null, head)), h('tbody', null, body));
}

/** @param {Standing} standing */
function nextButton({track, nextLab, nextDomain}) {
  const link = new URLSearchParams(nextLab ? {next: track} : {quiz: track, domain: nextDomain});
  return linkButton('#' + link, nextLab ? 'Next lab' : 'Practice these questions', {class: 's-button p-main'});
}

/** @param {Place} place */
export async function showStanding(place) {
  /** @type {Standing} */
  const standing = await callOnce(place.left, await siteArchives(), 'standing', {
    track: place.link.get('standing') ?? '',
    records: await labRecords(),
    pastExams: (await readNote('pastExams')) ?? [],
    quiz: await readNote('quiz'),
  });
  const {title, passPercent, domains, exams, advice, caveat} = standing;
  const adviceLines = advice.split('\n').filter(Boolean);
  place.root.replaceChildren(
    h(
      'div.p-sheet',
      null,
      h('h1', null, 'Your standing'),
      h('p', null, `${title} (pass mark: ${passPercent} %)`),
      standingTable(domains),
      h('h2', null, 'Past exams'),
      exams.length > 1 ? standingTable(exams) : h('p', null, 'You have not finished a practice exam yet.'),
      adviceLines.length > 0 && h('h2', null, 'Practice next'),
      adviceLines.map((line) => h('p', null, line)),
      h('p.s-buttons', null, adviceLines.length > 0 && nextButton(standing), linkButton('#labs', 'All exams')),
      h('p.s-faint', null, caveat),
    ),
  );
}
