// The part of a report's URL that says what the diagram shows: "step-5", "step-40/all", "embed/step-3-9/loop". Pure.

/**
 * @typedef {object} Place
 * @property {boolean} [isEmbedded] only the picture, the caption and Play
 * @property {number} [step] as the caption counts it; 0 is before the first
 * @property {number} [lastStep] of an embedded range
 * @property {boolean} [showsAll] all steps are shown and counted, instead of the short story
 * @property {boolean} [showsQuiet] the heartbeats too
 * @property {string} [motion] "play" starts to play, and "loop" also starts again after the last step
 * @property {string} [followed] the key of a pod
 */

const PLACE =
  /^(?:stage\/|(embed)\/)?(?:step-(\d+)(?:-(\d+))?\/)?(all\/|heartbeats\/)?(?:(play|loop)\/)?(?:follow\/(.+)\/)?$/;

/**
 * @param {string} text
 * @returns {Place | undefined} undefined if it names another part of the report, or nothing
 */
export function parsePlace(text) {
  const match = PLACE.exec(text + '/');
  if (!match) return undefined;
  const [, embed, step, lastStep, all, motion, followed] = match;
  return {
    isEmbedded: Boolean(embed),
    step: step ? Number(step) : undefined,
    lastStep: lastStep ? Number(lastStep) : undefined,
    showsAll: Boolean(all),
    showsQuiet: all === 'heartbeats/',
    motion,
    followed,
  };
}

/** @param {Place} place */
export function placeText({isEmbedded, step, lastStep, showsAll, showsQuiet, motion, followed}) {
  const steps = step !== undefined && `step-${step}${lastStep === undefined ? '' : '-' + lastStep}`;
  const detail = showsQuiet ? 'heartbeats' : showsAll && 'all';
  return [isEmbedded && 'embed', steps, detail, motion, followed && 'follow/' + followed]
    .filter(Boolean)
    .join('/');
}
