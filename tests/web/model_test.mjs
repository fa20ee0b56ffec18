// Tests the model of the stage without a browser: node --test tests/web/model_test.mjs
import assert from 'node:assert/strict';
import {test} from 'node:test';

import {podGroups, zonesOf} from '../../features/web/stage/page/model/groups.js';
import {nodesOf} from '../../features/web/stage/page/model/layout.js';
import {applyStep} from '../../features/web/stage/page/model/picture.js';
import {Player} from '../../features/web/stage/page/model/player.js';
import {beginningOf, recordedProblems} from '../../features/web/stage/page/model/problems.js';
import {lifeOf, verdictsOf} from '../../features/web/stage/page/model/pod_life.js';
import {policyWords} from '../../features/web/stage/page/model/policy_words.js';
import {labelsOfRevision} from '../../features/web/stage/page/model/revisions.js';
import {routeOf} from '../../features/web/stage/page/model/route.js';
import {stopsOf} from '../../features/web/stage/page/model/stops.js';
import {bearerOfRemark} from '../../features/web/stage/page/model/story.js';
import {Timeline} from '../../features/web/stage/page/model/timeline.js';
import {runningTimers, timersAt} from '../../features/web/stage/page/model/timers.js';
import {printable, shortened} from '../../features/web/stage/page/model/words.js';

const pictureAfter = (steps) => steps.reduce((picture, step) => (applyStep(picture, step), picture), new Map());
const card = (uid, more) => ({kind: 'X', uid, columns: ['STATUS'], cells: ['Ready'], ...more});
const write = (actor, about, rev, cause, more) => ({
  t: rev,
  kind: 'write',
  text: 'x',
  actor,
  about,
  rev,
  cause,
  ...more,
});
const byController = (count) =>
  Array.from({length: count}, (_, n) => write('controller-manager/job', 'jobs/a/b', n + 1));

function randomSteps(count) {
  let seed = 1;
  const below = (limit) => (seed = (seed * 48271) % 2147483647) % limit;
  const key = () => (below(9) ? 'pods/a/' : '@off/') + below(12);
  return Array.from({length: count}, (_, n) => ({
    t: n,
    kind: 'state',
    clears: below(40) === 0,
    sets: {[key()]: below(3) ? card('u' + n) : null, [key()]: card('v' + n)},
  }));
}

test('the picture at a step is the same by whichever way the viewer has come', () => {
  const steps = randomSteps(400);
  const timeline = new Timeline();
  timeline.append(steps);
  for (let turn = 0; turn < 300; ++turn) {
    const place = (turn * turn * 37) % 401;
    timeline.seek(place);
    assert.deepEqual(timeline.picture, pictureAfter(steps.slice(0, place)));
  }
});

test('a timeline keeps a bounded number of steps, and moves a viewer who falls out of them', () => {
  const steps = randomSteps(1000);
  const timeline = new Timeline(50);
  for (let at = 0; at < steps.length; at += 40) timeline.append(steps.slice(at, at + 40));
  assert.equal(timeline.steps.length, 50);
  assert.equal(timeline.place, 950);
  assert.deepEqual(timeline.picture, pictureAfter(steps.slice(0, 950)));
  timeline.seek(Infinity);
  assert.deepEqual(timeline.picture, pictureAfter(steps));
  assert.equal(timeline.undos.length, 50);
});

test('clearing removes the objects, but not what is switched off', () => {
  const picture = pictureAfter([{sets: {'pods/a/b': card('1'), '@off/scheduler': {}}}, {clears: true}]);
  assert.deepEqual([...picture.keys()], ['@off/scheduler']);
});

test('quiet steps are stops only on demand, and following a pod keeps what has led to it', () => {
  const steps = [
    write('kubectl', 'deployments/a/web', 1),
    write('kubectl', 'configmaps/a/other', 2),
    write('controller-manager/deployment', 'replicasets/a/web', 3, 1),
    write('controller-manager/replicaset', 'pods/a/one', 4, 3),
    write('controller-manager/replicaset', 'pods/a/two', 5, 3),
    {t: 6, kind: 'state'},
    write('scheduler', 'pods/a/two', 7, 5, {quiet: true}),
    write('scheduler', 'pods/a/two', 8, 5),
  ];
  assert.deepEqual(stopsOf(steps, {showsQuiet: false, followed: ''}), [0, 1, 2, 3, 4, 7]);
  assert.deepEqual(stopsOf(steps, {showsQuiet: true, followed: ''}), [0, 1, 2, 3, 4, 6, 7]);
  assert.deepEqual(stopsOf(steps, {showsQuiet: false, followed: 'pods/a/two'}), [0, 2, 4, 7]);
});

test('a recording plays step by step, twice as long in slow motion, and ends with all that was quiet', () => {
  const player = new Player(new Timeline(), false);
  player.take([...byController(3), {t: 9, kind: 'state', sets: {'pods/a/late': card('1')}}], 0);
  assert.equal(player.step, undefined);
  player.togglePlay(0);
  const dwell = player.tick(0);
  assert.equal(player.tick(dwell - 1), dwell);
  assert.equal(player.index, 0);
  player.speed = 0.5;
  assert.equal(player.tick(dwell), 2 * dwell);
  player.tick(2 * dwell);
  assert.equal(player.timeline.picture.size, 0);
  assert.equal(player.tick(4 * dwell), Infinity);
  assert.deepEqual([player.index, player.mode, player.timeline.picture.size], [2, 'paused', 1]);
});

test("live, a client's write shows at once, and its consequences within four seconds", () => {
  const player = new Player(new Timeline(), true);
  player.take(byController(5), 0);
  player.tick(0);
  assert.equal(player.index, 0);
  player.take([write('kubectl', 'pods/a/b', 10), ...byController(900)], 100);
  assert.equal(player.step.actor, 'kubectl');
  let now = 100;
  for (let next = player.tick(now); next < Infinity; next = player.tick(now)) now = next;
  assert.ok(player.isAtEnd);
  assert.ok(now > 3000 && now < 4200, String(now));
});

test('a paused viewer stays at their step while the cluster goes on', () => {
  const player = new Player(new Timeline(), true);
  player.take(byController(5), 0);
  player.pauseAt(2);
  player.take([write('kubectl', 'pods/a/b', 10, 0, {sets: {'pods/a/b': card('1')}})], 1);
  assert.equal(player.tick(9999), Infinity);
  assert.deepEqual([player.step.rev, player.timeline.picture.size], [3, 0]);
});

test('a write passes all gates, a refusal stops at one, and a watch event comes from the store', () => {
  assert.deepEqual(routeOf(write('kubelet-sim/node-1', '', 1)), {
    side: 'kubelet',
    name: 'node-1',
    way: 'to',
    storeWay: 'to',
    gates: ['passed', 'passed', 'passed'],
  });
  assert.deepEqual(routeOf({kind: 'refusal', actor: 'helm', gate: 'authorization'}), {
    side: 'client',
    name: 'helm',
    way: 'to',
    storeWay: '',
    gates: ['passed', 'refuses', ''],
  });
  assert.equal(routeOf({kind: 'watch', actor: 'scheduler'}).way, 'from');
  assert.equal(routeOf({kind: 'write', actor: 'constructor'}).side, 'client');
});

test('nodes are in natural order, and fill with the requests of pods that have not ended', () => {
  const nodes = nodesOf(
    new Map([
      ['nodes/node-10', card('a')],
      ['nodes/node-2', card('b')],
      ['pods/a/runs', card('c', {phase: 'ready', node: 'node-2', cpu: 250})],
      ['pods/a/done', card('d', {phase: 'terminating', statusPhase: 'Succeeded', node: 'node-2', cpu: 900})],
      ['pods/a/waits', card('e', {phase: 'waiting'})],
      ['roles/a/own', card('f', {system: true})],
      ['@off/nodes/node-10', {}],
    ]),
  );
  assert.deepEqual(
    nodes.map(({name, cpu, isSilent}) => [name, cpu, isSilent]),
    [
      ['node-2', 250, false],
      ['node-10', 0, true],
    ],
  );
});

test('many nodes are grouped by zone and state, or else by pool, and few are not', () => {
  const nodes = (count, zoneOf) =>
    Array.from({length: count}, (_, n) => {
      const name = (n % 3 ? 'small-' : 'big-') + n;
      return {key: name, name, status: n === 3 ? 'NotReady' : 'Ready', card: {zone: zoneOf?.(n)}};
    });
  const sizes = (all) => zonesOf(all, () => '').map(({title, boxes}) => [title, ...boxes.map(({length}) => length)]);
  assert.deepEqual(sizes(nodes(12, (n) => 'abb'[n % 3])), [['zone a', 3, 1], ['zone b', 8]]);
  assert.deepEqual(sizes(nodes(12)), [['pool big', 3, 1], ['pool small', 8]]);
  assert.deepEqual(sizes(nodes(3)), [['', 1, 1, 1]]);
});

test('pods are grouped by owner and state, a named one stays by itself, and small groups are joined', () => {
  const pod = (n, owner) => ({key: 'pods/a/' + n, card: card('p' + n, {owner, phase: n < 10 ? 'started' : 'ready'})});
  const sizes = (pods) => podGroups(pods, new Set(['pods/a/40']), () => '').map(({length}) => length);
  assert.deepEqual(sizes(Array.from({length: 500}, (_, n) => pod(n, 'r'))), [1, 10, 489]);
  assert.deepEqual(sizes(Array.from({length: 50}, (_, n) => pod(n, 'r' + n))), [1, 1, 1, 1, 1, 1, 5, 39]);
});

test("a pod's life ends at an earlier pod with its name", () => {
  const at = (t, uid, phase) => ({t, about: 'pods/a/b', sets: {'pods/a/b': uid && card(uid, {phase})}});
  const steps = [
    at(1, 'old', 'ready'),
    at(2, null),
    at(3, 'new', 'waiting'),
    at(4, 'new', 'pulling'),
    at(5, 'new', 'pulling'),
  ];
  assert.deepEqual(lifeOf([...steps].reverse(), 'pods/a/b', 'new').stretches, [
    {phase: 'waiting', from: 3},
    {phase: 'pulling', from: 4},
  ]);
});

test('scores show only after the filters, and a back-off counts down', () => {
  const decision = {
    filtered: [{node: 'a', reason: 'full'}],
    scores: [
      {node: 'b', total: 400},
      {node: 'c', total: 100},
    ],
    selected: 'b',
  };
  assert.deepEqual([...verdictsOf(decision, false).values()], [{reason: 'full'}, {}, {}]);
  assert.deepEqual(verdictsOf(decision, true).get('c'), {points: 100, share: 0.25, wins: false});
});

test('a wait runs until its end, or until its cause is gone', () => {
  const past = [
    {t: 60, about: 'pods/a/b', wait: {rule: 'toleration', seconds: 300, until: 360}},
    {t: 5, about: 'nodes/n', wait: {rule: 'no-heartbeat', seconds: 50, until: 60}},
  ];
  const names = (now, cards) =>
    timersAt(runningTimers(past, new Map(Object.entries(cards)), now), now, now).map(({name}) => name);
  const stopped = {'nodes/n': card('n'), '@off/nodes/n': {}, 'pods/a/b': card('b', {phase: 'ready', node: 'n'})};
  const tainted = {...stopped, 'nodes/n': card('n', {cells: ['NotReady'], taints: ['unreachable:NoExecute']})};
  assert.deepEqual(names(10, stopped), ['no heartbeat']);
  assert.deepEqual(names(10, {'nodes/n': card('n')}), []);
  assert.deepEqual(names(10, {...stopped, '@off/controller-manager': {}}), []);
  assert.deepEqual(names(70, tainted), ['toleration']);
  assert.deepEqual(names(360, tainted), []);
  const crashing = {'pods/a/c': {containers: [{backOff: [5, 25]}]}};
  assert.deepEqual([0, 10, 99].map((now) => names(now, crashing)), [['back-off'], ['back-off'], []]);
});

test('escapes become visible, and a long name keeps its end', () => {
  assert.equal(printable('\x1b[31mred\u202e\r\n\t'), '\\x1b[31mred\\u202e\\x0d\n\t');
  assert.equal(shortened('web-59884c654b-bftcj', 14), 'web-598…-bftcj');
});

test('a problem begins where its field was set, its object was deleted, or it was rejected', () => {
  const write = (about, more) => ({t: 0, kind: 'write', actor: 'kubectl', text: '.', about, ...more});
  const key = 'deployments/default/web';
  const player = new Player(new Timeline(), false);
  player.take(
    [
      write(key, {diff: '   secretKeyRef:\n+    name: db\n'}),
      write('secrets/default/db', {sets: {'secrets/default/db': null}}),
      write(key, {diff: ' spec:\n+  replicas: 3\n'}),
      write('configmaps/default', {kind: 'refusal', facts: ['the answer: ConfigMap "Bad" is invalid']}),
    ],
    0,
  );
  const fields = [{key, field: 'env[0].valueFrom.secretKeyRef.name'}];
  const missing = {key, name: 'web', causes: [{rule: 'missing-object', cause: 'there is no Secret db', fields}]};
  assert.equal(beginningOf(player, missing, 3), 1);
  assert.equal(beginningOf(player, {...missing, causes: [{rule: 'missing-key', cause: '', fields}]}, 3), 0);
  assert.equal(beginningOf(player, {name: 'Bad', causes: [{rule: 'rejected-object', cause: '', fields: []}]}, 3), 3);
  assert.equal(beginningOf(player, {name: 'other', causes: [{rule: 'image-pull', cause: '', fields: []}]}, 3), -1);
});

test("a NetworkPolicy's rule is put in words, unless it was cut off", () => {
  const rules = {
    '{from: [{podSelector: {matchLabels: {role: member}}}]}': 'from pods with role=member',
    '{from: [{namespaceSelector: {}, podSelector: {matchLabels: {a: b}}}]}': 'from pods with a=b in all namespaces',
    '{from: [{namespaceSelector: {matchLabels: {a: b}}}, {podSelector: {}}]}':
      'from all pods in namespaces with a=b, or all pods in its namespace',
    '{to: [{podSelector: {matchExpressions: [{key: a, operator: In, values: [b, c]}]}}]}': 'to pods with a In (b, c)',
    '{ports: [{endPort: 90, port: 80, protocol: TCP}], to: [{ipBlock: {cidr: fd00::/8, except: [fd00::/64]}}]}':
      'to fd00::/8 except fd00::/64, on TCP 80-90',
    '{ports: [{port: 53, protocol: UDP}]}': 'any address, on UDP 53',
  };
  for (const [rule, words] of Object.entries(rules)) assert.equal(policyWords('allows ' + rule), 'allows ' + words);
  for (const trait of ['restricts Ingress', 'allows {from: [{podSelector: ...', 'allows {from: [{a: ""}]}'])
    assert.equal(policyWords(trait), trait);
});

test('a revision shows the labels that tell it from the others of its Deployment', () => {
  const set = (uid, owner) => [uid, card(uid, {kind: 'ReplicaSet', owner})];
  const pod = (uid, owner, ...labels) => [
    uid,
    card(uid, {phase: 'ready', owner, labels: ['app=web', 'pod-template-hash=' + owner, ...labels]}),
  ];
  const sets = [set('old', 'web'), set('new', 'web'), set('other', 'db')];
  const pods = [pod('a', 'old'), pod('b', 'new', 'team=shop', 'own=b'), pod('c', 'new', 'team=shop')];
  const cast = new Map([...sets, ...pods, pod('d', 'other', 'tier=db')]);
  assert.deepEqual(
    ['old', 'new', 'other', undefined].map((uid) => labelsOfRevision(cast, uid)),
    [[], ['team=shop'], [], []],
  );
});

test('the words of a step without an actor go to an object that is drawn', () => {
  const cast = new Map([['pods/a/b', card('1')]]);
  const frame = {actor: '', mark: {label: 'x'}, targets: ['leases/a/c', 'pods/a/b'], picture: cast, gone: new Map()};
  assert.equal(bearerOfRemark({cast}, frame), 'pods/a/b');
  assert.equal(bearerOfRemark({cast}, {...frame, actor: 'scheduler'}), undefined);
  assert.equal(bearerOfRemark({cast}, {...frame, picture: new Map()}), undefined);
});

test('a recorded problem that only needs time ends with the next change of its object', () => {
  const finding = (key, rule) => ({key, causes: [{rule, fields: []}]});
  const objects = [finding('pods/a/slow', 'unfinished'), finding('pods/a/bad', 'image')];
  const steps = [{problems: {objects}}, {sets: {'pods/a/slow': card('1'), 'pods/a/bad': card('2')}}];
  const keysAt = (index) =>
    recordedProblems({timeline: {steps, end: 2}, stops: [0, 1], index}, []).objects.map(({key}) => key);
  assert.deepEqual([keysAt(0), keysAt(1)], [['pods/a/slow', 'pods/a/bad'], ['pods/a/bad']]);
});
