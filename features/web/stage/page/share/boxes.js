// The SVG shapes for one CSS box: its rings, its background and its border.
/** @import {Attributes} from '../view/elements.js' */
import {h} from '../view/elements.js';

/** @typedef {{x: number, y: number, width: number, height: number}} Box */

const COLOUR = String.raw`((?:rgba?|color|oklab|oklch)\([^)]*\))`;
const BAR = new RegExp(String.raw`^linear-gradient\(90deg, ${COLOUR} ([\d.]+)%, ${COLOUR}`);
const RING = new RegExp(COLOUR + String.raw` 0px 0px 0px ([\d.]+)px(?! inset)`, 'g');
const SIDES = ['top', 'right', 'bottom', 'left'];
/** @type {Map<string, number[]>} red, green, blue and alpha, by CSS colour */
const knownColours = new Map();

/** @param {number} number */
export function rounded(number) {
  return Math.round(number * 100) / 100;
}

/**
 * The attributes for a CSS colour. Slide programs know only "#rrggbb", so a canvas converts it.
 * @param {'fill' | 'stroke'} name
 * @param {string} colour
 */
export function paint(name, colour) {
  if (colour === 'none') return {[name]: 'none'};
  if (!knownColours.has(colour)) {
    const pixel = new OffscreenCanvas(1, 1).getContext('2d', {willReadFrequently: true});
    if (!pixel) throw new Error('This browser cannot draw on a canvas.');
    pixel.fillStyle = colour;
    pixel.fillRect(0, 0, 1, 1);
    knownColours.set(colour, [...pixel.getImageData(0, 0, 1, 1).data]);
  }
  const [red, green, blue, alpha] = knownColours.get(colour) ?? [];
  if (alpha === 0) return {[name]: 'none'};
  const digits = [red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('');
  return {[name]: '#' + digits, [name + '-opacity']: alpha < 255 && rounded(alpha / 255)};
}

/**
 * @param {Box} box
 * @param {number} radius
 * @param {number} growth on each side
 * @param {Attributes} attributes
 */
function rectangle({x, y, width, height}, radius, growth, attributes) {
  return h('rect', {
    x: rounded(x - growth),
    y: rounded(y - growth),
    width: rounded(Math.max(0, width + 2 * growth)),
    height: rounded(Math.max(0, height + 2 * growth)),
    rx: radius > 0 && rounded(Math.max(0, radius + growth)),
    ...attributes,
  });
}

/**
 * @param {string} colour
 * @param {number} width
 * @param {string} style of a border
 */
function stroke(colour, width, style) {
  const dashes = {dashed: `${3 * width} ${2 * width}`, dotted: `${width} ${width}`}[style];
  return {'fill': 'none', ...paint('stroke', colour), 'stroke-width': width, 'stroke-dasharray': dashes};
}

/**
 * The only gradient of a picture is a bar, which has one colour up to a share of its width, and then another.
 * @param {Box} box
 * @param {number} radius
 * @param {string} image the computed background-image
 */
function bar(box, radius, image) {
  const [, filled, share, empty] = BAR.exec(image) ?? [];
  if (!filled) return [];
  const part = {...box, width: (box.width * Math.min(100, Number(share))) / 100};
  return [rectangle(box, radius, 0, paint('fill', empty)), rectangle(part, radius, 0, paint('fill', filled))];
}

/**
 * Where the sides differ, each is a line.
 * @param {Box} box
 * @param {number} radius
 * @param {CSSStyleDeclaration} style
 */
function border(box, radius, style) {
  const sides = SIDES.map((side) => ({
    width: parseFloat(style.getPropertyValue(`border-${side}-width`)),
    colour: style.getPropertyValue(`border-${side}-color`),
    line: style.getPropertyValue(`border-${side}-style`),
  }));
  const [top] = sides;
  if (new Set(sides.map((side) => JSON.stringify(side))).size === 1)
    return top.width > 0 ? [rectangle(box, radius, -top.width / 2, stroke(top.colour, top.width, top.line))] : [];
  return sides.flatMap(({width, colour, line}, at) => {
    const [x1, x2] = [box.x + width / 2, box.x + box.width - width / 2].map(rounded);
    const [y1, y2] = [box.y + width / 2, box.y + box.height - width / 2].map(rounded);
    const d = [`M${x1} ${y1}H${x2}`, `M${x2} ${y1}V${y2}`, `M${x1} ${y2}H${x2}`, `M${x1} ${y1}V${y2}`][at];
    return width > 0 ? h('path', {d, ...stroke(colour, width, line)}) : [];
  });
}

/**
 * @param {Box} box
 * @param {CSSStyleDeclaration} style
 */
export function shapesOfBox(box, style) {
  const corner = style.borderTopLeftRadius;
  const shortSide = Math.min(box.width, box.height);
  const radius = Math.min(shortSide / 2, parseFloat(corner) * (corner.endsWith('%') ? shortSide / 100 : 1));
  const rings = [...style.boxShadow.matchAll(RING)].map(([, colour, width]) =>
    rectangle(box, radius, Number(width) / 2, stroke(colour, Number(width), 'solid')),
  );
  const background = paint('fill', style.backgroundColor);
  return [
    ...(background.fill === 'none' ? [] : [rectangle(box, radius, 0, background)]),
    ...bar(box, radius, style.backgroundImage),
    ...border(box, radius, style),
    ...rings,
  ];
}
