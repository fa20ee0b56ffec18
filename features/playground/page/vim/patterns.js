// Translates Vim's patterns into JavaScript's, and fills in the replacement of :s. A pattern matches within one line.
/** @import {Options} from './options.js' */
import {VimError, notSimulated} from './buffer.js';

const CLASSES = new Map([
  ['s', ' \\t'],
  ['d', '0-9'],
  ['w', '0-9A-Za-z_'],
  ['a', 'A-Za-z'],
  ['l', 'a-z'],
  ['u', 'A-Z'],
  ['x', '0-9A-Fa-f'],
  ['h', 'A-Za-z_'],
]);
const NAMED_CLASSES = new Map([
  ['[:space:]', ' \\t-\\r'],
  ['[:blank:]', ' \\t'],
  ['[:digit:]', '0-9'],
  ['[:alpha:]', 'A-Za-z'],
  ['[:alnum:]', '0-9A-Za-z'],
  ['[:lower:]', 'a-z'],
  ['[:upper:]', 'A-Z'],
]);
export const WORD = '[\\p{L}\\p{N}_]';
const OPERATORS = new Map([
  ...[...'()|+?.*'].map((sign) => /** @type {[string, string]} */ ([sign, sign])),
  ['=', '?'],
  ['<', `(?<!${WORD})(?=${WORD})`],
  ['>', `(?<=${WORD})(?!${WORD})`],
]);
// The signs that are special without a backslash, after \v, \m and \V. The others of the first need one.
const SPECIAL = {v: '()|+?={<>@%&.*[~^$', m: '.*[~^$', V: ''};
const COLLECTION = /^\^?\]?(\[:\w+:\]|\\.|[^\]])*\]/u;

/** @param {string} sign */
function literal(sign) {
  return sign.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&');
}

/** @param {string} text between the brackets */
function translateCollection(text) {
  const inside = text.replace(/\[:\w+:\]|\\.|[[\]]/gu, (item) => {
    if (NAMED_CLASSES.has(item)) return String(NAMED_CLASSES.get(item));
    if (/^(\[:|\\[ndoxuUbe])/.test(item)) throw notSimulated(`${item} between [ and ]`);
    return /^\\[-\\\]^tr]/.test(item) ? item : '\\' + item;
  });
  return `[${inside}]`;
}

/**
 * Returns what a special sign means, and how many of the following characters belong to it.
 * @param {string} sign
 * @param {string} rest
 * @returns {[string, number]}
 */
function translateSpecial(sign, rest) {
  if (sign === '[') {
    const found = COLLECTION.exec(rest)?.[0];
    return found ? [translateCollection(found.slice(0, -1)), found.length] : ['\\[', 0];
  }
  const bounds = sign === '{' && /^(-?)(\d*)(,?)(\d*)\\?\}/.exec(rest);
  if (bounds) {
    const [whole, lazy, least, comma, most] = bounds;
    return [`{${least || 0}${least && !comma ? '' : ',' + most}}${lazy && '?'}`, whole.length];
  }
  if (sign === '%' && rest[0] === '(') return ['(?:', 1];
  const operator = OPERATORS.get(sign);
  if (!operator) throw notSimulated(`this use of ${sign} in a pattern`);
  return [operator, 0];
}

/**
 * @param {string} letter after a backslash
 * @param {boolean} ignoresCase
 */
function translateEscape(letter, ignoresCase) {
  if (/[tr1-9]/.test(letter)) return '\\' + letter;
  const members = CLASSES.get(letter.toLowerCase());
  if (!members || (ignoresCase && /[ul]/i.test(letter))) throw notSimulated(`\\${letter} in this pattern`);
  return `[${letter < 'a' ? '^' : ''}${members}]`;
}

/**
 * @param {string} pattern
 * @param {Options} options
 * @param {boolean} [ignoresCase] instead of the options
 */
export function compilePattern(pattern, {values}, ignoresCase) {
  const escapes = pattern.match(/\\./g)?.join('') ?? '';
  ignoresCase ??= values.ignorecase && !(values.smartcase && /\p{Lu}/u.test(pattern.replace(/\\./g, '')));
  ignoresCase = escapes.includes('c') || (ignoresCase && !escapes.includes('C'));
  let [source, special, isAtStart, closing] = ['', SPECIAL.m, true, ''];
  for (let rest = pattern; rest;) {
    const [token, backslash, sign] = /^(\\?)(z[se](?<=\\..)|.)/su.exec(rest) ?? ['', '', ''];
    rest = rest.slice(token.length);
    if (backslash && /[vmVcC]/.test(sign)) {
      special = /** @type {Record<string, string>} */ (SPECIAL)[sign] ?? special;
      continue;
    }
    const isSpecial = SPECIAL.v.includes(sign) && special.includes(sign) !== Boolean(backslash);
    if (sign === 'zs' || sign === 'ze') {
      if (/(?<!\\)\|/.test(source) || /\|/.test(rest)) throw notSimulated(`\\${sign} with \\|`);
      source += sign === 'zs' ? '(?<start>)' : '(?=';
      closing += sign === 'zs' ? '' : ')';
    } else if (backslash && /\w/.test(sign)) {
      source += translateEscape(sign, ignoresCase);
    } else if (isSpecial && (sign === '^' || sign === '$')) {
      const isAnchor = special !== SPECIAL.m || (sign === '^' ? isAtStart : /^(\\[cC])?($|\\[|)])/.test(rest));
      source += isAnchor ? sign : literal(sign);
    } else if (isSpecial && !(sign === '*' && (isAtStart || source === '^'))) {
      const [translated, length] = translateSpecial(sign, rest);
      source += translated;
      rest = rest.slice(length);
    } else {
      source += literal(sign);
    }
    isAtStart = isSpecial && '(|%'.includes(sign);
  }
  try {
    return new RegExp(source + closing, 'dgsu' + (ignoresCase ? 'i' : ''));
  } catch {
    throw new VimError(`E383: Invalid search string: ${pattern}`);
  }
}

/**
 * The matches in a line, as :s with the flag g finds them.
 * @param {RegExp} pattern from compilePattern()
 * @param {string} text
 * @returns {{from: number, to: number, groups: string[]}[]}
 */
export function matchesIn(pattern, text) {
  /** @type {ReturnType<typeof matchesIn>} */
  const found = [];
  let emptyAt = NaN;
  for (const match of text.matchAll(pattern)) {
    const to = match.index + match[0].length;
    const from = match.indices?.groups?.start?.[0] ?? match.index;
    // \zs is a group only for JavaScript.
    const groups = [...match].filter(
      (_, index) => !match.groups || match.indices?.[index] !== match.indices?.groups?.start,
    );
    // Vim takes no empty match where the last one has ended, and none at the end after one at the last character.
    const isSkipped = found.at(-1)?.to === to || (from === text.length && emptyAt === from - 1);
    if (from === to) emptyAt = from;
    if (isSkipped) continue;
    found.push({from, to, groups: [text.slice(from, to), ...groups.slice(1)]});
  }
  return found;
}

/**
 * Splits "pattern/rest" at the first delimiter that is not escaped. The rest is undefined if there is none.
 * @param {string} text
 * @param {string} delimiter
 * @param {boolean} isPattern in which [ and ] protect a delimiter
 * @returns {[string, string | undefined]}
 */
export function splitAtDelimiter(text, delimiter, isPattern) {
  let part = '';
  for (let at = 0; at < text.length; ++at) {
    if (text[at] === delimiter) return [part, text.slice(at + 1)];
    const collection = isPattern && text[at] === '[' && COLLECTION.exec(text.slice(at + 1))?.[0];
    const piece = text.slice(at, at + 1 + (text[at] === '\\' ? 1 : collection ? collection.length : 0));
    part += isPattern && delimiter === '?' && piece === '\\?' ? '?' : piece;
    at += piece.length - 1;
  }
  return [part, undefined];
}

/**
 * @param {string} replacement
 * @param {string[]} groups
 */
export function fillReplacement(replacement, groups) {
  if (/^\\=/.test(replacement)) throw notSimulated('\\= in a replacement');
  let [text, nextCase, allCase] = ['', '', ''];
  const inCase = (/** @type {string} */ piece, /** @type {string} */ letter) =>
    /u/i.test(letter) ? piece.toUpperCase() : /l/i.test(letter) ? piece.toLowerCase() : piece;
  for (const [token, escaped] of replacement.matchAll(/\\(.)|./gsu)) {
    if (/^\\[nb]/.test(token)) throw notSimulated(`${token} in a replacement (a line break is \\r)`);
    if (/^\\[ul]/.test(token)) {
      nextCase = escaped;
    } else if (/^\\[ULeE]/.test(token)) {
      allCase = escaped;
    } else {
      const control = {'\\r': '\n', '\\t': '\t'}[token];
      const group = token === '&' ? 0 : parseInt(escaped);
      const piece = inCase(group >= 0 ? (groups[group] ?? '') : (control ?? escaped ?? token), allCase);
      text += inCase(piece.slice(0, 1), nextCase) + piece.slice(1);
      if (piece) nextCase = '';
    }
  }
  return text;
}
