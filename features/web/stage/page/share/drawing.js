// Copies a part of the page, as the browser has laid it out, into an SVG file of plain shapes and text. Slide programs
// can open that, unlike HTML inside a foreignObject. It knows only as much CSS as the page uses.
import {h} from '../view/elements.js';
import {paint, rounded, shapesOfBox} from './boxes.js';

/**
 * What an element inherits from those around it.
 * @typedef {object} Context
 * @property {DOMRect} clip what is outside is not seen
 * @property {number} opacity
 * @property {number} [layer] the outermost z-index
 * @property {boolean} [hasEllipsis] text that is clipped ends with "…"
 */

const STROKE_PROPERTIES = ['stroke-width', 'stroke-dasharray', 'stroke-dashoffset', 'stroke-linecap'];
const GEOMETRY_ATTRIBUTE = /^(d|points|[cr]?[xy][12]?|r|width|height)$/;
const NOT_IN_XML = /[^\t\n\x20-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;
const BASELINE = 0.8; // of the height of a line's box, in the usual fonts

/**
 * @param {DOMRect} a
 * @param {DOMRect} b
 */
function intersection(a, b) {
  const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
  return new DOMRect(x, y, Math.min(a.right, b.right) - x, Math.min(a.bottom, b.bottom) - y);
}

/** @param {CSSStyleDeclaration} style */
function fontOf(style) {
  return {
    'font-family': style.fontFamily.replaceAll('"', "'"),
    'font-size': rounded(parseFloat(style.fontSize)),
    'font-weight': Number(style.fontWeight) > 500 && 'bold',
    'text-decoration': style.textDecorationLine === 'line-through' && 'line-through',
  };
}

/**
 * The visible characters of a text node, by line.
 * @param {Text} node
 * @param {Context} context
 * @param {boolean} isVertical
 */
function linesOf(node, {clip, hasEllipsis}, isVertical) {
  /** @type {{text: string, box: DOMRect, isCut?: boolean}[]} */
  const lines = [];
  const range = new Range();
  let offset = 0;
  for (const character of node.data) {
    range.setStart(node, offset);
    range.setEnd(node, (offset += character.length));
    const box = [...range.getClientRects()].findLast(({width, height}) => width > 0 && height > 0);
    if (!box) continue;
    const last = lines.at(-1);
    const line = last && Math.abs(isVertical ? box.x - last.box.x : box.y - last.box.y) < 4 ? last : undefined;
    const seen = intersection(box, clip);
    if (seen.width < box.width - 1 || seen.height < box.height / 2) {
      if (line) line.isCut = true;
    } else if (line) {
      const [x, y] = [Math.min(line.box.x, box.x), Math.min(line.box.y, box.y)];
      line.box = new DOMRect(x, y, Math.max(line.box.right, box.right) - x, Math.max(line.box.bottom, box.bottom) - y);
      line.text += character;
    } else if (character.trim()) {
      lines.push({text: character, box});
    }
  }
  return lines.map(({text, box, isCut}) => ({
    text: isCut && hasEllipsis ? [...text].slice(0, -1).join('') + '…' : text.trimEnd(),
    box,
  }));
}

class Drawing {
  /** @param {DOMRect} frame the part of the window that is drawn */
  constructor(frame) {
    this.frame = frame;
    /** @type {{shape: Element, layer: number}[]} */
    this.shapes = [];
  }

  /**
   * @param {Element} shape
   * @param {Context} context
   */
  add(shape, {opacity, layer = 0}) {
    if (opacity < 1) shape.setAttribute('opacity', String(rounded(opacity)));
    this.shapes.push({shape, layer});
  }

  /**
   * @param {Element} element
   * @param {Context} outer
   */
  addElement(element, outer) {
    const style = getComputedStyle(element);
    if (style.display === 'none' || style.visibility !== 'visible' || style.opacity === '0') return;
    const context = {
      ...outer,
      opacity: outer.opacity * Number(style.opacity),
      layer: outer.layer ?? (style.zIndex === 'auto' ? undefined : Number(style.zIndex)),
    };
    if (element instanceof SVGGeometryElement) return this.addShape(element, style, context);
    if (element instanceof HTMLElement) this.addBoxes(element, style, context);
    if (style.overflowX !== 'visible' || style.overflowY !== 'visible') {
      const {x, y, width, height} = element.getBoundingClientRect();
      const own = style.overflowY === 'visible' ? [x, outer.clip.y, width, outer.clip.height] : [x, y, width, height];
      context.clip = intersection(outer.clip, new DOMRect(...own));
      context.hasEllipsis = style.textOverflow === 'ellipsis';
    }
    this.addPseudoElement(element, 'before', context);
    for (const child of [...element.childNodes]) {
      if (child instanceof Element) this.addElement(child, context);
      else if (child instanceof Text) this.addText(child, style, context);
    }
    this.addPseudoElement(element, 'after', context);
  }

  /**
   * @param {HTMLElement} element
   * @param {CSSStyleDeclaration} style
   * @param {Context} context
   */
  addBoxes(element, style, context) {
    for (const box of element.getClientRects()) {
      const {x, y, width, height} = intersection(box, context.clip);
      if (width <= 0 || height <= 0) continue;
      const own = {x: x - this.frame.x, y: y - this.frame.y, width, height};
      for (const shape of shapesOfBox(own, style)) this.add(shape, context);
    }
  }

  /**
   * A script cannot measure a pseudo-element, so a real element with the same style takes its place for a moment.
   * @param {Element} element
   * @param {'before' | 'after'} name
   * @param {Context} context
   */
  addPseudoElement(element, name, context) {
    const style = getComputedStyle(element, '::' + name);
    if (!style.content.startsWith('"') || style.display === 'none') return;
    const double = h('s-double', null, style.content.slice(1, -1));
    for (const property of style) {
      if (property !== 'content') double.style.setProperty(property, style.getPropertyValue(property));
    }
    element.setAttribute('data-doubled', name);
    element.insertBefore(double, name === 'before' ? element.firstChild : null);
    this.addElement(double, context);
    double.remove();
    element.removeAttribute('data-doubled');
  }

  /**
   * @param {Text} node
   * @param {CSSStyleDeclaration} style
   * @param {Context} context
   */
  addText(node, style, context) {
    const isVertical = style.writingMode.startsWith('vertical');
    for (const {text, box} of linesOf(node, context, isVertical)) {
      // The vertical name of a lane is read from the bottom up.
      const x = rounded(box.x - this.frame.x + (isVertical ? BASELINE * box.width : 0));
      const y = rounded(box.y - this.frame.y + (isVertical ? 1 : BASELINE) * box.height);
      const place = {x, y, transform: isVertical && `rotate(-90 ${x} ${y})`};
      this.add(h('text', {...place, ...fontOf(style), ...paint('fill', style.color)}, text), context);
    }
  }

  /**
   * A shape of an SVG inside the page, with its style as attributes.
   * @param {SVGGeometryElement} element
   * @param {CSSStyleDeclaration} style
   * @param {Context} context
   */
  addShape(element, style, context) {
    const geometry = element.getAttributeNames().filter((name) => GEOMETRY_ATTRIBUTE.test(name));
    // Lengths may be percentages of the page's SVG.
    const valueOf = (/** @type {string} */ name) => {
      const length = Reflect.get(element, name);
      return length instanceof SVGAnimatedLength ? rounded(length.baseVal.value) : element.getAttribute(name);
    };
    const {e: left = 0, f: top = 0} = element.getScreenCTM() ?? {};
    const attributes = {
      ...Object.fromEntries(geometry.map((name) => [name, valueOf(name)])),
      ...Object.fromEntries(STROKE_PROPERTIES.map((name) => [name, style.getPropertyValue(name).replaceAll('px', '')])),
      ...paint('fill', style.fill),
      ...paint('stroke', style.stroke),
      transform: `translate(${rounded(left - this.frame.x)} ${rounded(top - this.frame.y)})`,
    };
    this.add(h(element.localName, attributes), context);
  }
}

/**
 * The text of an SVG file, and its size.
 * @param {HTMLElement} element
 * @param {string} description for screen readers
 */
export function drawingOf(element, description) {
  const frame = element.getBoundingClientRect();
  const drawing = new Drawing(frame);
  drawing.addElement(element, {clip: frame, opacity: 1});
  const [width, height] = [Math.round(frame.width), Math.round(frame.height)];
  const size = {width, height, viewBox: `0 0 ${width} ${height}`};
  const shapes = drawing.shapes.sort((a, b) => a.layer - b.layer).map(({shape}) => shape);
  const file = h('svg', {...size, 'role': 'img', 'aria-label': description, 'xml:space': 'preserve'}, shapes);
  file.prepend(h('rect', {width, height, ...paint('fill', getComputedStyle(document.body).backgroundColor)}));
  const text = new XMLSerializer().serializeToString(file).replace(NOT_IN_XML, '\ufffd');
  return {text: text + '\n', width, height};
}
