// Where the page of a report begins: it opens the run that the URL names, and shows the place within it.
/** @import {Run} from './run.js' */
import {finalFindings, showRecording} from '../recording.js';
import {Address} from '../share/address.js';
import {share} from '../share/menu.js';
import {parsePlace} from '../share/place.js';
import {h} from '../view/elements.js';
import {Page, TABS} from './page.js';
import {linkLines} from './run.js';

/**
 * An element that page.html or html.cpp has written.
 * @param {string} selector
 * @param {ParentNode} parent
 */
function partOf(selector, parent = document) {
  return /** @type {HTMLElement} */ (parent.querySelector(selector));
}

/** @type {Run[]} */
const runs = JSON.parse(partOf('#data').textContent ?? '').runs;
const articles = [...document.querySelectorAll('article.run')];
const address = new Address(visit);
/** @type {ReturnType<typeof open> | undefined} */
let present;

/** @param {number} index */
function open(index) {
  const [run, article] = [runs[index], articles[index]];
  for (const other of articles) {
    other.toggleAttribute('hidden', other !== article);
    partOf('.drawn', other).replaceChildren();
    partOf('[data-part=steps]', other).removeAttribute('id');
  }
  linkLines(run);
  const prefix = runs.length === 1 ? '' : `run-${index + 1}/`;
  const page = new Page(run, article, address, prefix);
  const tabs = Object.entries(TABS)
    .filter(([id]) => id === 'stage' || document.getElementById(id))
    .map(([id, name]) => h('li', null, h('a', {'href': page.link(id), 'data-tab': id}, name)));
  partOf('.parts').replaceChildren(...tabs);
  const [title, lead] = ['h1', '.head .lead'].map((selector) => article.querySelector(selector)?.textContent ?? '');
  const {stage, showsEnd} = showRecording(partOf('.s-page'), run, title, lead);
  const {viewing, elements} = share(stage, prefix, (place) => address.note(place));
  partOf('.sharing').replaceChildren(...elements);
  partOf('.findings', article).replaceChildren(...finalFindings(stage));
  const select = document.querySelector('.runs select');
  if (select instanceof HTMLSelectElement) select.selectedIndex = index;
  return {index, page, stage, viewing, showsEnd};
}

/**
 * The buttons of a finding act on the stage, and the whole row of a step is its link.
 * @param {MouseEvent} event
 */
function onClick(event) {
  if (!present || !(event.target instanceof Element) || event.target.closest('a')) return;
  event.target.closest('.is-link')?.querySelector('a')?.click();
  if (!event.target.closest('.findings [data-do]')) return;
  address.go(present.page.prefix + 'stage');
  present.stage.onClick(event);
}

/** @param {string} fragment */
function visit(fragment) {
  const [, number, place] = /^(?:run-(\d+)\/)?(.*)$/s.exec(fragment) ?? [];
  const wanted = Math.min(runs.length, Math.max(1, Number(number ?? 1))) - 1;
  if (!present || (number && wanted !== present.index)) {
    present?.stage.close();
    present = open(wanted);
  }
  const {page, stage, viewing, showsEnd} = present;
  page.goTo(place || (showsEnd ? 'steps' : 'stage'));
  viewing.show(parsePlace(place) ?? {});
  if (!/^objects?\b/.test(place)) return;
  // At the end of the run, the stage's panel has the whole history of the object.
  stage.player.goLive();
  stage.run('select', place.slice('object/'.length));
  stage.run('view', 'History');
}

function runChoice() {
  const options = runs.map(({scenario, verdict}, value) => h('option', {value}, `${scenario}: ${verdict}`));
  const select = /** @type {HTMLSelectElement} */ (h('select', {'aria-label': 'Scenario'}, options));
  select.addEventListener('change', () => address.go(`run-${select.selectedIndex + 1}/${present?.page.tab}`));
  return select;
}

const heading = partOf('.run h1').textContent;
partOf('.runs').append(runs.length > 1 ? runChoice() : h('span.s-cluster', null, heading));
partOf('.run').parentElement?.addEventListener('click', onClick);
addEventListener('keydown', (event) => present?.page.onKey(event));
address.read();
