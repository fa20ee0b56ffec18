// Saves the present step, or another part of the page, as an image file.
/** @import {Stage} from '../view/stage.js' */
import {download} from '../view/elements.js';
import {drawingOf} from './drawing.js';

const PNG_WIDTH = 1920;

/**
 * "Shop: version 2" -> "Shop-version-2"
 * @param {string} title
 */
export function fileStem(title) {
  return (title.match(/[A-Za-z0-9]+/g) ?? ['report']).join('-').slice(0, 60);
}

/**
 * Draws an element in the form "saved" (style/6_share.css), whose size and fonts do not depend on the window.
 * @param {HTMLElement} element
 * @param {string} description
 * @param {() => void} layOut is called after each change of the form
 */
function savedForm(element, description, layOut) {
  const {dataset} = document.documentElement;
  const scrolled = scrollY;
  dataset.form = 'saved';
  try {
    layOut();
    return drawingOf(element, description);
  } finally {
    delete dataset.form;
    layOut();
    scrollTo(0, scrolled);
  }
}

/**
 * @param {string} name of the file, without its extension
 * @param {HTMLElement} element
 * @param {string} description
 * @param {() => void} layOut
 */
export function saveElement(name, element, description, layOut = () => {}) {
  download(name + '.svg', savedForm(element, description, layOut).text, 'image/svg+xml');
}

/**
 * @param {Stage} stage
 * @param {'svg' | 'png'} format
 */
export async function saveStep(stage, format) {
  const {root, source, player} = stage;
  const name = `${fileStem(source.title)}-step-${player.index + 1}`;
  const description = player.step?.text ?? source.opening;
  const layOut = () => stage.draw();
  if (format === 'svg') return saveElement(name, root, description, layOut);
  const {text, width, height} = savedForm(root, description, layOut);
  const image = new Image();
  image.src = 'data:image/svg+xml,' + encodeURIComponent(text);
  await image.decode();
  const canvas = new OffscreenCanvas(PNG_WIDTH, Math.round((PNG_WIDTH * height) / width));
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  download(name + '.png', await canvas.convertToBlob(), 'image/png');
}
