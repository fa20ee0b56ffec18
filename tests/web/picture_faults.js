// Goes through the steps of a report in the browser, and returns what is wrong with their pictures. It works out the
// state of each step from the page's data by itself, without the page's modules.
const faults = [];
const all = (selector, parent = document.querySelector('.s-scene')) =>
  [...parent.querySelectorAll(selector)].filter((element) => !element.closest('[data-absent], [data-gone]'));
const numbersIn = (element) => (element.textContent.match(/\d+(\.\d+)?/g) ?? []).map(Number);
const expect = (what, shown, recorded) => {
  if (String(shown) !== String(recorded)) faults.push(`${what}: ${shown} in the picture, ${recorded} in the record`);
};
const sum = (list, of) => list.reduce((total, one) => total + (of(one) ?? 0), 0);
const countOf = (box) => Number(box.querySelector('.s-amount')?.textContent ?? 1);

function checkPods(what, parent, pods, byUid) {
  const boxes = all('.s-pod', parent);
  expect('pods of ' + what, sum(boxes, countOf), pods.length);
  const ready = boxes.filter((box) => /, Ready/.test(box.querySelector('.s-status').textContent));
  expect('ready pods of ' + what, sum(ready, countOf), pods.filter(({phase}) => phase === 'ready').length);
  if (boxes.some((box) => box.querySelector('.s-name').textContent === 'other')) return;
  for (const revision of new Set(pods.map(({owner}) => byUid.get(owner)?.revision).filter(Boolean))) {
    const known = pods.every(({owner}) => !owner || byUid.get(owner)?.kind === 'ReplicaSet');
    const shown = boxes.filter((box) => box.querySelector('.s-revision')?.textContent === 'rev ' + revision);
    const own = pods.filter(({owner}) => byUid.get(owner)?.revision === revision);
    if (known) expect(`pods of rev ${revision} of ${what}`, sum(shown, countOf), own.length);
  }
}

function checkNodes(state, pods, byUid) {
  const drawn = [];
  for (const box of all('.s-node')) {
    const members = all('.s-members > *', box).map((member) => member.dataset.with);
    const keys = members.length > 0 ? members : [box.dataset.key];
    drawn.push(...keys);
    if (members.length > 0) expect('nodes of a group', numbersIn(box.querySelector('.s-node-name b')), keys.length);
    const own = pods.filter(({node}) => keys.includes('nodes/' + node));
    checkPods(keys[0], box, own, byUid);
    for (const key of keys) {
      const isSilent = state.has('@off/' + key) || state.has('@off/kubelet-sim');
      expect('silence of ' + key, box.hasAttribute('data-silent'), isSilent);
      const status = state.get(key)?.cells[1] ?? 'no Node';
      expect('illness of ' + key, box.hasAttribute('data-ill'), !status.startsWith('Ready'));
    }
    const meter = box.querySelector('.s-meter');
    if (!meter) continue;
    const running = own.filter(({statusPhase}) => !['Succeeded', 'Failed'].includes(statusPhase));
    const [used, has] = numbersIn(meter);
    const recorded = [sum(running, ({cpu}) => cpu) / 1000, sum(keys, (key) => state.get(key)?.cpu) / 1000];
    expect('CPU of ' + keys[0], [used, has], recorded);
    if (used > has && state.has(keys[0])) faults.push(`${keys[0]} is over its capacity: ${meter.textContent}`);
  }
  const missing = [...state.keys()].filter((key) => key.startsWith('nodes/') && !drawn.includes(key));
  if (drawn.length > 0 || pods.some(({node}) => node)) expect('nodes that are left out', missing, []);
  for (const title of all('.s-zone h3 .s-minor')) {
    const counts = all('.s-node', title.closest('.s-zone')).map((box) => Number(box.dataset.count ?? 1));
    expect('nodes of a zone', numbersIn(title), sum(counts, Number));
  }
}

function checkObjects(state, pods, byUid) {
  for (const box of all('.s-thing, .s-set')) {
    const [key, card] = [box.dataset.key, state.get(box.dataset.key)];
    const own = pods.filter(({owner, deleting}) => !deleting && [owner, byUid.get(owner)?.owner].includes(card.uid));
    const ready = own.filter(({phase}) => phase === 'ready').length;
    const compare = (selector, ...recorded) => {
      const parts = all(selector, box).filter((part) => part.closest('.s-thing, .s-set') === box);
      if (parts.length > 0) expect(`${selector} of ${key}`, parts.flatMap(numbersIn), recorded);
    };
    if (card.kind === 'Deployment' && !card.deleting) compare('.s-thing-state', card.replicas, ready);
    compare('.s-set-line > b', card.replicas);
    compare('.s-tally', own.length, ready);
    compare('.s-chart-key b', ready, own.length - ready);
    compare('.s-most', card.most);
    compare('.s-least', card.least);
    const endpoints = [...state.values()].flatMap((slice) => (slice.service === key && slice.endpoints) || []);
    const served = new Set(endpoints.filter((endpoint) => endpoint.ready).map(({pod}) => pod));
    compare('.s-fate[data-fate=arrives]', served.size);
  }
}

// A line may end at a space, or after a hyphen or a slash.
function checkText(isShort) {
  const view = document.querySelector('.s-view');
  if (view.scrollWidth > view.clientWidth + 1) faults.push('the picture is too wide');
  if (isShort && view.scrollHeight > view.clientHeight + 1) faults.push('the picture is too high');
  const [texts, range] = [document.createTreeWalker(view, NodeFilter.SHOW_TEXT), new Range()];
  while (texts.nextNode()) {
    const {data, parentElement} = texts.currentNode;
    if (!parentElement.checkVisibility({visibilityProperty: true})) continue;
    if (/…|undefined|NaN|\[object/.test(data)) faults.push('it says ' + data);
    range.selectNode(texts.currentNode);
    const box = (parentElement.closest('.s-pod, .s-thing, .s-node, .s-hub') ?? view).getBoundingClientRect();
    const {left, right} = range.getBoundingClientRect();
    if (right > left && (left < box.left - 1 || right > box.right + 1)) faults.push('it sticks out: ' + data);
    for (const {0: word, index} of range.getClientRects().length > 1 ? data.matchAll(/[\p{L}\d]+/gu) : []) {
      range.setStart(texts.currentNode, index);
      range.setEnd(texts.currentNode, index + word.length);
      if (range.getClientRects().length > 1) faults.push(`${word} is broken in: ${data}`);
    }
  }
}

export function walk(isShort, stride) {
  faults.length = 0;
  const {steps} = JSON.parse(document.querySelector('#data').textContent).runs[0].stage;
  const isStop = ({kind, text, quiet}) =>
    text && (isShort ? kind === 'story' || kind === 'answer' : kind !== 'story' && !quiet);
  const stops = steps.flatMap((step, number) => (isStop(step) ? number : []));
  const slider = document.querySelector('.s-slider');
  expect('steps', slider.max, stops.length);
  const state = new Map();
  let applied = 0;
  for (const [index, number] of stops.entries()) {
    if (index % stride !== 0) continue;
    for (const {sets = {}} of steps.slice(applied, (applied = index === stops.length - 1 ? Infinity : number + 1)))
      for (const [key, card] of Object.entries(sets)) void (card ? state.set(key, card) : state.delete(key));
    slider.value = index + 1;
    slider.dispatchEvent(new Event('input', {bubbles: true}));
    const pods = [...state.values()].filter(({phase}) => phase);
    const byUid = new Map([...state.values()].map((card) => [card.uid, card]));
    checkNodes(state, pods, byUid);
    checkPods('no node', document.querySelector('.s-hub'), pods.filter(({node}) => !node), byUid);
    checkObjects(state, pods, byUid);
    checkText(isShort);
    if (faults.length > 0) return {faults: [`step ${index + 1}: ${steps[number].text}`, ...faults.slice(0, 5)]};
  }
  return {faults, steps: Math.ceil(stops.length / stride)};
}
