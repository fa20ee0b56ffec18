// Shows the place of a URL on the stage, and says which place the stage shows. In the embedded form, it also keeps the
// viewer within the range of steps.
/** @import {Stage} from '../view/stage.js' */
/** @import {Place} from './place.js' */
import {placeText} from './place.js';

const PAUSE_BEFORE_LOOP = 6000; // ms
const LONGEST_RESERVED = 300; // characters; the rare longer caption takes room from the picture

export class Viewing {
  /**
   * @param {Stage} stage
   * @param {(place: string) => void} onMoved
   */
  constructor(stage, onMoved) {
    this.stage = stage;
    this.onMoved = onMoved;
    /** @type {Place} */
    this.asked = {};
    this.told = placeText(this.place);
    this.wasPlaying = false;
    this.wasAtEnd = false;
    this.loopTimer = 0;
    const play = stage.actions.play;
    stage.actions.play = (argument) => (this.isAtEndOfRange ? this.playFrom(this.range[0]) : play(argument));
    stage.onDrawn = () => this.onDrawn();
    addEventListener('resize', () => this.fitAnew(), {signal: stage.closing.signal});
    stage.closing.signal.addEventListener('abort', () => clearTimeout(this.loopTimer));
  }

  /** @returns {Place} */
  get place() {
    const {index, choice, hasStory} = this.stage.player;
    const {isShort, showsQuiet, followed} = choice;
    return {step: index + 1, showsAll: hasStory && !isShort, showsQuiet, followed};
  }

  // The first and the last index that the viewer can reach.
  get range() {
    const end = this.stage.player.stops.length;
    const {step = 0, lastStep = end} = this.asked.isEmbedded ? this.asked : {};
    return [Math.min(step, lastStep, end) - 1, Math.min(lastStep, end) - 1];
  }

  get isAtEndOfRange() {
    return Boolean(this.asked.isEmbedded) && this.stage.player.index >= this.range[1];
  }

  /** @param {Place} place one without a step leaves the viewer where they are, unless it is embedded */
  show(place) {
    const {player} = this.stage;
    this.asked = place;
    if (place.isEmbedded) document.documentElement.dataset.form = 'embed';
    else delete document.documentElement.dataset.form;
    if (place.step !== undefined || place.isEmbedded || place.showsAll || place.followed) {
      const followed = place.followed ?? '';
      player.choose({isShort: !place.showsAll && !followed, showsQuiet: Boolean(place.showsQuiet), followed});
      player.pauseAt((place.step ?? 0) - 1);
    }
    // The URL names the step again when the viewer comes back from another tab.
    this.told = player.index < 0 || place.step !== undefined ? placeText(this.place) : '';
    if (place.motion) this.playFrom(player.index);
    this.fitAnew();
  }

  /** @param {number} index */
  playFrom(index) {
    const {player} = this.stage;
    player.goTo(index);
    player.mode = 'playing';
    player.shownAt = performance.now();
    this.stage.update();
  }

  // An embedded caption is as high as its longest sentence needs, so that the picture has the same room at each step.
  fitAnew() {
    const {root, player} = this.stage;
    if (this.asked.isEmbedded) {
      const [first, last] = this.range;
      const steps = player.stops.slice(Math.max(0, first), last + 1).map((number) => player.timeline.at(number));
      const longest = steps.map((step) => step?.text ?? '').reduce((a, b) => (b.length > a.length ? b : a), '');
      root.style.removeProperty('--caption');
      root.querySelector('.s-sentence')?.replaceChildren(longest.slice(0, LONGEST_RESERVED));
      root.style.setProperty('--caption', root.querySelector('.s-caption')?.getBoundingClientRect().height + 'px');
    }
    this.stage.draw();
  }

  onDrawn() {
    const {player, root} = this.stage;
    const [first, last] = this.range;
    const isPlaying = player.mode === 'playing';
    const hasEnded = (this.wasPlaying || isPlaying) && player.index >= last;
    this.wasPlaying = isPlaying && !hasEnded;
    if (player.index < first || player.index > last || (isPlaying && hasEnded)) {
      this.wasPlaying = hasEnded;
      player.pauseAt(Math.max(first, Math.min(last, player.index)));
      return this.stage.draw();
    }
    if (player.index === last && !this.wasAtEnd && parent !== window) parent.postMessage({kubeloop: 'end'}, '*');
    this.wasAtEnd = player.index === last;
    if (player.index < last) clearTimeout(this.loopTimer);
    if (hasEnded && this.asked.motion === 'loop')
      this.loopTimer = setTimeout(() => this.playFrom(first), PAUSE_BEFORE_LOOP);
    const text = placeText(this.place);
    if (text === this.told || root.offsetParent === null || document.documentElement.dataset.form) return;
    this.told = text;
    this.onMoved(text);
  }
}
