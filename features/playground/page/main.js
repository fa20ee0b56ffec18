// Where the playground begins: shows the part of the page that the address names.
/** @import {Place} from './types.js' */
import {showLabs, showNextLab, showQuestions} from './course.js';
import {ENGINE_DIGEST, HAS_JSPI, compile} from './engine.js';
import {showExam} from './exam.js';
import {showFreeCluster} from './free_cluster.js';
import {showLab} from './lab.js';
import {keepOffline} from './offline.js';
import {h, linkButton, showMessage} from './parts.js';
import {showMockExam, showPractice, showQuestionScenario} from './quiz.js';
import {showReview, showReviews} from './reviews.js';
import {showOwnScenario, showScenario, showScenarios} from './scenarios.js';
import {showStanding} from './standing.js';
import {showWelcome} from './welcome.js';

const MAX_LINK = 32 << 10; // characters

/** @type {Map<string, (place: Place) => Promise<unknown>>} by the first key of the link */
const PARTS = new Map([
  ['cluster', showFreeCluster],
  ['labs', showLabs],
  ['lab', showLab],
  ['next', showNextLab],
  ['questions', showQuestions],
  ['quiz', showPractice],
  ['question', showQuestionScenario],
  ['mock', showMockExam],
  ['exam', showExam],
  ['reviews', showReviews],
  ['review', showReview],
  ['standing', showStanding],
  ['scenarios', showScenarios],
  ['scenario', showScenario],
  ['yaml', showOwnScenario],
]);

let leaving = new AbortController();
/** @type {Place | undefined} */
let present;

/** @param {Place} place */
async function showWithoutJspi(place) {
  place.root.replaceChildren(
    h(
      'div.p-sheet',
      null,
      h('h1', null, 'This browser cannot run the cluster'),
      h(
        'p',
        null,
        'The playground needs WebAssembly with JavaScript Promise Integration (JSPI). Chrome and Edge have ' +
          'it since version 137, Firefox since 153, and Safari since 27.',
      ),
      h('p', null, linkButton('recordings.html', 'Watch the recorded scenarios')),
    ),
  );
}

/**
 * @param {Place} place
 * @param {() => unknown} work
 */
async function reportFailure(place, work) {
  try {
    await work();
  } catch (error) {
    if (place.left.aborted) return;
    place.root.querySelector('.p-loading')?.remove();
    showMessage(error instanceof Error ? error.message || error.name : String(error));
  }
}

function show() {
  leaving.abort();
  leaving = new AbortController();
  // Each part gets elements of its own, so one that answers late draws into nothing.
  const [root, tools] = [h('div', null, h('p.p-sheet.p-loading', {role: 'status'}, 'Loading …')), h('div', null)];
  document.querySelector('#view')?.replaceChildren(root);
  document.querySelector('#tools')?.replaceChildren(tools);
  showMessage('');
  const link = new URLSearchParams(location.hash.slice(1, MAX_LINK));
  const place = (present = {root, tools, link, left: leaving.signal, actions: {dismiss: () => showMessage('')}});
  const part = HAS_JSPI ? (PARTS.get([...link.keys()][0]) ?? showWelcome) : showWithoutJspi;
  return reportFailure(place, () => {
    if (location.hash.length > MAX_LINK) throw new Error('This link is longer than 32 KiB.');
    return part(place);
  });
}

addEventListener('click', ({target}) => {
  const pressed = target instanceof Element && target.isConnected ? target.closest('[data-do]') : null;
  const place = present;
  // The stage has actions of its own.
  if (place && pressed instanceof HTMLElement && !pressed.closest('.s-page'))
    void reportFailure(place, () => place.actions[pressed.dataset.do ?? '']?.(pressed.dataset.with ?? ''));
});
addEventListener('hashchange', show);
// The first page gets the network to itself, before the engine is fetched. The part that needs the engine reports a
// failure. The service worker then finds it in the browser's HTTP cache.
void show()
  .then(() => Promise.allSettled([HAS_JSPI && compile(ENGINE_DIGEST)]))
  .then(() => keepOffline().catch((error) => showMessage(`The playground will not work offline: ${error.message}`)));
