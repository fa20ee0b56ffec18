// All that the parts of the stage need to draw one moment.
/** @import {Picture, Source, Step} from '../model/types.js' */
/** @import {Layout} from '../model/layout.js' */
/** @import {Player} from '../model/player.js' */
/** @import {Route} from '../model/route.js' */
/** @import {Answers} from './answers.js' */
import {layOut} from '../model/layout.js';
import {routeOf} from '../model/route.js';

/**
 * @typedef {object} Moment
 * @property {Source} source
 * @property {Player} player
 * @property {Answers} answers
 * @property {Picture} picture
 * @property {Layout} layout
 * @property {Step | undefined} step
 * @property {number} number of the step; animations begin anew when it changes
 * @property {Route} route
 * @property {string} about the key of the step's object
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
  const about = step?.about ?? '';
  const isPresent = source.isLive && player.mode !== 'paused' && player.isAtEnd;
  const present = source.now?.() ?? Date.now() * 1000;
  return {
    source,
    player,
    answers,
    picture: timeline.picture,
    layout: layOut(timeline.picture),
    step,
    number: player.stops[player.index] ?? -1,
    route: routeOf(step),
    about,
    selected,
    now: isPresent ? present : (step?.t ?? timeline.at(timeline.place - 1)?.t ?? source.began),
    isPresent,
  };
}
