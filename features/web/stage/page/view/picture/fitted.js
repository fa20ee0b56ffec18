// Fits the picture into the room that it has, and draws it. One size serves all frames of a story as far as it can, so
// that little jumps from step to step.
/** @import {Story} from '../../model/story.js' */
/** @import {Source} from '../../model/types.js' */
/** @import {Moment} from '../moment.js' */
/** @import {Shot} from './pieces.js' */
import {singleStep} from '../../model/single_step.js';
import {h, morph} from '../elements.js';
import {arrowsOf} from './arrows.js';
import {shotOf} from './pieces.js';
import {sceneOf} from './scene.js';

const SAMPLED_FRAMES = 16;
const MEASURED_FRAMES = 3; // the fullest of the samples
const LEAST_COLUMNS = 28; // the picture is at least so many em wide
const LARGEST_BY_ITSELF = 16;
const [SMALLEST_SINGLE, SMALLEST_ON_PAGE] = [12, 8]; // an embedded or a saved picture cannot scroll, and may be smaller
const PHONE = 560; // px, as in the style
const EMPTIER = 0.7; // a single step with this share of the text may be larger again
// In sixteenths of a rem, each with whether details are left out. If the last is too large, the picture scrolls.
const SIZES = [
  ...[22, 20, 18, 17, 16, 15, 14, 13, 12].map((size) => ({size, isCompact: false})),
  ...[13, 12, 11, 10, 9, 8, 7, 6, 5].map((size) => ({size, isCompact: true})),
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

/**
 * @param {Story} story
 * @param {Source} source
 */
function fullestOf(story, source) {
  const frames = [...story.frames.values()];
  const samples = frames.filter((_, place) => place % Math.ceil(frames.length / SAMPLED_FRAMES) === 0);
  const scenes = samples.map((frame) => sceneOf(shotOf(story, frame, source)));
  return scenes.sort((a, b) => textLength(b) - textLength(a)).slice(0, MEASURED_FRAMES);
}

/**
 * Scrolls to the nodes if a panel has left no room for them.
 * @param {HTMLElement} view
 */
function revealNodes(view) {
  const top = /** @type {HTMLElement | null} */ (view.querySelector('.s-nodes'))?.offsetTop ?? 0;
  view.scrollTop = top > view.offsetHeight * 0.75 ? top : 0;
}

export class FittedPicture {
  /** @param {Story | undefined} story */
  constructor(story) {
    this.story = story;
    /** @type {Map<string, Fit>} by the room */
    this.known = new Map();
    /** @type {Fit} */
    this.fit = {size: 16, isCompact: false};
    this.shrunkAt = 0; // the length of the text for which single steps have last become smaller
    /** @type {HTMLElement[] | undefined} */
    this.fullest = undefined;
    this.drawn = ''; // all that the present picture depends on
    this.room = '';
    this.hasTimers = false;
  }

  /**
   * Does nothing if the picture would be the same.
   * @param {HTMLElement} view
   * @param {Moment} moment
   */
  draw(view, {source, player, picture, number, now, isPresent, selected}) {
    const [{isShort, followed}, {timeline}] = [player.choice, player];
    // The objects with which every cluster begins have only their panel.
    const named = isShort || (picture.get(selected)?.system && !picture.get(selected)?.phase) ? '' : selected;
    const dwell = isShort && player.mode === 'playing' ? player.dwell(0) : 0;
    const {form} = document.documentElement.dataset;
    const room = [isShort, form, view.offsetWidth, view.offsetHeight, getComputedStyle(view).font].join();
    const second = this.hasTimers && Math.floor(now / 1e6);
    const drawn = [room, number, timeline.first, timeline.place, named, followed, dwell, isPresent, second].join();
    if (this.drawn === drawn) return;
    this.drawn = drawn;
    const told = isShort && this.story?.frames.get(number);
    const {story, frame} =
      this.story && told ? {story: this.story, frame: told} : singleStep(player, now, named, this.story);
    this.hasTimers = frame.timers.length > 0;
    const shot = shotOf(story, frame, source);
    const fresh = sceneOf(shot);
    fresh.append(h('svg.s-arrows', {'aria-hidden': 'true'}));
    fresh.toggleAttribute('data-playing', dwell > 0);
    fresh.style.setProperty('--dwell', dwell + 'ms');
    applyFit(fresh, this.fit);
    morph(view, h('div', null, fresh));
    if (!view.clientWidth) return;
    const scene = /** @type {HTMLElement} */ (view.firstElementChild);
    this.fitInto(view, scene, shot, room);
    if (room !== this.room && view.offsetWidth <= PHONE) revealNodes(view);
    this.room = room;
    morph(/** @type {SVGElement} */ (scene.lastElementChild), h('svg', null, arrowsOf(scene, shot)));
  }

  /**
   * @param {HTMLElement} view
   * @param {HTMLElement} scene
   * @param {Shot} shot
   * @param {string} room
   */
  fitInto(view, scene, shot, room) {
    const isSingle = Boolean(shot.frame.single);
    // The groups of one frame may be many times those of the others, so each frame finds its own size.
    const isByItself = isSingle || shot.groupsNodes;
    const least = document.documentElement.dataset.form ? 0 : isSingle ? SMALLEST_SINGLE : SMALLEST_ON_PAGE;
    const sizes = SIZES.filter(({size, isCompact}) => isCompact || size * LEAST_COLUMNS <= view.offsetWidth).filter(
      ({size}) => (!isByItself || size <= LARGEST_BY_ITSELF) && size >= least,
    );
    if (isSingle && textLength(scene) < this.shrunkAt * EMPTIER) this.known.delete(room);
    let fit = this.known.get(room);
    fit ??= isByItself ? sizes[0] : fitOfAll(view, (this.fullest ??= fullestOf(shot.story, shot.source)), sizes);
    const fits = (/** @type {Fit} */ size) => {
      applyFit(scene, size);
      return heightOf(scene) <= view.offsetHeight + 1 && scene.scrollWidth <= view.offsetWidth;
    };
    const place = sizes.findIndex(({size, isCompact}) => size === fit.size && isCompact === fit.isCompact);
    this.fit = fits(fit) ? fit : (sizes.slice(place).find(fits) ?? sizes[sizes.length - 1]);
    if (isSingle && (this.fit !== fit || !this.known.has(room))) this.shrunkAt = textLength(scene);
    this.known.set(room, isSingle ? this.fit : fit);
  }
}
