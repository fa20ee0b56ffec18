// The steps that a tab knows, and the viewer's place among them. It keeps the picture of that place, and moves it
// forwards and back step by step. Steps are numbered from 0, and keep their number when older ones are dropped.
/** @import {Picture, Step} from './types.js' */
/** @import {Undo} from './picture.js' */
import {applyStep, undoStep} from './picture.js';

export class Timeline {
  /** @param {number} [limit] how many steps it keeps */
  constructor(limit = Infinity) {
    this.limit = limit;
    /** @type {Picture} */
    this.picture = new Map();
    /** @type {Step[]} */
    this.steps = [];
    /** @type {Undo[]} one for each step that is applied */
    this.undos = [];
    this.first = 0;
  }

  // The number of the step after the last.
  get end() {
    return this.first + this.steps.length;
  }

  // The number of the first step that the picture does not have.
  get place() {
    return this.first + this.undos.length;
  }

  /**
   * @param {number} number
   * @returns {Step | undefined}
   */
  at(number) {
    return this.steps[number - this.first];
  }

  /**
   * Forgets all steps.
   * @param {Picture} picture
   */
  restart(picture) {
    this.first = this.end;
    this.picture = picture;
    this.steps = [];
    this.undos = [];
  }

  /**
   * A viewer who stands among the steps that are dropped is moved on.
   * @param {Step[]} steps
   */
  append(steps) {
    for (const step of steps) this.steps.push(step);
    const surplus = this.steps.length - this.limit;
    if (surplus <= 0) return;
    this.seek(Math.max(this.place, this.first + surplus));
    this.steps.splice(0, surplus);
    this.undos.splice(0, surplus);
    this.first += surplus;
  }

  /** @param {number} place */
  seek(place) {
    const wanted = Math.max(0, Math.min(this.steps.length, place - this.first));
    while (this.undos.length < wanted) this.undos.push(applyStep(this.picture, this.steps[this.undos.length]));
    while (this.undos.length > wanted) undoStep(this.picture, this.undos.pop() ?? []);
  }

  /**
   * The steps that the picture has, the latest first.
   * @returns {Generator<Step>}
   */
  *past() {
    for (let index = this.undos.length - 1; index >= 0; --index) yield this.steps[index];
  }
}
