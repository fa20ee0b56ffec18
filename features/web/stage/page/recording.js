// Puts a recorded run on the stage.
/** @import {Source, Step} from './model/types.js' */
/** @import {Run} from './report/run.js' */
import {Player} from './model/player.js';
import {entriesOf, recordedProblems} from './model/problems.js';
import {Timeline} from './model/timeline.js';
import {findingCard} from './view/problems.js';
import {Stage} from './view/stage.js';

/**
 * @typedef {object} Recording
 * @property {Step[]} steps
 * @property {number} began
 * @property {string} store
 * @property {string[]} daemons
 * @property {boolean} isCut
 * @property {Source['logs']} logs
 */

/**
 * @param {HTMLElement} root
 * @param {Run} run
 * @param {string} title
 * @param {string} description
 */
export function showRecording(root, {stage: {steps, ...recorded}, steps: scenarioSteps, verdict}, title, description) {
  const {began} = recorded;
  const scenario = scenarioSteps.map((step) => ({...step, from: began + step.from, to: began + step.to}));
  const player = new Player(new Timeline(), false);
  player.take(steps, 0);
  const opening = description + ' Press Play, or → for the first step.';
  const stage = new Stage(root, {...recorded, title, opening, scenario, isLive: false}, player);
  // A run that has not passed is shown as it ended. But the story of a question tells of a failed check.
  const showsEnd = verdict === 'error' || (verdict !== 'passed' && !player.question?.question);
  player.choose({isShort: !showsEnd});
  if (showsEnd) player.goLive();
  // `kubeloop run --ui` serves the page; a file waits for its viewer.
  else if (location.search.includes('token=') && location.pathname === '/') player.mode = 'playing';
  player.shownAt = performance.now();
  stage.update();
  stage.draw();
  return {stage, showsEnd};
}

/**
 * What is wrong at the end of the run. The buttons have the actions of the stage.
 * @param {Stage} stage
 */
export function finalFindings({player, source}) {
  const {timeline, stops} = player;
  const {objects} = recordedProblems({timeline, stops, index: stops.length}, source.scenario ?? []);
  return entriesOf(objects).map((entry) => findingCard({player, picture: new Map()}, entry, Infinity));
}
