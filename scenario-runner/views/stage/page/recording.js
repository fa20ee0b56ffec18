// Where the page of a report begins: it puts a recorded run on the stage. report/page/90_page.js calls it.
/** @import {Source, Step} from './model/types.js' */
import {Player} from './model/player.js';
import {Timeline} from './model/timeline.js';
import {Stage} from './view/stage.js';

/**
 * @typedef {object} Recording
 * @property {Step[]} steps
 * @property {number} began
 * @property {string} store
 * @property {Source['logs']} logs
 */

/**
 * @param {HTMLElement} root
 * @param {Recording} recording
 * @param {string} title
 * @param {string} description
 */
export function showRecording(root, {steps, began, store, logs}, title, description) {
  const player = new Player(new Timeline(), false);
  player.take(steps, 0);
  const opening = description + ' Press Play, or → for the first step.';
  const stage = new Stage(root, {title, opening, store, began, logs, isLive: false, daemons: []}, player);
  // `kubeloop run --ui` serves the page; a file waits for its viewer.
  if (location.search.includes('token=') && location.pathname === '/') player.mode = 'playing';
  player.shownAt = performance.now();
  stage.update();
  stage.draw();
  return stage;
}
