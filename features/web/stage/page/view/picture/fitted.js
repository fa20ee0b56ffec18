// Fits the picture into the room that it has, and draws it. One size serves all frames of a story as far as it can, so
// that little jumps from step to step.
/** @import {Frame, Story} from '../../model/story.js' */
/** @import {Source} from '../../model/types.js' */
import {h, morph} from '../elements.js';
import {arrowsOf} from './arrows.js';
import {shotOf} from './pieces.js';
import {sceneOf} from './scene.js';

const SAMPLED_FRAMES = 16;
const MEASURED_FRAMES = 3; // the fullest of the samples
const LEAST_COLUMNS = 28; // the picture is at least so many em wide
const LARGEST_BY_ITSELF = 16;
const SMALLEST_SINGLE = 12;
const EMPTIER = 0.7; // a single step with this share of the text may be larger again
// In sixteenths of a rem, each with whether details are left out. If the last is too large, the picture scrolls.
const SIZES = [
  ...[22, 20, 18, 17, 16, 15, 14, 13, 12].map((size) => ({size, isCompact: false})),
  ...[13, 12, 11, 10, 9, 8].map((size) => ({size, isCompact: true})),
];

/**
 * @typedef {object} Fit
 * @property {number} size
 * @property {boolean} isCompact
 * @property {number[]} [heights] of the rows, in em: the greatest of the measured frames
 */

/**
 * @param {HTMLElement} scene
 * @param {Fit} fit
 */
function applyFit(scene, {size, isCompact, heights = []}) {
  scene.style.setProperty('--size', size / 16 + 'rem');
  scene.toggleAttribute('data-compact', isCompact);
  for (const row of [...scene.children].keys()) scene.style.setProperty('--row-' + row, (heights[row] ?? 0) + 'em');
}

/** @param {Element} element */
function heightOf(element) {
  return Math.ceil(element.getBoundingClientRect().height);
}

/** @param {Element} scene */
function textLength(scene) {
  return scene.textContent?.length ?? 0;
}

/**
 * The first size that is large enough, by bisection; the last if none is.
 * @param {Fit[]} sizes
 * @param {(size: Fit) => boolean} fits
 */
function largest(sizes, fits) {
  let [low, high] = [0, sizes.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    [low, high] = fits(sizes[middle]) ? [low, middle] : [middle + 1, high];
  }
  return sizes[low];
}

/**
 * Lays the fullest frames out unseen.
 * @param {HTMLElement} view
 * @param {HTMLElement[]} scenes
 * @param {Fit[]} sizes
 * @returns {Fit}
 */
function fitOfAll(view, scenes, sizes) {
  const trial = h('div.s-trial', null, scenes);
  view.append(trial);
  const tried = new Map();
  const fits = (/** @type {Fit} */ size) => {
    for (const scene of scenes) applyFit(scene, size);
    const rows = scenes.map((scene) => [...scene.children].map(heightOf));
    const heights = rows[0].map((_, row) => Math.max(...rows.map((ofScene) => ofScene[row] ?? 0)));
    const needed = heights.reduce((sum, height, row) => sum + height - rows[0][row], heightOf(scenes[0]));
    const em = parseFloat(getComputedStyle(scenes[0]).fontSize);
    const isInside = needed <= view.offsetHeight && scenes.every((scene) => scene.scrollWidth <= view.offsetWidth);
    if (isInside) tried.set(size, {...size, heights: heights.map((height) => height / em)});
    return isInside;
  };
  const size = largest(sizes, fits);
  trial.remove();
  return tried.get(size) ?? size;
}

export class FittedPicture {
  /** @param {Source} source */
  constructor(source) {
    this.source = source;
    /** @type {Map<string, Fit>} by the room */
    this.known = new Map();
    /** @type {Fit} */
    this.fit = {size: 16, isCompact: false};
    this.shrunkAt = 0; // the length of the text for which single steps have last become smaller
    /** @type {HTMLElement[] | undefined} */
    this.fullest = undefined;
  }

  /**
   * @param {{story: Story, frame: Frame}} shown
   * @param {number} dwell for how many milliseconds it is played; 0 while paused
   */
  scene({story, frame}, dwell) {
    this.shot = shotOf(story, frame, this.source);
    const scene = sceneOf(this.shot);
    scene.append(h('svg.s-arrows', {'aria-hidden': 'true'}));
    scene.toggleAttribute('data-playing', dwell > 0 && !frame.single);
    scene.style.setProperty('--dwell', dwell + 'ms');
    applyFit(scene, this.fit);
    return scene;
  }

  /** @param {Story} story */
  fullestOf(story) {
    const frames = [...story.frames.values()];
    const samples = frames.filter((_, place) => place % Math.ceil(frames.length / SAMPLED_FRAMES) === 0);
    const scenes = samples.map((frame) => sceneOf(shotOf(story, frame, this.source)));
    return scenes.sort((a, b) => textLength(b) - textLength(a)).slice(0, MEASURED_FRAMES);
  }

  /**
   * Call it when scene() is on the page.
   * @param {HTMLElement} root of the stage
   */
  finish(root) {
    const [scene, arrows, shot] = [root.querySelector('.s-scene'), root.querySelector('.s-arrows'), this.shot];
    const view = scene?.parentElement;
    if (!(scene instanceof HTMLElement) || !(arrows instanceof SVGElement) || !view?.clientWidth || !shot) return;
    const isSingle = Boolean(shot.frame.single);
    // The groups of one frame may be many times those of the others, so each frame finds its own size.
    const isByItself = isSingle || shot.groupsNodes;
    const sizes = SIZES.filter(({size, isCompact}) => isCompact || size * LEAST_COLUMNS <= view.offsetWidth).filter(
      ({size}) => (!isByItself || size <= LARGEST_BY_ITSELF) && (!isSingle || size >= SMALLEST_SINGLE),
    );
    const room = [isSingle, view.offsetWidth, view.offsetHeight, getComputedStyle(view).font].join();
    if (isSingle && textLength(scene) < this.shrunkAt * EMPTIER) this.known.delete(room);
    let fit = this.known.get(room);
    fit ??= isByItself ? sizes[0] : fitOfAll(view, (this.fullest ??= this.fullestOf(shot.story)), sizes);
    const fits = (/** @type {Fit} */ size) => {
      applyFit(scene, size);
      return heightOf(scene) <= view.offsetHeight + 1 && scene.scrollWidth <= view.offsetWidth;
    };
    const place = sizes.findIndex(({size, isCompact}) => size === fit.size && isCompact === fit.isCompact);
    this.fit = fits(fit) ? fit : (sizes.slice(place).find(fits) ?? sizes[sizes.length - 1]);
    if (isSingle && (this.fit !== fit || !this.known.has(room))) this.shrunkAt = textLength(scene);
    this.known.set(room, isSingle ? this.fit : fit);
    morph(arrows, h('svg', null, arrowsOf(scene, shot)));
  }
}
