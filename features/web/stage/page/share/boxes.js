// The SVG shapes for one CSS box: its rings, its background and its border. Gradients become bands of plain colours,
// because the page has only gradients with hard stops.
/** @import {Attributes} from '../view/elements.js' */
import {h} from '../view/elements.js';

/** @typedef {{x: number, y: number, width: number, height: number}} Box */

const COLOUR = String.raw`((?:rgba?|color|oklab|oklch)\([^)]*\))`;
const STOP = new RegExp(COLOUR + String.raw`((?: -?[\d.]+(?:px|%))*)`, 'g');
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
 * A slanted gradient, which the page uses for hatching, gets its first colour.
 * @param {Box} box
 * @param {number} radius
 * @param {string} image the computed background-image
 */
function bands(box, radius, image) {
  const [, repeats, degrees = '180'] = /^(repeating-)?linear-gradient\((?:(\d+)deg)?/.exec(image) ?? [];
  if (!/^(repeating-)?linear-/.test(image)) return [];
  const angle = Number(degrees);
  const [start, size] = /** @type {['x' | 'y', 'width' | 'height']} */ (angle % 180 ? ['x', 'width'] : ['y', 'height']);
  let reached = 0;
  const stops = [...image.matchAll(STOP)].flatMap(([, colour, places]) =>
    places
      .trim()
      .split(' ')
      .map((place) => {
        reached = Math.max(reached, (parseFloat(place) || 0) * (place.endsWith('%') ? box[size] / 100 : 1));
        return {colour, at: reached};
      }),
  );
  if (angle % 90) return stops.slice(0, 1).map(({colour}) => rectangle(box, radius, 0, paint('fill', colour)));
  const period = repeats && reached >= 1 ? reached : box[size];
  const shapes = [];
  for (let offset = 0; offset < box[size]; offset += period) {
    for (const [index, {colour, at}] of stops.entries()) {
      const from = offset + (index === 0 ? 0 : at);
      const to = Math.min(box[size], offset + (stops[index + 1]?.at ?? period));
      const isBackwards = angle === 0 || angle === 270;
      const band = {...box, [start]: box[start] + (isBackwards ? box[size] - to : from), [size]: to - from};
      const fill = paint('fill', colour);
      if (to > from && fill.fill !== 'none') shapes.push(rectangle(band, 0, 0, fill));
    }
  }
  return shapes;
}

/**
 * Where the sides differ, each is a trapezoid, as in CSS. That is how the page draws arrowheads.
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
  const [top, right, bottom, left] = sides;
  if (new Set(sides.map((side) => JSON.stringify(side))).size === 1)
    return top.width > 0 ? [rectangle(box, radius, -top.width / 2, stroke(top.colour, top.width, top.line))] : [];
  /**
   * A corner, counted clockwise from the top left.
   * @param {number} index
   * @param {number} depth from 0 on the outer edge of the border to 1 on its inner edge
   */
  const corner = (index, depth) => {
    const x = index % 4 === 1 || index === 2 ? box.width - depth * right.width : depth * left.width;
    const y = index % 4 >= 2 ? box.height - depth * bottom.width : depth * top.width;
    return `${rounded(box.x + x)},${rounded(box.y + y)}`;
  };
  return sides.flatMap(({width, colour, line}, at) => {
    const fill = paint('fill', colour);
    if (width === 0 || fill.fill === 'none') return [];
    if (line === 'dashed' || line === 'dotted')
      return h('path', {d: `M${corner(at, 0.5)}L${corner(at + 1, 0.5)}`, ...stroke(colour, width, line)});
    const points = [corner(at, 0), corner(at + 1, 0), corner(at + 1, 1), corner(at, 1)].join(' ');
    return h('polygon', {points, ...fill});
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
  const outline = parseFloat(style.outlineWidth);
  // A solid outline marks the focus, which is no part of a picture.
  if (style.outlineStyle === 'dashed')
    rings.push(rectangle(box, radius, outline / 2, stroke(style.outlineColor, outline, 'dashed')));
  const background = paint('fill', style.backgroundColor);
  return [
    ...(background.fill === 'none' ? [] : [rectangle(box, radius, 0, background)]),
    ...(style.backgroundSize === 'auto' ? bands(box, radius, style.backgroundImage) : []),
    ...border(box, radius, style),
    ...rings,
  ];
}
