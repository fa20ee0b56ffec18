// Fits the picture of the short story into the room that it has, and draws it. One size serves all frames, so that
// nothing jumps from step to step.
/** @import {Frame, Story} from '../../model/story.js' */
import {h, morph} from '../elements.js';
import {arrowsOf} from './arrows.js';
import {storyScene} from './scene.js';

const MEASURED_FRAMES = 40;
const LEAST_GROWTH = 1.2;
const SMALLEST_FOR_ONE_ROW = 12;
const LEAST_COLUMNS = 28; // the picture is at least so many em wide
// In sixteenths of a rem, each with whether details are left out. If the last is too large, the picture scrolls.
const SIZES = [
  ...[22, 20, 18, 17, 16, 15, 14, 13, 12].map((size) => ({size, isCompact: false})),
  ...[14, 13, 12, 11, 10, 9, 8].map((size) => ({size, isCompact: true})),
];

/**
 * @typedef {object} Fit
 * @property {number} size
 * @property {boolean} isCompact
 * @property {boolean} [isCrowded] the actors do not fit into one row, so only the one that acts is shown
 * @property {number[]} [heights] of the rows, in em: the greatest of all frames
 * @property {number} [room] the height for which it was found
 */

/**
 * @param {HTMLElement} scene
 * @param {Fit} fit
 */
function applyFit(scene, {size, isCompact, isCrowded = false, heights = []}) {
  scene.style.setProperty('--size', size / 16 + 'rem');
  scene.toggleAttribute('data-compact', isCompact);
  scene.toggleAttribute('data-crowded', isCrowded);
  for (const [row, height] of heights.entries()) scene.style.setProperty('--row-' + row, height + 'em');
}

/** @param {Element} element */
function heightOf(element) {
  return Math.ceil(element.getBoundingClientRect().height);
}

/**
 * Whether the children of the element take more than one row.
 * @param {Element} element
 */
function wraps(element) {
  return new Set([...element.children].map((child) => Math.round(child.getBoundingClientRect().top))).size > 1;
}

/**
 * @param {HTMLElement[]} scenes
 * @param {Fit} size
 * @param {HTMLElement} view
 */
function trySize(scenes, size, view) {
  applyFit(scenes[0], size);
  const isCrowded = [...scenes[0].querySelectorAll('.s-cast')].some(wraps);
  for (const scene of scenes) applyFit(scene, {...size, isCrowded});
  const rows = scenes.map((scene) => [...scene.children].map(heightOf));
  const heights = rows[0].map((_, row) => Math.max(...rows.map((ofScene) => ofScene[row] ?? 0)));
  const needed = heights.reduce((sum, height, row) => sum + height - rows[0][row], heightOf(scenes[0]));
  const em = parseFloat(getComputedStyle(scenes[0]).fontSize);
  return {
    fit: {...size, isCrowded, heights: heights.map((height) => height / em), room: view.clientHeight},
    isInside: needed <= view.clientHeight && scenes.every((scene) => scene.scrollWidth <= view.clientWidth),
    hasStacks: scenes.some((scene) => [...scene.querySelectorAll('.s-pods')].some(wraps)),
  };
}

/**
 * Lays the frames out unseen, in smaller and smaller sizes. An arrow to a pod below another one passes behind that, so
 * a somewhat smaller size is better if it puts the pods side by side.
 * @param {HTMLElement} view
 * @param {Story} story
 * @returns {Fit}
 */
function findFit(view, story) {
  const frames = [...story.frames.values()];
  const stride = Math.ceil(frames.length / MEASURED_FRAMES);
  const scenes = frames.filter((_, place) => place % stride === 0).map((frame) => storyScene(story, frame));
  const trial = h('div.s-trial', null, scenes);
  view.append(trial);
  let best;
  for (const size of SIZES.filter(({size, isCompact}) => isCompact || size * LEAST_COLUMNS <= view.clientWidth)) {
    if (best?.isInside && !best.hasStacks) break;
    if (best?.isInside && size.size < Math.max(SMALLEST_FOR_ONE_ROW, best.fit.size * 0.75)) continue;
    const tried = trySize(scenes, size, view);
    if (!best?.isInside || (tried.isInside && !tried.hasStacks)) best = tried;
  }
  trial.remove();
  return best?.fit ?? SIZES[0];
}

export class StoryView {
  /** @param {Story} story */
  constructor(story) {
    this.story = story;
    /** @type {Fit} */
    this.fit = {size: 16, isCompact: false};
    this.fittedTo = '';
  }

  /**
   * @param {Frame} frame
   * @param {number} dwell for how many milliseconds it is played; 0 while paused
   */
  scene(frame, dwell) {
    const scene = storyScene(this.story, frame);
    scene.append(h('svg.s-arrows', {'aria-hidden': 'true'}));
    scene.toggleAttribute('data-playing', dwell > 0);
    scene.style.setProperty('--dwell', dwell + 'ms');
    applyFit(scene, this.fit);
    return scene;
  }

  /**
   * Call it when scene() is on the page.
   * @param {HTMLElement} root of the stage
   * @param {Frame} frame
   */
  finish(root, frame) {
    const [scene, arrows] = [root.querySelector('.s-story'), root.querySelector('.s-arrows')];
    const view = scene?.parentElement;
    if (!(scene instanceof HTMLElement) || !(arrows instanceof SVGElement) || !view?.clientWidth) return;
    const surroundings = [view.offsetWidth, root.offsetHeight, getComputedStyle(view).font].join();
    // In an article, a long caption takes room from the picture. That grows again only if it gains much.
    const growth = view.offsetHeight / (this.fit.room ?? 1);
    if (surroundings !== this.fittedTo || growth < 1 || growth > LEAST_GROWTH) {
      scene.hidden = true; // else its scrollbar would take room
      this.fit = findFit(view, this.story);
      this.fittedTo = surroundings;
      scene.hidden = false;
      applyFit(scene, this.fit);
    }
    morph(arrows, h('svg', null, arrowsOf(scene, frame)));
  }
}
