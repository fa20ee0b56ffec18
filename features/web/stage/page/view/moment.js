// All that the parts of the stage need to draw one moment.
/** @import {Picture, Source, Step} from '../model/types.js' */
/** @import {Player} from '../model/player.js' */
/** @import {Answers} from './answers.js' */

/**
 * @typedef {object} Moment
 * @property {Source} source
 * @property {Player} player
 * @property {Answers} answers
 * @property {Picture} picture
 * @property {Step | undefined} step
 * @property {number} number of the step; animations begin anew when it changes
 * @property {string} selected the key of the object in the panel
 * @property {number} now the time of the cluster
 * @property {boolean} isPresent a running cluster is shown as it is now
 */

/**
 * @param {Source} source
 * @param {Player} player
 * @param {Answers} answers
 * @param {string} selected
 * @returns {Moment}
 */
export function momentOf(source, player, answers, selected) {
  const {step, timeline} = player;
  const isPresent = source.isLive && player.mode !== 'paused' && player.isAtEnd;
  const present = source.now?.() ?? Date.now() * 1000;
  return {
    source,
    player,
    answers,
    picture: timeline.picture,
    step,
    number: player.stops[player.index] ?? -1,
    selected,
    now: isPresent ? present : (step?.t ?? timeline.at(timeline.place - 1)?.t ?? source.began),
    isPresent,
  };
}
