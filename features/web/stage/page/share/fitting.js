// Makes the picture smaller until all of it is seen, for an embedded report and for a saved step, where nobody scrolls.
// The stage's sizes are in rem, so one variable on the root element scales it (style/6_share.css).

const SMALLEST_SCALE = 0.55;
const SHRINKAGE = 0.96;
const LONGEST_RESERVED = 300; // characters; the rare longer caption takes room from the picture

/** @param {number} scale */
export function setScale(scale) {
  document.documentElement.style.setProperty('--scale', String(scale));
}

/**
 * Makes the caption as high as its longest sentence needs, so that the picture has the same room at every step.
 * The stage has to be drawn again afterwards.
 * @param {HTMLElement} root of the stage
 * @param {string[]} sentences
 */
export function reserveCaption(root, sentences) {
  const longest = sentences.reduce((a, b) => (b.length > a.length ? b : a), '');
  root.style.removeProperty('--caption');
  root.querySelector('.s-sentence')?.replaceChildren(longest.slice(0, LONGEST_RESERVED));
  root.style.setProperty('--caption', root.querySelector('.s-caption')?.getBoundingClientRect().height + 'px');
}

/**
 * @param {HTMLElement} root of the stage
 * @param {number} scale the present one
 * @returns {number} the new one, which is never larger
 */
export function shrinkToFit(root, scale) {
  // The picture fits itself, as far as it can.
  const view = root.querySelector('.s-view');
  while (scale * SHRINKAGE >= SMALLEST_SCALE && view && view.scrollHeight > view.clientHeight + 1) {
    scale *= SHRINKAGE;
    setScale(scale);
  }
  return scale;
}
