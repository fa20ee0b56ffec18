// A divider between two panes, which a pointer or the arrow keys move.
import {h} from './parts.js';

const [SMALLEST, LARGEST] = [15, 85]; // percent
const KEY_STEPS = new Map([
  ['ArrowLeft', -5],
  ['ArrowUp', -5],
  ['ArrowRight', 5],
  ['ArrowDown', 5],
]);

/**
 * Put it after `pane`, in a flex container of either direction. It sets --share of the pane.
 * @param {HTMLElement} pane
 * @param {string} label
 * @param {number} percent that the pane has at first
 */
export function divider(pane, label, percent) {
  const range = {'aria-valuemin': SMALLEST, 'aria-valuemax': LARGEST};
  const bar = h('div.p-divider', {'role': 'separator', 'tabindex': 0, 'aria-label': label, 'title': label, ...range});
  const isUpright = () => bar.offsetHeight > bar.offsetWidth;
  const move = (/** @type {number} */ wanted) => {
    percent = Math.min(Math.max(wanted, SMALLEST), LARGEST);
    pane.style.setProperty('--share', percent + '%');
    bar.setAttribute('aria-valuenow', percent.toFixed());
  };
  bar.onfocus = () => bar.setAttribute('aria-orientation', isUpright() ? 'vertical' : 'horizontal');
  bar.onpointerdown = (event) => {
    event.preventDefault();
    bar.setPointerCapture(event.pointerId);
  };
  bar.onpointermove = ({pointerId, clientX, clientY}) => {
    if (!bar.parentElement || !bar.hasPointerCapture(pointerId)) return;
    const {x, y, width, height} = bar.parentElement.getBoundingClientRect();
    move(100 * (isUpright() ? (clientX - x) / width : (clientY - y) / height));
  };
  bar.onkeydown = (event) => {
    if (!KEY_STEPS.has(event.key)) return;
    event.preventDefault();
    event.stopPropagation(); // the diagram takes keys from the whole window
    move(percent + (KEY_STEPS.get(event.key) ?? 0));
  };
  move(percent);
  return bar;
}
